// Corrects salary increases through amending orders, including later increases that were calculated from the wrong
// salary. An official's original increase stays in force until the amending order is issued.
import {can, type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, invalid, invalidField, pluckIds} from '#lib'
import {
  discardSalaryIncreaseOrder,
  isOwnPersonnelFile,
  type OrderTable,
  parseSalaryIncreaseTerms,
} from '#modules/personnel'
import {loadSalaryLaw} from '../law.ts'
import {diffEligibilityAnswers} from '../line/line.actions.ts'
import {
  listSalaryLinesInOrders,
  listSalaryLineVersions,
  loadSalaryLineFigures,
  salaryLines,
  updateSalaryLines,
} from '../line/line.store.ts'
import {type HrEnteredEligibilityFacts, parseEligibilityAnswers, parseEligibilityReasons} from '../line/line.ts'
import {saveManuallyEnteredScore} from '../line/typed-score.actions.ts'
import {createSalaryOrderDrafter} from '../order/draft.actions.ts'
import {isSalaryOrderIssued} from '../order/order.ts'
import {listSalaryOrderEntries, loadSalariesBeingAmended} from '../order/pay.store.ts'
import {arrearsCutoffDate} from '../order/pay-plan.ts'
import {loadArrearsCalculator} from '../order/recalculate.ts'
import {calculatePoolTotals, parsePoolRatesAndReserve} from '../pool/pool.ts'
import {ordersOfRound, salaryPools, salaryRoundEntity} from '../round/round.store.ts'
import {amendmentsPath} from '../round/round.ts'
import type {SalaryLineTable} from '../tables.ts'
import {listRoundsWithOrders, setSalaryLineAmendmentFlags} from './amendment.store.ts'
import {
  isReadyToAmend,
  listSalaryResultsToAmend,
  type RevisedSalaryDecision,
  type SalaryAmendmentCandidate,
} from './amendment.ts'

const t = translator('th')

/**
 * The justification of an amendment. `funding` states the source of any money beyond the budget; an amendment over
 * budget is rejected without it.
 */
type AmendmentGrounds = {remark: string; funding: string | null}

/**
 * Locks the salary increase rounds whose orders have been issued and that the caller may edit.
 * @returns the IDs of the locked rounds
 */
async function lockOrderedRounds(tx: Tx): Promise<string[]> {
  const own = pluckIds(
    (await listRoundsWithOrders(tx.db)).filter((round) => can(tx.ability, 'edit', 'SalaryRound', round)),
  )
  for (const id of own) await salaryRoundEntity.lockForUpdate(tx, id, 'edit', null)
  return own
}

async function lockedResults(tx: Tx, deps: Deps, officialIds: string[], rulings: RevisedSalaryDecision[] = []) {
  const own = await lockOrderedRounds(tx)
  return (await listSalaryResultsToAmend(deps, tx.db, {officialIds, rulings})).filter(({round}) =>
    own.includes(round.id),
  )
}

/**
 * Calculates a budget pool's limit and spending after the amendments. The limit is a percentage of the payroll, so
 * correcting a salary downwards also lowers the limit. Overspending caused only by that effect needs no extra funding.
 */
async function calculateAmendedBudget(tx: Tx, deps: Deps, results: SalaryAmendmentCandidate[]) {
  const [{round, line}] = results as [SalaryAmendmentCandidate]
  const pool = await salaryPools.locked(tx, line.poolId, null)
  const law = await loadSalaryLaw(deps, tx.db, round)
  const amended = new Map(results.map((each) => [each.was.id, {...each.line, ...each.increase}]))
  const all = await loadSalaryLineFigures(tx.db, 'poolId', pool.id)
  const {budget, used} = calculatePoolTotals(
    all.map((each) => amended.get(each.id) ?? each),
    parsePoolRatesAndReserve(pool),
    law,
  )
  return {
    results,
    pool,
    budget,
    used,
    needsFunding: used > budget && used > calculatePoolTotals(all, parsePoolRatesAndReserve(pool), law).used,
  }
}

type AmendedPool = Awaited<ReturnType<typeof calculateAmendedBudget>>

async function addLineVersion(tx: Tx, {was, line, increase}: SalaryAmendmentCandidate, orderId: string): Promise<void> {
  const {title, firstName, surname, nationalIdSealed, ...columns} = line
  const edition = (await listSalaryLineVersions(tx.db, line)).length + 1
  const row = {...columns, ...increase, edition, orderId, state: 'drafted' as const, letterSentOn: null, toAmend: null}
  await salaryLines.add(
    tx,
    null,
    row,
    'added',
    diffEligibilityAnswers(parseEligibilityAnswers(was), parseEligibilityAnswers(line)),
  )
}

/**
 * Drafts the orders that amend the salary increases in one budget pool. Each original order that is affected gets its
 * own amending order.
 */
async function draftForPool(
  tx: Tx,
  deps: Deps,
  {results: all, pool, budget, used}: AmendedPool,
  funding: string | null,
) {
  const [{round}] = all as [SalaryAmendmentCandidate]
  const until = arrearsCutoffDate(tx.today)
  const terms = {budget, used, funding, arrearsUntil: until, screening: t('salaryRound.paper.notScreened')}
  const issued = (await ordersOfRound(tx.db, round.id)).filter(
    (order) => isSalaryOrderIssued(order) && order.kind === 'salary',
  )
  const ofPool = issued.find((order) => parseSalaryIncreaseTerms(order)?.poolId === pool.id) ?? issued[0]
  const draft = await createSalaryOrderDrafter(tx, round)
  const owed = await loadArrearsCalculator(deps, tx.db, round, all)
  const planned = await loadSalariesBeingAmended(tx.db)
  const ids: string[] = []
  for (const group of Map.groupBy(all, ({was, line}) => `${was.orderId} ${line.retires}`).values()) {
    const {id, cites, secret} = (issued.find((order) => order.id === group[0]?.was.orderId) ?? ofPool) as OrderTable
    const earlier = group.flatMap(({line}) => planned.get(line.officialId) ?? [])
    const waitsFor = [...new Set(earlier.flatMap((each) => (each.validFrom < round.effectiveOn && each.orderId) || []))]
    const common = {pool, heading: {cites, secret}}
    const results = group.map((each) => ({...each, more: owed.salary(each, until)}))
    const orderId = await draft({...common, kind: 'salary', correctsOrderId: id, terms: {...terms, waitsFor}, results})
    ids.push(orderId)
    for (const each of group) await addLineVersion(tx, each, orderId)
    const specials = group
      .filter(({increase, special}) => increase.specialPay !== (special?.specialPay ?? 0))
      .map((each) => ({...each, more: owed.special(each, until, each.special?.specialPay ?? 0)}))
    const ofSpecial = {...common, kind: 'special-pay' as const, terms: {...terms, waitsFor: [orderId]}}
    for (const [correctsOrderId, some] of Map.groupBy(specials, ({special}) => special?.orderId ?? null))
      ids.push(await draft({...ofSpecial, correctsOrderId, results: some}))
  }
  return ids
}

/**
 * Drafts the orders that amend officials' salary increases. Items of `found` that are not ready to be amended are
 * skipped.
 * @returns the IDs of the draft orders, earliest salary round first
 */
async function draftAmendments(
  tx: Tx,
  deps: Deps,
  found: SalaryAmendmentCandidate[],
  {remark, funding}: AmendmentGrounds,
): Promise<string[]> {
  const ready = found
    .filter(isReadyToAmend)
    .map((each) => (each.isRuled ? each : {...each, line: {...each.line, remark}}))
  const byPool = await Array.fromAsync(Map.groupBy(ready, ({line}) => line.poolId).values(), (own) =>
    calculateAmendedBudget(tx, deps, own),
  )
  const over = byPool.flatMap(({pool, budget, used, needsFunding}) =>
    needsFunding ? t('salaryLine.overBy', {pool: pool.name, over: used - budget}) : [],
  )
  if (over.length > 0 && funding === null)
    throw invalidField('funding', 'salaryLine.problem.overBudget', {pools: over.join(', ')})
  const ids: string[] = []
  for (const each of byPool) ids.push(...(await draftForPool(tx, deps, each, each.needsFunding ? funding : null)))
  await setSalaryLineAmendmentFlags(
    tx.db,
    ready.map(({was}) => was.id),
    1,
  )
  return ids
}

/**
 * Drafts orders that amend these officials' salary increases to match their current records. The HR user may be one of
 * the officials, because the amounts are calculated and leave nothing to choose.
 * @returns the id of the first draft
 */
export async function amendSalaryResults(
  tx: Tx,
  deps: Deps,
  officialIds: string[],
  grounds: AmendmentGrounds,
): Promise<string> {
  const [first] = await draftAmendments(tx, deps, await lockedResults(tx, deps, officialIds), grounds)
  if (!first) throw invalidField('people', 'salaryLine.problem.nothingToAmend')
  return first
}

type Amendment = AmendmentGrounds & {answers: HrEnteredEligibilityFacts; ownPercent: number | null}

/**
 * Drafts an amendment of one official's salary increase, for example after a grievance. It uses new eligibility answers
 * or a new percentage.
 * @returns the id of the first draft
 */
export async function amendSalaryLine(tx: Tx, deps: Deps, shown: SalaryLineTable, input: Amendment) {
  const {id, roundId, officialId} = shown
  const {ownPercent, remark} = input
  await lockOrderedRounds(tx)
  const line = await salaryLines.lockForUpdate(tx, id, 'edit', null)
  if (await isOwnPersonnelFile(tx, officialId)) throw forbidden('salaryLine.problem.own')
  const round = await salaryRoundEntity.lockForUpdate(tx, roundId, 'edit', null)
  if (line.state !== 'ordered' && (line.state !== 'open' || round.state !== 'ordered'))
    throw conflict('salaryLine.problem.notOrdered')
  const {answers} = await saveManuallyEnteredScore(tx, deps, {...shown, round}, input.answers)
  const found = await lockedResults(tx, deps, [officialId], [{roundId, officialId, answers, ownPercent, remark}])
  const result = found.find(({was}) => was.id === id)
  if (!result) throw invalidField('', 'salaryLine.problem.same')
  if (result.waitsFor) throw conflict('salaryLine.problem.beingAmended')
  if (result.line.verdict === 'unanswered')
    throw invalid(
      parseEligibilityReasons(result.line).map((reason) => ({field: '', message: {key: `salaryLine.asks.${reason}`}})),
    )
  if (result.lacksRate) throw invalidField('ownPercent', 'salaryLine.problem.noRate')
  return (await draftAmendments(tx, deps, found, input))[0] ?? ''
}

/**
 * Discards draft amendments and drafts them again with HR's earlier decisions. If the new drafts exceed a budget, the
 * memorandum states this.
 */
export async function redraftAmendments(tx: Tx, deps: Deps, drafts: readonly OrderTable[]) {
  const editions = await listSalaryLinesInOrders(tx.db, pluckIds(drafts))
  const officialIds = (await listSalaryOrderEntries(tx.db, drafts)).map(({officialId}) => officialId)
  for (const {id} of drafts) await discardSalaryIncreaseOrder(tx, id, t('salaryRound.form.changes.title'))
  await updateSalaryLines(
    tx.db,
    editions.map((line) => [line, {state: 'dropped'}]),
  )
  const rulings = editions.map(({roundId, officialId, answers, ownPercent, remark}) => ({
    roundId,
    officialId,
    answers,
    ownPercent,
    remark,
  }))
  const funding = drafts.map((order) => parseSalaryIncreaseTerms(order)?.funding).find(Boolean) ?? ''
  const grounds = {remark: editions[0]?.remark ?? t('salaryLine.toAmend.remark'), funding}
  const orderIds = await draftAmendments(tx, deps, await lockedResults(tx, deps, officialIds, rulings), grounds)
  return {orderIds, href: orderIds.length === 0 ? amendmentsPath : null}
}
