// How a personnel order cites a resolution, and HR's tasks for the resolutions that need an order.
import type {Reader} from '#core'
import {
  loadChangedResolutionTasks,
  ordersPath,
  type ResolutionForOrder,
  type ResolutionsForOrderFilter,
} from '#modules/personnel'
import type {Task, TaskLoader} from '#services/tasks'
import {formatDay} from '#thai'
import {withQuery} from '#web'
import {agendaItems, listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {
  type CitableResolution,
  citableResolutions,
  isAwaitingOrder,
  listBegunOrders,
  listPassedResolutions,
  listResolutionsAwaitingOrder,
  listResolvedDraftOrders,
  type Reading,
} from './citation.store.ts'
import {orderResolutionCitationPath} from './register.ts'

export const maxCitationChoices = 20

/** Formats the citation of a resolution as official documents write it. */
export const formatCitation = ({committeeName, number, year, resolvedOn}: CitableResolution): string =>
  `มติ${prependSpaceIfAbbreviated(committeeName)} ในการประชุมครั้งที่ ${number}/${year} เมื่อวันที่ ${formatDay(resolvedOn, 'th', 'long')}`

export const citeResolutions = async (db: Reader, ids: string[]) =>
  new Map(
    (await listPassedResolutions(db, ids)).map((row) => [
      row.id,
      {words: formatCitation(row), text: row.text, isSecret: row.secrecy !== 'open'},
    ]),
  )

/** Says what a resolution is about. The text of a secret resolution is left out. */
export const describeResolution = ({secrecy, title, text}: CitableResolution): string =>
  secrecy === 'open' ? `${title}: ${text}` : title

export async function listResolutionsForOrder(
  reading: Reading,
  {orderId = '', ...concerning}: ResolutionsForOrderFilter,
): Promise<ResolutionForOrder[]> {
  const rows = await citableResolutions(reading, {orderId, concerning, most: maxCitationChoices})
  return Array.fromAsync(rows, async (row) => ({
    id: row.id,
    words: formatCitation(row),
    about: describeResolution(row),
    text: row.secrecy === 'open' || (await agendaItems.one(reading.db, reading.ability, row.itemId)) ? row.text : null,
    isSecret: row.secrecy !== 'open',
    awaitedKind: row.orderKind && (await isAwaitingOrder(reading.db, row.id)) ? row.orderKind : null,
  }))
}

function buildTask(key: string, row: CitableResolution, href: string): Task {
  const secret = row.secrecy !== 'open'
  const about = {key: 'memberActs.about', values: {title: secret ? row.committeeName : row.title}}
  return {label: {key}, about, href, cameOn: row.resolvedOn, kind: 'request', secret, unlisted: secret}
}

const citeTask = (row: CitableResolution, orderId: string): Task =>
  buildTask('resolutions.order.citeTask', row, withQuery(orderResolutionCitationPath(orderId), {resolutionId: row.id}))

/** Asks HR to draft the order that a resolution needs, to cite it, to continue with a draft, or to check a correction. */
export const loadResolutionOrderTasks: TaskLoader = async ({db, clock}, {ability, actor}) => {
  const drafts = new Map((await listResolvedDraftOrders(db, ability)).map((row) => [row.orderId, row]))
  const resolved = [...drafts].map(([id, row]) =>
    buildTask('resolutions.order.continueTask', row, `${ordersPath}/${id}`),
  )
  resolved.push(...(await loadChangedResolutionTasks(db, ability, (ids) => citeResolutions(db, ids))))
  const awaiting = await listResolutionsAwaitingOrder({db, ability, actor, today: clock.today()})
  if (awaiting.length === 0) return resolved
  const parties = await listAgendaItemParties(
    db,
    awaiting.map(({itemId}) => itemId),
  )
  const begun = await listBegunOrders(
    db,
    awaiting.map(({id}) => id),
  )
  const requested = awaiting.flatMap((row) => {
    const order = begun.find(({resolutionId}) => resolutionId === row.id)
    if (order) return order.state === 'draft' && order.origin === 'own' ? citeTask(row, order.id) : []
    const [officialId = '', other] = parties.flatMap((party) => (party.itemId === row.itemId && party.officialId) || [])
    const query = {kind: row.orderKind ?? '', officialId: other ? '' : officialId, resolutionId: row.id}
    return buildTask('resolutions.order.draftTask', row, withQuery(`${ordersPath}/new`, query))
  })
  return [...resolved, ...requested]
}
