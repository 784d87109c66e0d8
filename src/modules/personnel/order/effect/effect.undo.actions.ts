// Undoes a personnel order. The history rows that it wrote are invalidated, so the personnel files show their previous
// values again. An order cannot be undone once a later change depends on it.

import {inBatches, type Reader, readInBatches, type Tx} from '#core'
import {pluckIds, readJson} from '#lib'
import {markOrderLinesForReentry} from '../../liaison/keying.store.ts'
import {loadDatedRowsInForce} from '../../official/moment/moment.store.ts'
import {buildOfficialEvent} from '../../official/official.actions.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {diffOfficialFields} from '../../official/official-correction.ts'
import {
  type OfficialHistoryKind,
  officialHistoryTables,
  supersedeDatedRows,
} from '../../official/official-file.store.ts'
import {type OfficialRow, recalculateOfficialColumns} from '../../official/official-row.ts'
import {updateOfficialRows} from '../../official/official-write.store.ts'
import {supersedeProbationAndAbsence} from '../../official/rule-subject/rule-subject.past.store.ts'
import {parseIncreaseFigures} from '../increase/increase.ts'
import {listOrderLines, orders} from '../order.store.ts'
import {formatOrderNumber, listHistoriesChangedByOrderLine, type OrderLineProblems, orderActions} from '../order.ts'
import {findSupersededRenewals, undoRenewals} from '../renewal/renewal.actions.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {undoDepartmentTransfers} from '../transfer/transfer.actions.ts'
import {restoreProvisionalRows} from './appointment.actions.ts'
import {undoContractEnds} from './contract-end.actions.ts'
import {columnsFromHistory} from './effect.replaced.store.ts'

const kinds = Object.keys(officialHistoryTables) as OfficialHistoryKind[]

/**
 * Undoes an order and marks it as cancelled.
 * @returns the later changes that depend on the order; if there are any, nothing is written
 */
export async function undoOrder(tx: Tx, {id}: OrderTable, by: OrderTable): Promise<OrderLineProblems[]> {
  const order = await orders.locked(tx, id, null)
  if (order.state === 'cancelled') return []
  const lines = await listOrderLines(tx.db, id)
  if (order.state === 'applied') {
    const problems = await findOrderLinesWithLaterChanges(tx.db, lines)
    if (problems.length > 0) return problems
    for (const {row, next} of await revertOrderLines(tx, lines, by.subject)) {
      const {before, after} = diffOfficialFields(row, next)
      tx.record({...buildOfficialEvent('order-undone', next), before, after: {...after, orderId: order.id}})
    }
  }
  await orders.change(tx, order, {state: 'cancelled'}, by.kind === 'correct' ? 'corrected' : 'cancelled')
  return []
}

/**
 * Reverts the changes that these order entries made.
 * @returns each official's row before and after, for the caller's audit events
 */
export async function revertOrderLines(tx: Tx, lines: readonly OrderLineTable[], reason: string) {
  const ids = lines.map(({officialId}) => officialId)
  const locked = await lockOfficials(tx.db, ids)
  await markOrderLinesForReentry(tx.db, pluckIds(lines))
  await undoRenewals(tx, lines, reason, locked)
  await undoContractEnds(tx, lines, locked)
  await undoDepartmentTransfers(tx, lines, reason, locked)
  const passed = lines.filter(({action}) => action === 'probation-passed').map(({id}) => id)
  await supersedeProbationAndAbsence(tx.db, passed, tx.now)
  for (const kind of kinds) {
    const own = lines.filter((line) => listHistoriesChangedByOrderLine(line).includes(kind))
    const rows = own.flatMap((line) => [line.id, line.backId])
    await supersedeDatedRows(tx.db, kind, [...rows, ...(await followingRows(tx.db, kind, own))], tx.now)
  }
  const holding = new Map<OfficialHistoryKind, Awaited<ReturnType<typeof loadDatedRowsInForce>>>()
  for (const kind of kinds)
    holding.set(kind, await loadDatedRowsInForce(tx.db, officialHistoryTables[kind], ids, tx.today))
  const changes = lines.flatMap((line) => {
    const row = locked.get(line.officialId)
    return row ? [{row, next: rowBefore(tx, line, row, holding)}] : []
  })
  await updateOfficialRows(tx.db, changes)
  await restoreProvisionalRows(
    tx,
    changes.map(({next}) => next),
  )
  return changes
}

function rowBefore(
  tx: Tx,
  line: OrderLineTable,
  row: OfficialRow,
  holding: ReadonlyMap<OfficialHistoryKind, Awaited<ReturnType<typeof loadDatedRowsInForce>>>,
): OfficialRow {
  const values = listHistoriesChangedByOrderLine(line).flatMap((kind) => {
    const holds = holding.get(kind)?.get(row.id)
    return holds ? columnsFromHistory[kind].map((field) => [field, holds[field] ?? null]) : []
  })
  const before = line.heldBefore === null ? {} : readJson(line.heldBefore)
  const next: OfficialRow = {...row, ...Object.fromEntries(values), ...before}
  return {...next, ...recalculateOfficialColumns(row, next), changedAt: tx.now, version: row.version + 1}
}

/**
 * A backdated order line can also write extra posting or salary history rows for later dates. Returns the IDs of such
 * rows for these lines.
 */
async function followingRows(
  db: Reader,
  kind: OfficialHistoryKind,
  lines: readonly OrderLineTable[],
): Promise<string[]> {
  const rows = await readInBatches(kind === 'status' ? [] : lines, (batch) =>
    db
      .selectFrom(officialHistoryTables[kind])
      .select('id')
      .where(
        'officialId',
        'in',
        batch.map(({officialId}) => officialId),
      )
      .where('lineId', 'in', pluckIds(batch))
      .where('supersededAt', 'is', null),
  )
  return pluckIds(rows)
}

/**
 * Returns true if a line of a personnel order was entered by hand rather than calculated. Later salary changes do not
 * block undoing such a line, because each salary is stored as a full amount and affected salary rounds are amended.
 */
const isManualLine = (line: OrderLineTable) =>
  orderActions.some((each) => each === line.action) && !parseIncreaseFigures(line)

/**
 * Finds the order lines that cannot be undone because the official's history has changed again since, for example
 * through a newer posting. If another order made that later change, the result names it.
 */
export async function findOrderLinesWithLaterChanges(
  db: Reader,
  lines: readonly OrderLineTable[],
): Promise<OrderLineProblems[]> {
  const found = new Map<string, {line: OrderLineTable; laterRow: string}>()
  for (const kind of kinds) {
    const own = lines.filter(
      (line) => listHistoriesChangedByOrderLine(line).includes(kind) && !(kind === 'salary' && isManualLine(line)),
    )
    const ids = own.map(({officialId}) => officialId)
    const latest = await latestRows(db, kind, ids)
    for (const line of own) {
      const laterRow = latest.get(line.officialId) ?? ''
      if (laterRow !== line.id && laterRow !== line.backId) found.set(line.id, {line, laterRow})
    }
  }
  for (const line of await findSupersededRenewals(db, lines)) found.set(line.id, {line, laterRow: ''})
  const resting = [...found.values()]
  const orders = await ordersOfRows(db, [...new Set(resting.map(({line}) => line.officialId))])
  return resting.map(({line: {id, place, officialId}, laterRow}) => {
    const order = orders.get(laterRow)
    const problem = order ? {key: 'order.problem.restsOnOrder', values: {order}} : {key: 'order.problem.restsOn'}
    return {lineId: id, place, officialId, problems: [problem]}
  })
}

/**
 * Finds what last changed each official's posting, salary or status history, as selected by `kind`. Maps the official's
 * ID to the ID of the order line behind the latest valid row. If no order wrote that row, uses the row's own ID.
 */
async function latestRows(db: Reader, kind: OfficialHistoryKind, ids: string[]): Promise<Map<string, string>> {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom(officialHistoryTables[kind])
      .selectAll()
      .where('officialId', 'in', batch)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom')
      .orderBy('id'),
  )
  return new Map(rows.map(({officialId, id, lineId}) => [officialId, lineId ?? id]))
}

/**
 * Maps the IDs of officials' posting, salary and status rows to the personnel order that wrote each row. An order is
 * given by its number and year, or else by its subject.
 */
async function ordersOfRows(db: Reader, officialIds: string[]): Promise<Map<string, string>> {
  const found = new Map<string, string>()
  await inBatches(officialIds, async (batch) => {
    const rows = await db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder as order', 'order.id', 'line.orderId')
      .select(['line.id', 'line.backId', 'order.number', 'order.numberYear', 'order.subject'])
      .where('line.officialId', 'in', batch)
      .where('order.state', '=', 'applied')
      .execute()
    for (const {id, backId, number, numberYear, subject} of rows)
      for (const row of [id, backId]) found.set(row, formatOrderNumber({number, numberYear}) ?? subject)
  })
  return found
}
