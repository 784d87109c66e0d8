// A secretary asks HR for the personnel order that a resolution needs, if the meeting came before any draft order.
import {type Ability, can, type Reader, type Tx, translator} from '#core'
import {conflict} from '#lib'
import type {PanelLoader} from '#web'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {isAwaitingOrder} from '../register/citation.store.ts'
import type {ResolutionTable} from '../tables.ts'
import {resolutions} from './resolution.store.ts'
import {resolutionPath, resolutionSubject} from './resolution.ts'

export const orderRequestPath = (resolutionId: string): string => `${resolutionPath(resolutionId)}/order`

/** An item that came from another record, such as a draft order or a disciplinary case, is followed up in that record. */
const canNeedOrder = async (db: Reader, ability: Ability, {carried, itemId}: ResolutionTable): Promise<boolean> =>
  carried === 1 && (await agendaItems.one(db, ability, itemId))?.sourceSubject === null

/**
 * Asks HR for an order of this type, or withdraws the request if `orderKind` is null.
 * @throws Refusal not-found, forbidden; conflict if the resolution was defeated or is followed up elsewhere
 */
export async function setResolutionOrderKind(tx: Tx, id: string, orderKind: string | null): Promise<void> {
  const resolution = await resolutions.lockForUpdate(tx, id, 'edit', null)
  if (orderKind && !(await canNeedOrder(tx.db, tx.ability, resolution))) throw conflict('resolutions.order.notNeeded')
  if (orderKind !== resolution.orderKind) await resolutions.change(tx, resolution, {orderKind}, 'order-requested')
}

/** Shows the secretary, beside a resolution, whether HR was asked for an order and has drafted it. */
export const orderRequestPanels: PanelLoader = async ({db}, {ability}, {subject, id}, lang) => {
  const resolution = subject === resolutionSubject ? await resolutions.one(db, ability, id) : undefined
  if (!resolution || !can(ability, 'edit', resolutionSubject, resolution)) return []
  if (!(await canNeedOrder(db, ability, resolution))) return []
  const t = translator(lang)
  const {orderKind} = resolution
  const state =
    orderKind &&
    t((await isAwaitingOrder(db, id)) ? 'resolutions.order.waiting' : 'resolutions.order.drafted', {
      kind: t(`order.kind.${orderKind}`),
    })
  const label = t(orderKind ? 'resolutions.order.change' : 'resolutions.order.title')
  return [{view: 'committee/resolution/_order', model: {state: state ?? null, label, href: orderRequestPath(id)}}]
}
