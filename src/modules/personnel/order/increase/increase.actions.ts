import type {Tx} from '#core'
import {conflict, newId} from '#lib'
import {withdrawReturnedRequest} from '#services/approvals'
import {copyWording} from '#services/documents'
import {validateOrderLines} from '../effect/effect.ts'
import {blankOrderLine, toOrderLineColumns} from '../line/line.ts'
import {insertOrderLines, orders} from '../order.store.ts'
import type {OrderLineProblems} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {serializeValuesBeforeOrder} from '../values-before.store.ts'
import {findReplacedSalaryOrder} from './increase.store.ts'
import {
  parseSalaryIncreaseTerms,
  type SalaryIncreaseFigures,
  type SalaryIncreaseTerms,
  salaryOrdersMemoWordingKey,
  salaryOrderWordingKey,
} from './increase.ts'

export type SalaryIncreaseOrderInput = Pick<
  OrderTable,
  'unitId' | 'issuer' | 'subject' | 'effectiveOn' | 'correctsOrderId'
> &
  Partial<
    Pick<OrderTable, 'preamble' | 'cites' | 'secret' | 'delegationCited' | 'resolutionId' | 'resolutionCited'>
  > & {
    kind: 'salary' | 'special-pay'
    salaryRoundId: string
    terms: SalaryIncreaseTerms
    /** The order's entries. `eve` is the official's position and salary on the day before the order takes effect. */
    lines: readonly {officialId: string; eve: {salary: number | null}; figures: SalaryIncreaseFigures}[]
  }

/**
 * Drafts a salary increase or special pay order for a salary round.
 * @returns the draft's id and the validation problems of its entries
 * @throws Refusal `forbidden`
 */
export async function draftSalaryIncreaseOrder(
  tx: Tx,
  {lines, terms, ...head}: SalaryIncreaseOrderInput,
): Promise<{id: string; problems: OrderLineProblems[]}> {
  const draft = {origin: 'own', orderedBy: 'governor', secret: 0, issued: 0, state: 'draft'} as const
  const officialIds = new Set(lines.map(({officialId}) => officialId))
  const replaced = await findReplacedSalaryOrder(tx.db, {...head, poolId: terms.poolId}, officialIds)
  const preamble = (replaced ?? head).preamble ?? null
  const confirmed = terms.confirmed ?? (replaced && parseSalaryIncreaseTerms(replaced)?.confirmed)
  const row = {
    ...draft,
    ...head,
    preamble,
    terms: JSON.stringify({...terms, confirmed}),
    recordedBy: tx.actor.accountId,
  }
  const id = await orders.add(tx, 'draft', row, 'drafted')
  const order = await orders.locked(tx, id, null)
  if (replaced) await inheritWording(tx, order, replaced.id)
  const rows = lines.map(
    ({officialId, eve, figures}, at): OrderLineTable => ({
      id: newId(),
      backId: newId(),
      orderId: id,
      place: at + 1,
      action: head.kind,
      toPositionId: null,
      ...toOrderLineColumns(blankOrderLine(officialId)),
      toSalary: head.kind === 'salary' ? (eve.salary ?? 0) + figures.raised : null,
      eve: serializeValuesBeforeOrder(eve),
      details: JSON.stringify({increase: figures}),
      heldBefore: null,
      appliedAt: null,
    }),
  )
  await insertOrderLines(tx.db, rows)
  orders.tell(tx, order, 'lines-added', {after: {lines: rows.length}})
  return {id, problems: await validateOrderLines(tx.db, order, rows)}
}

/** Copies the custom wording of a replaced order, and of its memorandum, to the new order. */
async function inheritWording(tx: Tx, order: OrderTable, replacedId: string): Promise<void> {
  const {id, unitId} = order
  for (const kind of [`order-${salaryOrderWordingKey(order)}`, salaryOrdersMemoWordingKey])
    await copyWording(tx, {kind, unitId}, replacedId, id, {subject: 'Order', subjectId: id, unitId})
}

/** Updates the pool's budget figures printed on a draft salary order. A submitted order stays unchanged. */
export async function updateDraftOrderBudget(
  tx: Tx,
  id: string,
  figures: Pick<SalaryIncreaseTerms, 'budget' | 'used' | 'funding'>,
) {
  const order = await orders.locked(tx, id, null)
  const terms = JSON.stringify({...parseSalaryIncreaseTerms(order), ...figures})
  if (order.state === 'draft' && terms !== order.terms) await orders.change(tx, order, {terms})
}

/**
 * Discards a draft salary order. Does nothing if it is already discarded, rejected or cancelled.
 * @throws Refusal `conflict` if the order has been submitted or issued
 */
export async function discardSalaryIncreaseOrder(tx: Tx, id: string, reason: string): Promise<void> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  if (['discarded', 'rejected', 'cancelled'].includes(order.state)) return
  if (order.state !== 'draft') throw conflict('order.problem.increaseUnderWay')
  await withdrawReturnedRequest(tx, 'Order', id)
  await orders.change(tx, order, {state: 'discarded'}, 'discarded', {reason})
}
