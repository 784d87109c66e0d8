// Reclassifies a recorded departure as a move to another office, or the reverse. Its date and all later changes stay as
// they are.
import {can, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {isWrittenByOrder} from '../order/line/line.store.ts'
import {listOrderLines, orderLineById, orderLines, orders} from '../order/order.store.ts'
import type {OrderAction} from '../order/order.ts'
import {buildCurrentOfficialRow} from './forthcoming/index.ts'
import {assertCanCorrectOfficial, buildOfficialEvent} from './official.actions.ts'
import {isDepartureStatusRow} from './official-correction.ts'
import {loadOfficialDatedRows, lockVisibleOfficial, reclassifyStatusRow, updateOfficial} from './official-file.store.ts'
import {
  type OfficialStatus,
  resolveOfficialStatus,
  servingElsewhereStatus,
  toStoredOfficialStatus,
} from './official-status.ts'

/**
 * Changes a departure between 'left service' and 'serving elsewhere', together with the order entries behind it.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the status is unchanged or its order cannot be reclassified
 */
export async function reclassifyOfficialDeparture(
  tx: Tx,
  officialId: string,
  rowId: string,
  {status, reason}: {status: OfficialStatus; reason: string},
) {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  assertCanCorrectOfficial(tx, row)
  const statuses = (await loadOfficialDatedRows(tx.db, officialId)).status.filter(
    ({supersededAt}) => supersededAt === null,
  )
  const exit = orNotFound(statuses.find((each) => each.id === rowId && isDepartureStatusRow(each)))
  if (resolveOfficialStatus(exit) === status) throw conflict('official.form.nothingChanged')
  const actions = status === servingElsewhereStatus ? asMove : asBreak
  if ((await isWrittenByOrder(tx.db, exit)) && !(await reclassifyLine(tx, exit.id, actions, reason)))
    throw conflict('official.form.reclassification.byOrder')
  const back = statuses[statuses.indexOf(exit) - 1]
  if (back && !isDepartureStatusRow(back)) await reclassifyLine(tx, back.id, actions, reason)
  await reclassifyStatusRow(tx.db, exit, toStoredOfficialStatus(status), tx.now)
  const next = buildCurrentOfficialRow(row, await loadOfficialDatedRows(tx.db, officialId), tx)
  if (!(await updateOfficial(tx.db, row, next))) throw conflict('refusal.changed')
  const after = {status, statusSince: exit.validFrom}
  tx.record({...buildOfficialEvent('corrected', next), before: {status: resolveOfficialStatus(exit)}, after, reason})
}

type Actions = Partial<Record<OrderAction, OrderAction>>

/**
 * Reclassifies a resignation as a move out of the province, and an appointment as a move in. Earlier releases had no
 * orders for such moves, so they were recorded as resignations and appointments.
 */
const asMove: Actions = {resign: 'move-out', instate: 'move-in'}
const asBreak: Actions = {'move-out': 'resign', 'move-in': 'instate'}

/**
 * Corrects the type of an order line that was typed in from paper, for example from a resignation to a transfer out. A
 * line is left unchanged if it was signed in Mukda or names the other office of a transfer, because it is then no
 * copying mistake.
 * @returns whether the line changed
 */
async function reclassifyLine(tx: Tx, lineId: string, actions: Actions, reason: string): Promise<boolean> {
  const line = await orderLineById(tx.db, lineId)
  const action = line && actions[line.action]
  if (!line || !action || line.otherOffice) return false
  const order = await orders.locked(tx, line.orderId, null)
  if (order.origin !== 'recorded' || !can(tx.ability, 'draft', 'Order', order)) return false
  const more = {
    unitId: order.unitId,
    reason,
    before: {kind: line.action},
    after: {officialId: line.officialId, kind: action},
  }
  await orderLines.change(tx, line, {action}, 'line-changed', more)
  if (order.kind === line.action && (await listOrderLines(tx.db, order.id)).every((each) => each.action === action))
    await orders.change(tx, order, {kind: action}, 'heading-changed', {reason})
  return true
}
