// Lets a draft personnel order be proposed as an agenda item, for orders that need a committee's agreement before they
// are issued.

import {type Ability, canSome, type Reader, rowById, translator, visible} from '#core'
import {pluckIds} from '#lib'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {createRestrictedAmountMarker} from '#services/documents'
import {formatDay, fullName} from '#thai'
import {countOrderPeople} from '../order.store.ts'
import {unissuedOrderStates} from '../order.ts'
import {findCancelledOrder} from '../paper/paper.load.ts'
import {listOrderPayAmounts} from '../pay-amounts.ts'
import type {OrderTable} from '../tables.ts'
import {loadOrderTable} from './draft.table.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')

/**
 * Lets HR propose a personnel order that is not yet issued as a committee agenda item. The item's text says what the
 * order does and to how many people. Its table names them with their positions, and has no pay.
 */
export const orderAgendaProposalKind: AgendaProposalKind = {
  label: 'order.offered',
  may: (ability) => canSome(ability, 'draft', 'Order'),
  async offers({db}, ability, which) {
    const orders = await ordersToOffer(db, ability, which)
    const counts = await countOrderPeople(db, ability, pluckIds(orders))
    return orders.map(({id, unitId, kind, subject, effectiveOn, secret}) => {
      const does = t(`order.kind.${kind}`)
      const from = `มีผลตั้งแต่วันที่ ${formatDay(effectiveOn, 'th', 'long')}`
      return {
        id,
        unitId,
        title: `ร่างคำสั่ง เรื่อง ${subject}`,
        background: `คำสั่ง${does} จำนวน ${counts.get(id) ?? 0} ราย ${from}`,
        proposal: `เห็นชอบให้ออกคำสั่ง${does}ตามที่เสนอ`,
        secret: secret === 1,
      }
    })
  },
  concerned: peopleInOrder,
  async annex(db, id) {
    const order = await rowById(db, 'personnelOrder', id)
    return order && unissuedOrderStates.includes(order.state) ? loadOrderTable(db, order) : null
  },
  concernedDependsOn: ['Official', 'Unit'],
  isAbandoned: async (db, id) =>
    ['discarded', 'cancelled'].includes((await rowById(db, 'personnelOrder', id))?.state ?? ''),
  note: {
    help: 'order.offerNote.help',
    async problem({db}, id, note) {
      const order = await rowById(db, 'personnelOrder', id)
      const markPay = createRestrictedAmountMarker(order ? await listOrderPayAmounts(db, order) : [])
      return markPay(note) === note ? null : 'order.offerNote.hasPay'
    },
  },
  sharesFiles: true,
}

/** Orders that are not issued yet, latest first. */
function ordersToOffer(db: Reader, ability: Ability, which: {ids: string[]} | {most: number}): Promise<OrderTable[]> {
  const query = db
    .selectFrom('personnelOrder')
    .selectAll()
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))
    .where('state', 'in', unissuedOrderStates)
    .where('origin', '=', 'own')
    .orderBy('id', 'desc')
  return 'ids' in which ? query.where('id', 'in', ['', ...which.ids]).execute() : query.limit(which.most).execute()
}

/** The people in an order, each once, in the order of its lines. A cancellation concerns those whom its table names. */
async function peopleInOrder(db: Reader, id: string): Promise<{officialId: string; name: string}[]> {
  const order = await rowById(db, 'personnelOrder', id)
  const orderId = (order && (await findCancelledOrder(db, order)))?.id ?? id
  const rows = await db
    .selectFrom('personnelOrderLine')
    .innerJoin('official', 'official.id', 'personnelOrderLine.officialId')
    .select(['official.id', 'official.title', 'official.firstName', 'official.surname'])
    .where('personnelOrderLine.orderId', '=', orderId)
    .orderBy('personnelOrderLine.place')
    .execute()
  return [...new Map(rows.map((row) => [row.id, {officialId: row.id, name: fullName(row)}])).values()]
}

/**
 * Finds a personnel order to which the user may add a reference to a committee resolution. It must be a draft that the
 * user may edit, and the province's own order rather than another authority's.
 */
export const findDraftOrderForResolution = (
  db: Reader,
  ability: Ability,
  id: string,
): Promise<OrderTable | undefined> =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where('id', '=', id)
    .where('state', '=', 'draft')
    .where('origin', '=', 'own')
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))
    .executeTakeFirst()
