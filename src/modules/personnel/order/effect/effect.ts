// Calculates what each entry of an order changes in a personnel file, and validates the entries before the order is
// submitted, issued and applied.

import type {Reader} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {civilServant} from '../../official/official.ts'
import type {OfficialRow, OfficialValues} from '../../official/official-row.ts'
import {leftServiceStatus, toStoredOfficialStatus} from '../../official/official-status.ts'
import {isLevelOfPositionType} from '../../position/position-level.ts'
import {validateActingOrderLines} from '../acting/acting.actions.ts'
import {isSalaryAmendment} from '../increase/increase.ts'
import {validateOrderLinePositions} from '../line/line.posts.store.ts'
import {loadSalariesFromDate} from '../line/line.store.ts'
import {pickValuesSetByOrderLine} from '../line-values.ts'
import {
  type LatestOfficialHistoryStartDates,
  listOrderLines,
  loadLatestStartDates,
  officialsByIds,
  orderById,
} from '../order.store.ts'
import {
  appointmentOrderActions,
  grantsMandate,
  listHistoriesChangedByOrderLine,
  type OrderAction,
  type OrderLineProblems,
  undoesAnotherOrder,
} from '../order.ts'
import {validateRenewalLines} from '../renewal/renewal.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {listMissingTransferDetails} from '../transfer/transfer.store.ts'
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
 * A validator for one sort of order entry, run only if `concerns` matches an entry. `problems` returns messages by
 * entry id, using a fixed number of queries.
 */
type LineValidator = {
  concerns(line: OrderLineTable): boolean
  problems(
    db: Reader,
    order: OrderTable,
    lines: readonly OrderLineTable[],
    people: ReadonlyMap<string, OfficialRow>,
  ): Promise<Map<string, Message[]>>
}

const actingValidator: LineValidator = {
  concerns: ({action}) => grantsMandate(action),
  problems: validateActingOrderLines,
}

const lineValidators: readonly LineValidator[] = [
  actingValidator,
  {concerns: ({toPositionNumber}) => toPositionNumber !== null, problems: validateOrderLinePositions},
  {concerns: ({action}) => action === 'renew', problems: validateRenewalLines},
]

/**
 * Validates order entries, which need not be stored yet. Returns no problems if they can be applied today. Pass
 * `officials` if they are already loaded.
 */
export async function validateOrderLines(
  db: Reader,
  order: OrderTable,
  lines: readonly OrderLineTable[],
  officials?: ReadonlyMap<string, OfficialRow>,
): Promise<OrderLineProblems[]> {
  // A salary round validates its own people. Once signed, its orders are applied as they are and amended afterwards if
  // necessary.
  const isOfRound = order.salaryRoundId !== null
  if (isOfRound && (order.state !== 'draft' || isSalaryAmendment(order))) return []
  const ids = lines.map(({officialId}) => officialId)
  const on = order.effectiveOn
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
          !(isOfRound ? row.isAppointment : row.isOfRound && appointmentOrderActions.includes(action)),
      )
      ? [{key: 'order.problem.later.salary', values: {day: on}}]
      : []
  const found = [new Map(lines.map((line) => [line.id, clashes(line)]))]
  if (isOfRound) return byLine(lines, found)
  const people = officials ?? (await officialsByIds(db, ids))
  const latest = await loadLatestStartDates(db, ids, ['posting', 'status'])
  const promotions = await findBackdatedPromotions(db, lines, on)
  const officialStateFor = ({id, officialId}: OrderLineTable) => ({
    row: people.get(officialId),
    latest: {...latest.get(officialId), ...(promotions.has(id) && {posting: null})},
    on,
  })
  found.unshift(new Map(lines.map((line) => [line.id, validateLine(line, officialStateFor(line))])))
  for (const {concerns, problems} of lineValidators)
    if (lines.some(concerns)) found.push(await problems(db, order, lines, people))
  return byLine(lines, found)
}

const byLine = (
  lines: readonly OrderLineTable[],
  found: readonly ReadonlyMap<string, Message[]>[],
): OrderLineProblems[] =>
  lines.flatMap(({id: lineId, place, officialId}) => {
    const problems = found.flatMap((each) => each.get(lineId) ?? [])
    return problems.length > 0 ? [{lineId, place, officialId, problems}] : []
  })

/**
 * Lists the problems that prevent a personnel order from being issued. For an order that corrects or cancels another,
 * only two things are checked now: whether later changes depend on the original order, and any acting or delegated
 * authority that it grants. Its other lines cannot be checked yet, because they would conflict with the original, which
 * stays in force until the effective date.
 */
export async function validateOrderBeforeIssue(
  db: Reader,
  order: OrderTable,
  read?: OrderLineTable[],
): Promise<OrderLineProblems[]> {
  const lines = read ?? (await listOrderLines(db, order.id))
  // Missing transfer details are reported only for a draft, whose entries, including imported ones, can still be
  // completed.
  const open = order.state === 'draft' ? byLine(lines, [await listMissingTransferDetails(db, order, lines)]) : []
  return [...(await obstaclesOf(db, order, lines)), ...open]
}

async function obstaclesOf(db: Reader, order: OrderTable, lines: OrderLineTable[]): Promise<OrderLineProblems[]> {
  if (!undoesAnotherOrder(order.kind)) return validateOrderLines(db, order, lines)
  const original = await orderById(db, order.correctsOrderId ?? '')
  const resting =
    original?.state === 'applied' ? await findOrderLinesWithLaterChanges(db, await listOrderLines(db, original.id)) : []
  if (!lines.some(actingValidator.concerns)) return resting
  const people = await officialsByIds(
    db,
    lines.map(({officialId}) => officialId),
  )
  return [...resting, ...byLine(lines, [await actingValidator.problems(db, order, lines, people)])]
}

type OfficialState = {row: OfficialRow | undefined; latest: LatestOfficialHistoryStartDates; on: Day}

const isPay = ({action}: OrderLineTable) => action === 'salary' || action === 'promote'

/** What prevents a line from taking effect, worded so that HR knows what to do. */
function validateLine(line: OrderLineTable, {row, latest, on}: OfficialState): Message[] {
  if (!row) return [{key: 'order.problem.unknownOfficial'}]
  const problems: Message[] = []
  const add = (key: string, values?: Message['values']) =>
    problems.push(values ? {key: `order.problem.${key}`, values} : {key: `order.problem.${key}`})
  if (on < row.enteredOn) add('beforeEntry', {day: row.enteredOn})
  // Pay orders are issued weeks after their effective date, and the pay is also owed to officials who have left since.
  const leftLater = isPay(line) && (latest.status ?? '') > on
  const movesIn = line.action === 'move-in'
  // A salary increase earned in this province may take effect after the official has moved out.
  const mayBeGone = line.action === 'instate' || leftLater || (row.isElsewhere && (movesIn || line.action === 'salary'))
  if (row.status === leftServiceStatus && !mayBeGone)
    add(row.isElsewhere ? 'movedOut' : movesIn ? 'notMovedOut' : 'leftService')
  if (movesIn && row.status !== leftServiceStatus && latest.status) add('hereAlready')
  if (line.action === 'move-out' && !line.otherOffice) add('officeMissing')
  // Without a new position number, the official would return to the old position, which someone else may now hold.
  if (movesIn && row.positionNumber !== null && line.toPositionNumber === null) add('postMissing')
  // officials who retire get their last increase on the day they leave
  const isLastPay = line.action === 'salary' && row.retiresOn === on
  if (row.retiresOn !== null && row.retiresOn <= on && line.action !== 'retire' && !isLastPay)
    add('retired', {day: row.retiresOn})
  if (line.untilOn !== null && line.untilOn < on) add('endsBeforeItBegins', {day: on})
  if (line.action === 'second' && line.untilOn === null) add('untilMissing')
  if (line.action === 'salary' && line.toSalary === null) add('salaryMissing')
  if (movingActions.has(line.action) && line.toUnitId === null && line.toPositionTitle === null) add('placeMissing')
  if (line.action === 'promote' && line.toPositionLevel === null) add('levelMissing')
  problems.push(...validateOrderLinePositionLevel(line, row))
  for (const kind of listHistoriesChangedByOrderLine(line)) {
    const last = latest[kind] ?? null
    // For an official who moves in, an existing row with the same date is not a conflict, because HR may have created
    // the personnel file from this very order.
    if (movesIn && !latest.status && last === on) continue
    if (last !== null && last >= on) add(`later.${kind}`, {day: last})
  }
  return problems
}

/** Checks that the position type and level fit together after an entry, which may set only one of them. */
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

const movingActions = new Set<OrderAction>(['instate', 'relocate', 'transfer', 'move-in', 'second'])
