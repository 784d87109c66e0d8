// Applies orders to personnel files. An order is applied and marked as applied in one transaction, so that a retry
// after a crash applies it exactly once.

import {insertMany, type Tx, transact} from '#core'
import {Refusal} from '#lib'
import type {JobRunner} from '#services/jobs'
import {endMandatesByOrder, endMandatesOfOfficials} from '#services/mandates'
import {applyDueOfficialChanges} from '../../official/forthcoming/index.ts'
import {buildOfficialEvent} from '../../official/official.actions.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {diffOfficialFields} from '../../official/official-correction.ts'
import {type OfficialHistoryKind, officialHistoryTables} from '../../official/official-file.store.ts'
import {
  type OfficialRow,
  recalculateOfficialColumns,
  toOfficialColumns,
  toPostingColumns,
} from '../../official/official-row.ts'
import {resolveOfficialStatus, servingElsewhereStatus, toStoredOfficialStatus} from '../../official/official-status.ts'
import {updateOfficialRows} from '../../official/official-write.store.ts'
import {archiveProbationAndAbsence} from '../../official/rule-subject/rule-subject.past.store.ts'
import type {OfficialHistoryRow} from '../../tables.ts'
import {reassignSupersededRowIds} from '../correction/correction.store.ts'
import {listPositionObstacles} from '../line/line.holders.store.ts'
import {linkOrderLinesToPositions} from '../line/line.posts.store.ts'
import {
  listOrderLines,
  listOrdersDueToApply,
  orderById,
  orderLines,
  orders,
  setOrderLinesAppliedAt,
} from '../order.store.ts'
import {
  isDepartureAction,
  listHistoriesChangedByOrderLine,
  type OrderLineProblems,
  secondmentReturnDate,
  toWholeOrderProblems,
  undoesAnotherOrder,
} from '../order.ts'
import {renewContracts} from '../renewal/renewal.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {recordDepartmentTransfers} from '../transfer/transfer.actions.ts'
import {planDepartmentTransfers} from '../transfer/transfer.store.ts'
import type {DepartmentTransfer} from '../transfer/transfer.ts'
import {prepareAppointments} from './appointment.actions.ts'
import {endContracts} from './contract-end.actions.ts'
import {holdOrder, holdOrderForPosition, reviewHeldOrders} from './effect.hold.actions.ts'
import {findOrderRestoredBy, listCorrectionsWithStandingOriginal} from './effect.replaced.store.ts'
import {getOfficialValuesAfterOrderLine, validateOrderBeforeIssue, validateOrderLines} from './effect.ts'
import {undoOrder} from './effect.undo.actions.ts'
import {applyPostingToOfficialRow, findBackdatedPromotions, propagateBackdatedChanges} from './late-rows.ts'

/** Applies each order separately, so that one with problems does not hold up the others. */
export const applyOrders: JobRunner = async (deps, {caller, signal}) => {
  async function attempt(id: string, step: (tx: Tx, id: string) => Promise<void>): Promise<boolean> {
    try {
      await transact(deps, caller, async (tx) => {
        const problems = await tx.applyOrHold(() => step(tx, id))
        if (problems.length > 0) throw new OrderBlockedError(toWholeOrderProblems(problems))
      })
      return true
    } catch (error) {
      if (!(error instanceof OrderBlockedError)) throw error
      await transact(deps, caller, (tx) => holdOrder(tx, id, error.lines))
      return false
    }
  }
  await reviewHeldOrders(deps, caller)
  for (const {id} of await listCorrectionsWithStandingOriginal(deps.db)) {
    if (signal.aborted) return null
    await attempt(id, stopReplacedOrder)
  }
  let applied = 0
  const due = await listOrdersDueToApply(deps.db, deps.clock.today())
  for (const sameDay of Map.groupBy(due, ({effectiveOn}) => effectiveOn).values()) {
    // An order may fill a position that another order of its day vacates, so first hold those that cannot apply.
    for (let open = sameDay.filter(({heldUp}) => heldUp === null); open.length > 1;) {
      const passed: OrderTable[] = []
      for (const order of open) if (await attempt(order.id, assertApplicable)) passed.push(order)
      open = passed.length < open.length ? passed : []
    }
    for (const {id} of sameDay) {
      if (signal.aborted) return null
      if (await attempt(id, applyOrder)) applied += 1
    }
  }
  return {applied}
}

async function assertApplicable({db}: Tx, id: string): Promise<void> {
  const order = await orderById(db, id)
  const isChecked = order?.state === 'in-force' && order.salaryRoundId === null
  const problems = isChecked ? await validateOrderBeforeIssue(db, order) : []
  if (problems.length > 0) throw new OrderBlockedError(problems)
}

/**
 * Undoes the order that an issued correction replaces, without waiting for the correction's effective date.
 * @throws OrderBlockedError if the original is already in the files and the correction could not take its place
 */
async function stopReplacedOrder(tx: Tx, id: string): Promise<void> {
  const order = await orders.locked(tx, id, null)
  const original = await orderById(tx.db, order.correctsOrderId ?? '')
  if (order.state !== 'in-force' || !original) return
  if (original.state === 'applied') {
    // A correction that is due swaps the effects in one transaction, so that the files never show neither order.
    if (order.effectiveOn <= tx.today) return
    const problems = await validateOrderLines(tx.db, order, await listOrderLines(tx.db, id))
    if (problems.length > 0) throw new OrderBlockedError(problems)
  }
  const blockers = await undoOrder(tx, original, order)
  if (blockers.length > 0) throw new OrderBlockedError(blockers)
  await endMandatesByOrder(tx, original.id, tx.today)
  if (order.heldUp !== null && original.state !== 'cancelled') await orders.update(tx, order, {heldUp: null})
  await holdOrderForPosition(tx, id)
}

/** Puts an order in force again after its correction was cancelled, and applies it if it is due. */
async function restoreOrder(tx: Tx, id: string): Promise<void> {
  const order = await orders.locked(tx, id, null)
  if (order.state !== 'cancelled') return
  await reassignSupersededRowIds(tx.db, await listOrderLines(tx.db, id))
  await setOrderLinesAppliedAt(tx.db, id, null)
  await orders.change(tx, order, {state: 'in-force', appliedAt: null, heldUp: null}, 'restored')
  await holdOrderForPosition(tx, id)
  try {
    await applyOrder(tx, id)
  } catch (error) {
    if (!(error instanceof OrderBlockedError)) throw error
    await holdOrder(tx, id, error.lines)
  }
}

/**
 * Applies an issued order whose effective date has come. Does nothing if it is already applied.
 * @throws OrderBlockedError with the problems that prevent it
 */
export async function applyOrder(tx: Tx, id: string): Promise<void> {
  const order = await orders.locked(tx, id, null)
  if (order.state !== 'in-force' || order.effectiveOn > tx.today) return
  const original = undoesAnotherOrder(order.kind) ? await orderById(tx.db, order.correctsOrderId ?? '') : undefined
  const restored = await findOrderRestoredBy(tx.db, order)
  const named = await listOrderLines(tx.db, order.id)
  if (original) {
    const taken = await listPositionObstacles(tx.db, order, named)
    const blockers = taken.length > 0 ? taken : await undoOrder(tx, original, order)
    if (blockers.length > 0) throw new OrderBlockedError(blockers)
  }
  const officials = await lockOfficials(
    tx.db,
    named.map(({officialId}) => officialId),
  )
  const problems = await validateOrderLines(tx.db, order, named, officials)
  if (problems.length > 0) throw new OrderBlockedError(problems)
  for (const {row, next} of await applyOrderLines(tx, order, named, officials))
    tx.record(buildOrderAppliedEvent(order, row, next))
  // A secondment that is entered late may already be over.
  for (const line of named) if (secondmentReturnDate(line) !== null) await applyDueOfficialChanges(tx, line.officialId)
  await setOrderLinesAppliedAt(tx.db, order.id, tx.now)
  const after = {effectiveOn: order.effectiveOn, lines: named.length}
  await orders.change(tx, order, {state: 'applied', appliedAt: tx.now, heldUp: null}, 'applied', {after})
  if (restored) await restoreOrder(tx, restored.id)
}

/**
 * Writes the effects of validated order entries.
 * @returns each official's row before and after, for the caller's audit events
 */
export async function applyOrderLines(
  tx: Tx,
  order: OrderTable,
  named: readonly OrderLineTable[],
  officials: ReadonlyMap<string, OfficialRow>,
) {
  const lines = await linkOrderLinesToPositions(tx.db, named, officials, {final: true})
  const changes = await writeLineEffects(tx, order, lines, officials)
  const leaving = lines.filter(({action}) => isDepartureAction(action)).map(({officialId}) => officialId)
  await endMandatesOfOfficials(tx, leaving, order.effectiveOn)
  if (lines.some(({action}) => action === 'renew')) await renewContracts(tx, order, lines, officials)
  await endContracts(tx, order, lines, officials)
  return changes
}

/** Thrown when an order cannot be applied on its day. Nothing of it is written. */
export class OrderBlockedError extends Refusal {
  readonly lines: OrderLineProblems[]

  constructor(lines: OrderLineProblems[]) {
    super('conflict', {key: 'order.problem.heldUp'})
    this.lines = lines
  }
}

async function writeLineEffects(
  tx: Tx,
  order: OrderTable,
  lines: OrderLineTable[],
  locked: ReadonlyMap<string, OfficialRow>,
) {
  const promotions = await findBackdatedPromotions(tx.db, lines, order.effectiveOn)
  const transfers = await planDepartmentTransfers(
    tx.db,
    order,
    lines.filter(({id}) => !promotions.has(id)),
  )
  const appointments = await prepareAppointments(tx, order, lines, locked)
  const onItsDay = lines.flatMap((line) => {
    const row = locked.get(line.officialId)
    if (!row) return []
    const then = applyPostingToOfficialRow(row, promotions.get(line.id)?.eve)
    return {line, row, next: {...rowAfter(tx, order, line, then, transfers.get(line.id)), ...appointments.get(line.id)}}
  })
  for (const kind of Object.keys(officialHistoryTables) as OfficialHistoryKind[]) {
    const ofKind = onItsDay.filter(({line}) => listHistoriesChangedByOrderLine(line).includes(kind))
    await insertMany(
      tx.db,
      officialHistoryTables[kind],
      ofKind.map(({line, next}) => ({
        ...datedRow(tx, line.id, line.officialId, order.effectiveOn, 0),
        ...valuesOfKind(kind, next),
      })),
    )
    const ending = ofKind.filter(({line}) => secondmentReturnDate(line) !== null)
    await insertMany(
      tx.db,
      officialHistoryTables[kind],
      ending.map(({line, row}) => ({
        ...datedRow(tx, line.backId, line.officialId, secondmentReturnDate(line) ?? '', 1),
        ...valuesOfKind(kind, row),
      })),
    )
  }
  // For officials who transfer into the province, record the status 'serving elsewhere' for the time before the
  // transfer. They would otherwise be counted in earlier rounds and headcounts.
  const newcomers = onItsDay.filter(({line, row}) => line.action === 'move-in' && !row.isElsewhere)
  await insertMany(
    tx.db,
    'officialStatus',
    newcomers.map(({line}) => ({
      ...datedRow(tx, line.backId, line.officialId, null, 0),
      ...toStoredOfficialStatus(servingElsewhereStatus),
    })),
  )
  const changes = await propagateBackdatedChanges(tx, onItsDay, promotions, order.effectiveOn)
  await updateOfficialRows(tx.db, changes)
  for (const {line, row, next} of changes)
    if (line.action === 'probation-passed') {
      await orderLines.update(tx, line, {heldBefore: JSON.stringify({onProbationSince: row.onProbationSince})})
      await archiveProbationAndAbsence(tx.db, row, next, {id: line.id, untilDay: order.effectiveOn, now: tx.now})
    }
  await recordDepartmentTransfers(tx, order, changes, transfers)
  return changes
}

/** Picks the official's values to store in one of the history tables: posting, salary or status. */
const valuesOfKind = (kind: OfficialHistoryKind, row: OfficialRow): object => {
  if (kind === 'posting') return toPostingColumns(row, row.positionId)
  return kind === 'salary' ? {salary: row.salary} : toStoredOfficialStatus(resolveOfficialStatus(row))
}

const datedRow = (
  tx: Tx,
  id: string,
  officialId: string,
  validFrom: string | null,
  pending: number,
): OfficialHistoryRow => ({
  id,
  officialId,
  validFrom,
  pending,
  recordedAt: tx.now,
  supersededAt: null,
})

function rowAfter(
  tx: Tx,
  {effectiveOn}: OrderTable,
  line: OrderLineTable,
  row: OfficialRow,
  transfer?: DepartmentTransfer,
): OfficialRow {
  const values = getOfficialValuesAfterOrderLine(
    line,
    transfer?.leavesPost ? {...row, positionId: null, positionNumber: null} : row,
    effectiveOn,
  )
  return {
    ...row,
    ...toOfficialColumns(values),
    positionId: values.positionId,
    ...recalculateOfficialColumns(row, values),
    onProbationSince: line.action === 'probation-passed' ? null : row.onProbationSince,
    changedAt: tx.now,
    version: row.version + 1,
  }
}

/**
 * Builds the audit event for applying a personnel order to an official. It holds the changed fields, the order's ID and
 * its effective date.
 */
export function buildOrderAppliedEvent(order: OrderTable, row: OfficialRow, next: OfficialRow) {
  const {before, after} = diffOfficialFields(row, next)
  const {id: orderId, effectiveOn} = order
  return {...buildOfficialEvent('ordered', next), before, after: {...after, orderId, effectiveOn}}
}
