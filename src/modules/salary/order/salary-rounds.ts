// The salary round operations that the personnel module calls for its orders, such as detecting and redrafting outdated
// orders.
import {type Deps, type Reader, translator} from '#core'
import {createObjectCache, type Message, pluckIds} from '#lib'
import {
  formatMonthlyArrears,
  formatPositionName,
  listPendingOrderedDepartures,
  type OrderTable,
  parseSalaryIncreaseTerms,
  type SalaryIncreaseFigures,
  type SalaryRoundHooks,
} from '#modules/personnel'
import {fullName} from '#thai'
import {redraftAmendments} from '../amendment/amendment.actions.ts'
import {selectLinesToAmend} from '../amendment/amendment.store.ts'
import {formatBahtOrNull, formatHundredthsAsDecimal} from '../increase.ts'
import {listSalaryLinesOfOfficials} from '../line/line.store.ts'
import {parseSalaryFactsFromPersonnelFile} from '../line/line.ts'
import {describeLineDifferences, formatChangedLineValues} from '../round/changes.page.ts'
import {
  countEventsSinceRoundBegan,
  findPreviousSalaryRound,
  ordersOfRound,
  roundById,
  statesOfOrders,
} from '../round/round.store.ts'
import {roundName, salaryRoundDates} from '../round/round.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {amendmentLinks} from './amendment-links.ts'
import {
  buildIncreaseFiguresFromResult,
  formatSalaryScreeningOpinion,
  isOrderAbandoned,
  isSalaryOrderIssued,
} from './order.ts'
import {listSalaryOrderEntries, loadSalariesBeingAmended} from './pay.store.ts'
import {loadArrearsCalculator, recalculateSalaryLines} from './recalculate.ts'
import {redraftOrders} from './settle.actions.ts'

const t = translator('th')

/**
 * Returns the details of an official's salary increase that the order prints or writes to the personnel file. The order
 * is outdated only if one of them changes. For example, an extra day of leave within the limit does not affect it.
 */
function printedValues(line: SalaryLineTable, figures: SalaryIncreaseFigures, {kind}: OrderTable) {
  const {positionNumber, ...post} = parseSalaryFactsFromPersonnelFile(line)
  const {base, ceiling, score, grade, percent, raised, specialPay, remark, arrears = []} = figures
  return {
    'column.post': formatPositionName(post),
    'column.positionNumber': positionNumber,
    'column.score': score === null ? null : formatHundredthsAsDecimal(score),
    'column.grade': grade,
    'column.salary': formatBahtOrNull(line.salary),
    'column.base': formatBahtOrNull(base),
    'column.ceiling': formatBahtOrNull(ceiling),
    'column.percent': formatHundredthsAsDecimal(percent),
    'column.salaryAfter': formatBahtOrNull((line.salary ?? 0) + raised),
    'column.specialPay': formatBahtOrNull(specialPay),
    'field.verdict': t(`salaryLine.verdict.${line.verdict}`),
    'field.retires': t(line.retires ? 'salaryLine.has.yes' : 'salaryLine.has.no'),
    ...(kind === 'salary' && {'column.remark': remark || '-', 'column.arrears': formatMonthlyArrears(arrears) || '-'}),
  }
}

type OutdatedOrderNote = {orderId: string; message: Message}

async function outdatedLines(deps: Deps, db: Reader, round: SalaryRoundTable, orders: OrderTable[]) {
  const named = await listSalaryOrderEntries(db, orders)
  const editions = await listSalaryLinesOfOfficials(
    db,
    round.id,
    named.map(({officialId}) => officialId),
  )
  const latest = [...new Map(editions.map((line) => [line.officialId, line])).values()]
  const amending = latest.some(({edition}) => edition > 1)
  const reworked = await recalculateSalaryLines(
    deps,
    db,
    round,
    latest,
    amending ? await loadSalariesBeingAmended(db) : undefined,
  )
  const results = new Map(reworked.map((each) => [each.line.officialId, each]))
  const owed = await loadArrearsCalculator(deps, db, round, amending ? reworked : [])
  const byId = new Map(orders.map((order) => [order.id, {order, until: parseSalaryIncreaseTerms(order)?.arrearsUntil}]))
  return named.flatMap((frozen): OutdatedOrderNote[] => {
    const {order, until} = byId.get(frozen.orderId) ?? {}
    const result = results.get(frozen.officialId)
    if (!order || !result) return []
    const {was, line, steps, nextOn} = result
    const isPlain = steps.length === 1 && !steps[0]?.other && !nextOn && !frozen.remark && !until
    if (isPlain && was.recorded === line.recorded && result.stays && frozen.specialPay === was.specialPay) return []
    const figures = {...buildIncreaseFiguresFromResult(round, result), ...(until && owed.salary(result, until))}
    const changed = formatChangedLineValues(printedValues(was, frozen, order), printedValues(line, figures, order), t)
    if (changed.length === 0 && was.unitId === line.unitId) return []
    const causes = was.recorded === line.recorded ? [] : describeLineDifferences(was, line, t)
    const what = [...new Set([...causes, ...changed])].join(' · ')
    return [{orderId: order.id, message: {key: 'salaryRound.outdated.line', values: {name: fullName(line), what}}}]
  })
}

/**
 * Caches which entries of a round's salary orders no longer match the records. The check takes half a second for a
 * large round, and the page, form, printout and signing all need it. The cache key changes whenever the source records
 * do, so the cache is also safe inside the signing transaction.
 */
const outdatedLinesCache = createObjectCache<Reader, {lines?: OutdatedOrderNote[]}>(4)

async function cachedOutdatedLines(deps: Deps, db: Reader, round: SalaryRoundTable, orders: OrderTable[]) {
  // Skip the cache once an order has been issued for the salary round. The result then also depends on pending
  // amendments.
  if (round.orderedOn) return outdatedLines(deps, db, round, orders)
  const exits = JSON.stringify(await listPendingOrderedDepartures(db, round.effectiveOn))
  const stamp = `${deps.clock.today()} ${await countEventsSinceRoundBegan(db, round)} ${exits}`
  const known = outdatedLinesCache(deps.db, `${pluckIds(orders)} ${stamp}`, () => ({}))
  known.lines ??= await outdatedLines(deps, db, round, orders)
  return known.lines
}

async function outdatedOrders(deps: Deps, db: Reader, all: readonly OrderTable[]): Promise<OutdatedOrderNote[]> {
  const found: OutdatedOrderNote[] = []
  for (const [id, orders] of Map.groupBy(all, ({salaryRoundId}) => salaryRoundId ?? '')) {
    const round = (await roundById(db, id)) as SalaryRoundTable
    for (const order of orders) {
      const terms = parseSalaryIncreaseTerms(order)
      if (terms && !terms.arrearsUntil && !terms.screening.startsWith(formatSalaryScreeningOpinion(round)))
        found.push({orderId: order.id, message: {key: 'salaryRound.outdated.screening'}})
      if (terms?.waitsFor.length && (await statesOfOrders(db, terms.waitsFor)).some(isOrderAbandoned))
        found.push({
          orderId: order.id,
          message: {key: 'salaryRound.outdated.givenUp', values: {subject: order.subject}},
        })
    }
    found.push(...(await cachedOutdatedLines(deps, db, round, orders)))
  }
  return found
}

export const salaryRoundHooks: SalaryRoundHooks = {
  amendmentLinks,

  async followsTable(db, roundId, officialId) {
    const editions = await listSalaryLinesOfOfficials(db, roundId, [officialId])
    return editions.length > 0 && editions.every(({ownPercent}) => ownPercent === null)
  },

  async outdated(deps, db, orders) {
    const messages = (await outdatedOrders(deps, db, orders)).map(({message}) => message)
    return [...new Map(messages.map((each) => [JSON.stringify(each), each])).values()]
  },

  async redraft(tx, deps, drafts) {
    if (drafts.some((order) => order.correctsOrderId || parseSalaryIncreaseTerms(order)?.arrearsUntil))
      return redraftAmendments(tx, deps, drafts)
    const found = await outdatedOrders(deps, tx.db, drafts)
    const outdated = drafts.filter(({id}) => found.some(({orderId}) => orderId === id))
    return outdated.length > 0 ? redraftOrders(tx, deps, drafts, outdated) : {orderIds: pluckIds(drafts), href: null}
  },

  /**
   * Asks for confirmation if the previous round is not fully issued or needs amending. An office's first round is
   * exempt, because earlier rounds were run outside Mukda.
   */
  async questions(db, roundId): Promise<Message[]> {
    const round = await roundById(db, roundId)
    const earlier = round && (await findPreviousSalaryRound(db, round))
    if (!earlier) return []
    const {from} = salaryRoundDates(round)
    const waits = (await ordersOfRound(db, earlier.id)).some(
      (order) => !isSalaryOrderIssued(order) && !isOrderAbandoned(order),
    )
    const name = roundName({...round, effectiveOn: from}, translator('th'))
    if (earlier.effectiveOn !== from || earlier.state !== 'ordered' || waits)
      return [{key: 'salaryRound.earlierNotIssued', values: {name}}]
    const flagged = await selectLinesToAmend(db).select('id').where('roundId', '=', earlier.id).limit(1).execute()
    return flagged.length > 0 ? [{key: 'salaryRound.earlierToAmend', values: {name}}] : []
  },
}
