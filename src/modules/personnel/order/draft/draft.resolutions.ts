// The committee resolutions that a new order can cite. The committee module supplies them, if it is enabled.
import type {Caller, Deps, Reader} from '#core'
import type {Message} from '#lib'
import type {AgendaAnnex} from '#services/agenda-offers'
import type {Day} from '#thai'
import type {OrderTable} from '../tables.ts'

/** A passed resolution. `words` is the citation as the order prints it, and `about` says what was resolved. */
export type ResolutionForOrder = {
  id: string
  words: string
  about: string
  /** Null if the resolution is secret and the user may not read its item. */
  text: string | null
  isSecret: boolean
  /** The type of order that the committee's secretary asked for, until an order cites the resolution. */
  awaitedKind: string | null
}

/** Selects the resolution with this `id`, and those that concern this official. `orderId` is the citing order. */
export type ResolutionsForOrderFilter = {id: string | null; officialId: string | null; orderId?: string}

/** Resolutions that stand, by their IDs. `words` is the citation, and `text` is what was resolved. */
export type StandingResolutions = ReadonlyMap<string, {words: string; text: string; isSecret: boolean}>

/**
 * What one meeting did with a draft order. The outcome is `doubtful` if a resolution was carried, but is not a plain
 * approval. `rows` is the table that the meeting saw.
 */
export type OrderHearing = {
  orderId: string
  committeeId: string
  meeting: {committee: string; number: number; year: number}
  outcome: 'approved' | 'doubtful' | 'refused' | 'deferred' | 'noted'
  resolutionId: string | null
  rows: AgendaAnnex['rows']
}

export type Reading = Pick<Caller, 'ability' | 'actor'> & {db: Reader; today: Day}

declare module '#core' {
  interface Module {
    /** Lists the resolutions that the user may cite in a personnel order, latest first. */
    resolutionsForOrder?(reading: Reading, filter: ResolutionsForOrderFilter): Promise<ResolutionForOrder[]>
    /** Returns the current citations of those resolutions that stand, by their IDs. Checks no permission. */
    citeResolutions?(db: Reader, ids: string[]): Promise<StandingResolutions>
    /** Lists the hearings of these orders, and those that passed these resolutions, oldest first. Checks no permission. */
    listOrderHearings?(db: Reader, orderIds: string[], resolutionIds: string[]): Promise<OrderHearing[]>
  }
}

export async function listResolutionsForOrder({modules}: Deps, reading: Reading, filter: ResolutionsForOrderFilter) {
  if (filter.id === null && filter.officialId === null) return []
  return (await modules.find((module) => module.resolutionsForOrder)?.resolutionsForOrder?.(reading, filter)) ?? []
}

/** Returns the current citations by the resolutions' IDs, or undefined if no module has resolutions. */
export const citeResolutions = async ({modules}: Deps, db: Reader, ids: string[]) =>
  modules.find((module) => module.citeResolutions)?.citeResolutions?.(db, ids)

export const listOrderHearings = async ({modules}: Deps, db: Reader, orderIds: string[], resolutionIds: string[]) =>
  modules.find((module) => module.listOrderHearings)?.listOrderHearings?.(db, orderIds, resolutionIds)

/** Says how the resolution that a submitted order cites has changed since the submission. */
export async function listCitationChanges(deps: Deps, db: Reader, order: OrderTable): Promise<Message[]> {
  const {resolutionId, resolutionCited} = order
  const citations = resolutionId && (await citeResolutions(deps, db, [resolutionId]))
  if (!citations) return []
  const citation = citations.get(resolutionId)?.words
  if (!citation) return [{key: 'order.citationWithdrawn'}]
  return citation === resolutionCited ? [] : [{key: 'order.citationChanged', values: {citation}}]
}
