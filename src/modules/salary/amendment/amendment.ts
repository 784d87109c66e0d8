// Finds salary increases that need amending, because the official's records changed after the order was issued. A
// corrected increase changes the salary that the next round starts from, so rounds are recalculated in sequence.
import type {Deps, Reader} from '#core'
import type {OrderTable} from '#modules/personnel'
import {linesOfRound, listSalaryLinesOfOfficials} from '../line/line.store.ts'
import {givesSpecialPay, type IssuedSalaryResult, loadIssuedSalaryLookup} from '../order/issued.ts'
import {belongsInProvincialSalaryOrder, isOrderAbandoned, isSalaryOrderIssued} from '../order/order.ts'
import {listSalaryOrderEntries, loadSalariesBeingAmended, type PendingAmendedSalaries} from '../order/pay.store.ts'
import {type RecalculatedResult, recalculateSalaryLines} from '../order/recalculate.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {listOrdersOfAllRounds, listRoundsWithOrders} from './amendment.store.ts'

/** HR's revised decision about one official in one round. */
export type RevisedSalaryDecision = Pick<
  SalaryLineTable,
  'roundId' | 'officialId' | 'answers' | 'ownPercent' | 'remark'
>

/**
 * An official's recalculated salary increase, which may differ from the one ordered and so need an amending order.
 * `waitsFor` is another order for the same official and round that is still pending. It must be applied or abandoned
 * first.
 */
export type SalaryAmendmentCandidate = RecalculatedResult & {
  round: SalaryRoundTable
  special: IssuedSalaryResult['special']
  waitsFor: OrderTable | undefined
  isRuled: boolean
}

export const isReadyToAmend = ({line, lacksRate, waitsFor}: SalaryAmendmentCandidate): boolean =>
  line.verdict !== 'unanswered' && !lacksRate && !waitsFor

export function salaryResultNeedsAmendment({
  was,
  line,
  increase,
  steps,
  special,
  waitsFor,
  isRuled,
}: SalaryAmendmentCandidate): boolean {
  if (was.state === 'open') return belongsInProvincialSalaryOrder(line) || line.verdict === 'unanswered'
  if (line.verdict !== was.verdict || line.salary !== was.salary || increase.raised !== was.raised) return true
  if (increase.specialPay !== was.specialPay) return true
  if (waitsFor) return waitsFor.correctsOrderId !== null && waitsFor.kind === 'salary'
  if (increase.specialPay !== (special?.specialPay ?? 0) || steps.some(({filed, due}) => filed !== due)) return true
  return isRuled && (line.recorded !== was.recorded || line.grade !== was.grade)
}

/**
 * The officials whose increases are recalculated. A null `officialIds` means everybody. `oldRounds` names other
 * officials for the rounds whose ID is at most `upToId`.
 */
export type SalaryRecheckScope = {officialIds: string[] | null; oldRounds?: {upToId: string; officialIds: string[]}}

/** Returns the officials of the scope for one round, or null for everybody. */
export const listOfficialsInScope = ({officialIds, oldRounds}: SalaryRecheckScope, roundId: string): string[] | null =>
  oldRounds && roundId <= oldRounds.upToId ? oldRounds.officialIds : officialIds

type Query = SalaryRecheckScope & {rulings?: readonly RevisedSalaryDecision[]}

async function findChangedInRound(
  deps: Deps,
  db: Reader,
  {round, orders}: {round: SalaryRoundTable; orders: OrderTable[]},
  query: Query,
  planned: PendingAmendedSalaries,
) {
  const {rulings = []} = query
  const officialIds = listOfficialsInScope(query, round.id)
  const all = await (officialIds ? listSalaryLinesOfOfficials(db, round.id, officialIds) : linesOfRound(db, round.id))
  const currentLines = all.filter(({state}) => state === 'ordered' || (state === 'open' && round.state === 'ordered'))
  if (currentLines.length === 0) return []
  const ruled = new Map(rulings.flatMap((each) => (each.roundId === round.id ? [[each.officialId, each]] : [])))
  const soleOfficial = officialIds?.length === 1 ? officialIds : undefined
  const issued = await loadIssuedSalaryLookup(db, orders.filter(givesSpecialPay), soleOfficial)
  const waiting = orders.filter(
    (order) =>
      !isOrderAbandoned(order) && (order.kind === 'salary' ? order.state !== 'applied' : !isSalaryOrderIssued(order)),
  )
  const waitsFor = new Map(
    (await listSalaryOrderEntries(db, waiting, soleOfficial)).reverse().map((line) => [line.officialId, line.orderId]),
  )
  const lines = currentLines.map((line) => ({...line, ...ruled.get(line.officialId)}))
  return (await recalculateSalaryLines(deps, db, round, lines, planned))
    .map(
      (each, at): SalaryAmendmentCandidate => ({
        ...each,
        was: currentLines[at] ?? each.was,
        round,
        special: issued(each.line.officialId).special,
        waitsFor: waiting.find(({id}) => id === waitsFor.get(each.line.officialId)),
        isRuled: ruled.has(each.line.officialId),
      }),
    )
    .filter((each) => each.line.recorded !== each.was.recorded || salaryResultNeedsAmendment(each))
}

/**
 * Lists the salary increase results that must be amended, or whose underlying records have changed. Results of the
 * earliest salary round come first. Set `query.officialIds` to null to check every official.
 */
export async function listChangedSalaryResults(
  deps: Deps,
  db: Reader,
  query: Query,
): Promise<SalaryAmendmentCandidate[]> {
  const planned = await loadSalariesBeingAmended(db)
  const found: SalaryAmendmentCandidate[] = []
  const ordersByRound = Map.groupBy(await listOrdersOfAllRounds(db), ({salaryRoundId}) => salaryRoundId)
  const rounds = (await listRoundsWithOrders(db)).map((round) => ({round, orders: ordersByRound.get(round.id) ?? []}))
  for (const round of rounds)
    for (const each of await findChangedInRound(deps, db, round, query, planned)) {
      found.push(each)
      if (!salaryResultNeedsAmendment(each)) continue
      const salaries = isReadyToAmend(each) ? each.steps.map(({validFrom, due}) => ({validFrom, salary: due})) : []
      planned.getOrInsert(each.line.officialId, []).push(...salaries)
    }
  return found
}

export const listSalaryResultsToAmend = async (
  deps: Deps,
  db: Reader,
  query: Query,
): Promise<SalaryAmendmentCandidate[]> =>
  (await listChangedSalaryResults(deps, db, query)).filter(salaryResultNeedsAmendment)
