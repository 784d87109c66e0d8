// Shared context and builders for the example's personnel orders: the acting HR user, a supply of officials, and orders
// from a ministry.

import {type Caller, type Deps, type Tx, transact} from '#core'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import type {NewOrder, RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import type {NewOrderLine} from '#modules/personnel/order/line/line.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import type {OrderKind} from '#modules/personnel/order/order.ts'
import {addDays, addMonths, type Day} from '#thai'
import {loadDemoCallerByUsername} from '../acting.ts'
import {sortByThaiName} from '../workbook.ts'
import {ordersText as text} from './texts/index.ts'

export type OrderSeedContext = {
  deps: Deps
  caller: Caller
  province: {id: string; name: string}
  today: Day
  /**
   * Picks an official for an example order, never the same one twice. The official has no user account and is more than
   * two years from retirement. `wanted` narrows the choice further.
   */
  next(wanted?: (row: OfficialRow) => boolean): OfficialRow
}

export async function createOrderSeedContext(deps: Deps): Promise<OrderSeedContext> {
  const caller = await loadDemoCallerByUsername(deps, 'hr-head')
  const province = await deps.db
    .selectFrom('unit')
    .select(['id', 'name'])
    .where('parentId', 'is', null)
    .executeTakeFirstOrThrow()
  const today = deps.clock.today()
  const candidates = (await deps.db
    .selectFrom('official')
    .selectAll()
    .where('status', '=', 'ปฏิบัติราชการ')
    .where('onProbationSince', 'is', null)
    .where('absentSince', 'is', null)
    .where('retiresOn', '>', addMonths(today, 24))
    .where('enteredOn', '<', addMonths(today, -36))
    .where((where) => where.or([where('positionSince', 'is', null), where('positionSince', '<', addDays(today, -40))]))
    .where('id', 'not in', (accounts) =>
      accounts
        .selectFrom('account')
        .select('officialId')
        .where('officialId', 'is not', null)
        .$castTo<{officialId: string}>(),
    )
    .orderBy('sortKey', 'desc')
    .orderBy('id')
    .execute()) as OfficialRow[]
  const rows = sortByThaiName(candidates, 'desc')
  const isCivil = ({personnelType}: OfficialRow) => personnelType === 'ข้าราชการ'
  const next = (wanted = isCivil) => {
    const at = rows.findIndex(wanted)
    if (at < 0) throw new Error('the example workbook has nobody for this order')
    return rows.splice(at, 1)[0] as OfficialRow
  }
  return {deps, caller, province, today, next}
}

const subjects: Partial<Record<OrderKind, string>> = text.subjectByKind

export const firstAppointmentLegalBasis = text.powers.instate
export const actingAppointmentLegalBasis = text.powers.act
export const reassignmentLegalBasis = text.powers.move

export const buildDemoOrderHeader = (
  kind: NewOrder['kind'],
  effectiveOn: Day,
  more: Partial<NewOrder> = {},
): NewOrder => ({
  kind,
  subject: subjects[kind] ?? kind,
  effectiveOn,
  cites: null,
  correctsOrderId: null,
  secret: false,
  ...more,
})

let orderCounter = 0

/** Builds the header of an order issued by the ministry, with the next running number. */
export function buildMinistryOrder(
  kind: NewOrder['kind'],
  effectiveOn: Day,
  more: Partial<RecordedOrder> = {},
): RecordedOrder {
  orderCounter += 1
  return {
    ...buildDemoOrderHeader(kind, effectiveOn),
    issuer: 'สำนักงานปลัดกระทรวงมหาดไทย',
    orderedBy: 'ministry',
    number: String(1200 + orderCounter * 7),
    numberYear: Number(effectiveOn.slice(0, 4)) + 543,
    orderedOn: addDays(effectiveOn, -10),
    signedByName: 'ปลัดกระทรวงมหาดไทย',
    signedByPost: 'ปลัดกระทรวงมหาดไทย',
    ...more,
  }
}

/** Records an order from another office, puts it in force, and applies it if its day has come. */
export const seedOrderFromOtherAuthority = (
  context: OrderSeedContext,
  order: RecordedOrder,
  lines: readonly NewOrderLine[],
): Promise<string> =>
  seedOrderWithCustomLines(context, order, async (tx, id) => {
    for (const line of lines) await addOrderLine(tx, id, line)
  })

/**
 * Seeds a demo personnel order like `seedOrderFromOtherAuthority`, but lets the `add` callback insert the order's entries. Use it
 * when the entries need data that `NewOrderLine` cannot hold.
 */
export const seedOrderWithCustomLines = (
  {deps, caller, province, today}: OrderSeedContext,
  order: RecordedOrder,
  add: (tx: Tx, id: string) => Promise<void>,
): Promise<string> =>
  transact(deps, caller, async (tx) => {
    const id = await draftOrderFromExternalOriginal(tx, deps, province.id, order)
    await add(tx, id)
    await putRecordedOrderInForce(tx, deps, id, {version: 1})
    if (order.effectiveOn <= today) await applyOrder(tx, id)
    return id
  })
