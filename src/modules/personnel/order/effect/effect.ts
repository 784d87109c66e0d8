// Calculates what each entry of an order changes in a personnel file, and validates the entries before the order is
// submitted, issued and applied.

import {mapInBatches, type Reader} from '#core'
import {type Message, pluckIds} from '#lib'
import type {Day} from '#thai'
import {civilServant} from '../../official/official.ts'
import type {OfficialRow, OfficialValues} from '../../official/official-row.ts'
import {isNotAppointed, leftServiceStatus, toStoredOfficialStatus} from '../../official/official-status.ts'
import {isLevelOfPositionType} from '../../position/position-level.ts'
import {validateActingOrderLines, validateRestoredMandates} from '../acting/acting.actions.ts'
import {isSalaryAmendment} from '../increase/increase.ts'
import {listPositionObstacles} from '../line/line.holders.store.ts'
import {loadSalariesFromDate} from '../line/line.store.ts'
import {pickValuesSetByOrderLine} from '../line-values.ts'
import {orderUndoneOnce} from '../order.invariants.ts'
import {
  type LatestOfficialHistoryStartDates,
  listOrderLines,
  loadLatestHistoryStartDates,
  officialsByIds,
  orderById,
} from '../order.store.ts'
import {
  actionsNeedingPlace,
  appointmentOrderActions,
  grantsMandate,
  isDisciplinaryOrderKind,
  isOrderOutForSignature,
  isPositionConflict,
  listHistoriesChangedByOrderLine,
  type OrderLineProblems,
  toWholeOrderProblems,
  undoesAnotherOrder,
} from '../order.ts'
import {validateRenewalLines} from '../renewal/renewal.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {listMissingTransferDetails} from '../transfer/transfer.store.ts'
import {loadUndoingOrders} from '../undoing.store.ts'
import {listReplacedLines, loadFilesWithoutLines} from './effect.replaced.store.ts'
import {findOrderLinesWithLaterChanges} from './effect.undo.actions.ts'
import {findBackdatedPromotions} from './late-rows.ts'

type Values = OfficialValues & {positionId: string | null}

/**
 * Returns an official's values after a line of a personnel order takes effect. Fields that the line does not set keep
 * their current values.
 */
export function getOfficialValuesAfterOrderLine(line: OrderLineTable, row: OfficialRow, on: Day): Values {
  const input = pickValuesSetByOrderLine(line, on)
  const isNamed = input.positionNumber !== undefined
  const fillsPost = input.positionSince !== undefined
  const positionId = fillsPost ? (line.toPositionId ?? (isNamed ? null : row.positionId)) : row.positionId
  return {...row, ...input, ...(input.status && toStoredOfficialStatus(input.status)), positionId}
}

/**
 * Validates one type of entry in a personnel order, such as contract renewals. It runs only if `concerns` returns true
 * for at least one entry. `problems` returns error messages by entry ID, and its number of queries must not grow with
 * the number of entries.
 */
type LineValidator = {
  concerns(line: OrderLineTable): boolean
  problems(
    db: Reader,
    order: OrderTable,
    lines: readonly OrderLineTable[],
    people: ReadonlyMap<string, OfficialRow>,
    replaced: readonly OrderLineTable[],
  ): Promise<Map<string, Message[]>>
}

const lineValidators: readonly LineValidator[] = [
  {concerns: ({action}) => grantsMandate(action), problems: validateActingOrderLines},
  {concerns: ({action}) => action === 'renew', problems: validateRenewalLines},
]

/**
 * Validates order entries, which need not be stored yet. Returns no problems if they can be applied today. Pass
 * `officials` if they are already loaded. A correction is validated as if the order that it replaces were undone.
 */
export async function validateOrderLines(
  db: Reader,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  officials?: ReadonlyMap<string, OfficialRow>,
): Promise<OrderLineProblems[]> {
  // Orders created by a salary round skip most checks here, because the round has already validated the officials in
  // them. Once signed, such an order is applied unchanged, and any mistake is fixed by a later amendment.
  const isOfRound = order.salaryRoundId !== null
  if (isOfRound && (order.state !== 'draft' || isSalaryAmendment(order))) return []
  if (isDisciplinaryOrderKind(order.kind)) return validateHeldReinstatement(db, order, lines)
  const ids = lines.map(({officialId}) => officialId)
  const on = order.effectiveOn
  const replaced = await listReplacedLines(db, order)
  const replacedIds = new Set(pluckIds(replaced))
  const paid = await loadSalariesFromDate(db, lines, on)
  // Two salary changes for one official on the same date conflict, unless one comes from an appointment and the other
  // from a salary round.
  const clashes = ({officialId, action}: OrderLineTable): Message[] =>
    paid
      .get(officialId)
      ?.some(
        (row) =>
          row.validFrom === on &&
          !row.lineId &&
          !replacedIds.has(row.id) &&
          !(isOfRound ? row.isAppointment : row.isOfRound && appointmentOrderActions.includes(action)),
      )
      ? [{key: 'order.problem.later.salary', values: {day: on}}]
      : []
  const found = [new Map(lines.map((line) => [line.id, clashes(line)]))]
  if (isOfRound) return byLine(lines, found)
  const people = officials ?? (await officialsByIds(db, ids))
  const latest = await loadLatestHistoryStartDates(db, ids, ['posting', 'status'])
  const promotions = await findBackdatedPromotions(db, lines, on)
  const undone = await loadFilesWithoutLines(db, replaced, people, on)
  const officialStateFor = ({id, officialId}: OrderLineTable) => ({
    row: undone.get(officialId)?.row ?? people.get(officialId),
    latest: {...(undone.get(officialId)?.latest ?? latest.get(officialId)), ...(promotions.has(id) && {posting: null})},
    on,
  })
  found.unshift(
    new Map(await mapInBatches(lines, (line) => [line.id, validateLine(line, officialStateFor(line))] as const)),
  )
  for (const {concerns, problems} of lineValidators)
    if (lines.some(concerns)) found.push(await problems(db, order, lines, people, replaced))
  return mergeByLine([...byLine(lines, found), ...(await listPositionObstacles(db, order, lines))])
}

/** Validates a disciplinary order that waits for a position. The rest was validated when the order was recorded. */
async function validateHeldReinstatement(db: Reader, order: OrderTable, lines: readonly OrderLineTable[]) {
  const overtaken = new Map<string, Message[]>()
  for (const line of lines) {
    const kinds = listHistoriesChangedByOrderLine(line)
    const latest = (await loadLatestHistoryStartDates(db, [line.officialId], kinds)).get(line.officialId) ?? {}
    const later = kinds.filter((kind) => (latest[kind] ?? '') > order.effectiveOn)
    overtaken.set(
      line.id,
      later.map((kind) => ({key: `order.problem.later.${kind}`, values: {day: latest[kind] ?? ''}})),
    )
  }
  return mergeByLine([...byLine(lines, [overtaken]), ...(await listPositionObstacles(db, order, lines))])
}

const mergeByLine = (found: readonly OrderLineProblems[]): OrderLineProblems[] =>
  [...Map.groupBy(found, ({lineId}) => lineId).values()]
    .map((same) => ({...same[0]!, problems: same.flatMap(({problems}) => problems)}))
    .sort((one, other) => one.place - other.place)

const byLine = (
  lines: readonly OrderLineTable[],
  found: readonly ReadonlyMap<string, Message[]>[],
): OrderLineProblems[] =>
  lines.flatMap(({id: lineId, place, officialId}) => {
    const problems = found.flatMap((each) => each.get(lineId) ?? [])
    return problems.length > 0 ? [{lineId, place, officialId, problems}] : []
  })

/**
 * Lists the problems that prevent a personnel order from being issued. An order that corrects or cancels another is
 * also checked for later changes that depend on the original.
 */
export async function validateOrderBeforeIssue(
  db: Reader,
  order: OrderTable,
  read?: OrderLineTable[],
): Promise<OrderLineProblems[]> {
  const lines = read ?? (await listOrderLines(db, order.id))
  // Report missing transfer details only while the order is a draft. Only then can the user still complete its lines,
  // including imported ones.
  const open = order.state === 'draft' ? byLine(lines, [await listMissingTransferDetails(db, order, lines)]) : []
  return [...(await obstaclesOf(db, order, lines)), ...open]
}

/** Lists the problems that prevent an order's entry. A signed order is entered even if a position is not free. */
export const listProblemsPreventingEntry = async (db: Reader, order: OrderTable, lines?: OrderLineTable[]) =>
  omitProblemsThatOnlyHold(order, await validateOrderBeforeIssue(db, order, lines))

/** Leaves out the position conflicts of a signed order, which hold its effect instead of preventing its entry. */
export function omitProblemsThatOnlyHold(order: OrderTable, found: OrderLineProblems[]): OrderLineProblems[] {
  if (order.origin === 'own' && order.state !== 'approved') return found
  return found
    .map((line) => ({...line, problems: line.problems.filter((problem) => !isPositionConflict(problem))}))
    .filter(({problems}) => problems.length > 0)
}

/**
 * Looks ahead to what `orderUndoneOnce` would find when this order is issued. An order that is out for signature
 * competes with a draft of the province, but never holds back a signed order.
 */
async function listRivalUndoings(db: Reader, order: OrderTable): Promise<Message[]> {
  if (order.issued === 1 || order.salaryRoundId !== null) return []
  const originalId = order.correctsOrderId ?? ''
  const others = (await loadUndoingOrders(db, [originalId])).get(originalId)?.filter(({id}) => id !== order.id) ?? []
  const violations = orderUndoneOnce.check({undoing: [...others, {state: 'in-force'}]}, order.effectiveOn)
  if (violations.length > 0) return violations.map(({message}) => message)
  const competes = order.origin === 'own' && order.state === 'draft' && others.some(isOrderOutForSignature)
  return competes ? [{key: 'order.problem.undoingProposed'}] : []
}

async function obstaclesOf(db: Reader, order: OrderTable, lines: OrderLineTable[]): Promise<OrderLineProblems[]> {
  if (!undoesAnotherOrder(order.kind)) return validateOrderLines(db, order, lines)
  const rivals = [...(await listRivalUndoings(db, order)), ...(await validateRestoredMandates(db, order))]
  const original = await orderById(db, order.correctsOrderId ?? '')
  const resting =
    original?.state === 'applied' ? await findOrderLinesWithLaterChanges(db, await listOrderLines(db, original.id)) : []
  if (resting.length + rivals.length > 0) return [...resting, ...toWholeOrderProblems(rivals)]
  return order.kind === 'cancel' ? listPositionObstacles(db, order, []) : validateOrderLines(db, order, lines)
}

type OfficialState = {row: OfficialRow | undefined; latest: LatestOfficialHistoryStartDates; on: Day}

const isPay = ({action}: OrderLineTable) => action === 'salary' || action === 'promote'

/** Lists the problems that prevent a line of a personnel order from taking effect. Each message tells HR what to do. */
function validateLine(line: OrderLineTable, {row, latest, on}: OfficialState): Message[] {
  if (!row) return [{key: 'order.problem.unknownOfficial'}]
  const problems: Message[] = []
  const add = (key: string, values?: Message['values']) =>
    problems.push(values ? {key: `order.problem.${key}`, values} : {key: `order.problem.${key}`})
  if (isNotAppointed(row) && line.action !== 'instate') return [{key: 'newcomer.problem.notAppointed'}]
  // The file of a newcomer has no history yet. Its dates are provisional, and the appointment replaces them.
  const startsService = isNotAppointed(row) && !latest.status
  if (on < row.enteredOn && !startsService) add('beforeEntry', {day: row.enteredOn})
  // Pay orders are issued weeks after their effective date, and the pay is also owed to officials who have left since.
  const leftLater = isPay(line) && (latest.status ?? '') > on
  const movesIn = line.action === 'move-in'
  // Whether this order line is valid for an official who no longer serves here. For example, a salary increase earned
  // in this province may take effect after the official has transferred out.
  const mayBeGone = line.action === 'instate' || leftLater || (row.isElsewhere && (movesIn || line.action === 'salary'))
  if (row.status === leftServiceStatus && !mayBeGone)
    add(row.isElsewhere ? 'movedOut' : movesIn ? 'notMovedOut' : 'leftService')
  if (movesIn && row.status !== leftServiceStatus && latest.status) add('hereAlready')
  if (line.action === 'move-out' && !line.otherOffice) add('officeMissing')
  // An official who transfers back in needs a position number in the order. Otherwise they would keep the old one from
  // their file, and someone else may now hold that position.
  if (movesIn && row.positionNumber !== null && line.toPositionNumber === null) add('postMissing')
  // A salary increase is allowed on the retirement date itself, because retiring officials get their final increase on
  // that day.
  const isLastPay = line.action === 'salary' && row.retiresOn === on
  if (row.retiresOn !== null && row.retiresOn <= on && line.action !== 'retire' && !isLastPay)
    add('retired', {day: row.retiresOn})
  if (line.untilOn !== null && line.untilOn < on) add('endsBeforeItBegins', {day: on})
  if (line.action === 'second' && line.untilOn === null) add('untilMissing')
  if (line.action === 'salary' && line.toSalary === null) add('salaryMissing')
  if (actionsNeedingPlace.includes(line.action) && line.toUnitId === null && line.toPositionTitle === null)
    add('placeMissing')
  if (line.action === 'promote' && line.toPositionLevel === null) add('levelMissing')
  problems.push(...validateOrderLinePositionLevel(line, row))
  for (const kind of listHistoriesChangedByOrderLine(line)) {
    const last = latest[kind] ?? null
    // An order must normally be dated after the latest change in the personnel file. Allow the same date for an
    // official who transfers in, because HR may have created their file from this very order.
    if (movesIn && !latest.status && last === on) continue
    if (last !== null && last >= on && !startsService) add(`later.${kind}`, {day: last})
  }
  return problems
}

/**
 * Checks that an official's level will be valid for their position type once this order line is applied. If the line
 * sets only one of the two, the official's current value is used for the other.
 */
export function validateOrderLinePositionLevel(line: OrderLineTable, row: OfficialRow): Message[] {
  // Any date can be passed here, because the date does not affect the position type or level.
  const values = pickValuesSetByOrderLine(line, row.enteredOn)
  if (!values.positionType && !values.positionLevel) return []
  if (row.personnelType !== civilServant)
    return [{key: 'order.problem.levelOfEmployee', values: {kind: row.personnelType}}]
  const {positionType: type, positionLevel: level} = {...row, ...values}
  if (!type || !level || isLevelOfPositionType(level, type)) return []
  return [{key: 'order.problem.levelOfOtherType', values: {level, type}}]
}
