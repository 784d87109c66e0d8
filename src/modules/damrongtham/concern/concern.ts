// Whom a matter concerns. A bar closes the matter to him, with all that are joined to it, their letters and papers.
import {lineOfCommand} from '#modules/integrity'
import {matterPath} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    matterBar: BarTable
  }
}

/** The posts that the forms offer, the highest first. */
export const posts = [...lineOfCommand.toReversed(), 'centre-head'] as const
type Post = (typeof posts)[number]

export const centreRoles = ['centre-head', 'centre-officer'] as const
export const readerRoles = [...centreRoles, 'governor', 'deputy-governor', 'head-of-office'] as const

/** A bar on a post stops whoever holds it or stands in for it. It also names the holder, who may move to another post. */
export type BarTable = {
  id: string
  matterId: string
  post: Post | 'unit-head' | null
  /** The agency whose head is meant. */
  agencyId: string | null
  accountId: string | null
  officialId: string | null
  name: string
  /** `mentioned`: found in the text, and in force until the centre next says whom the matter concerns. */
  why: 'named' | 'kin' | 'mentioned' | 'docket'
  recordedAt: string
  recordedByName: string
}

export type Bar = Pick<BarTable, 'post' | 'agencyId' | 'accountId' | 'officialId' | 'name' | 'why'>
export type Person = Pick<Bar, 'accountId' | 'officialId' | 'name'>

export const concernPath = (matterId: string): string => `${matterPath(matterId)}/concern`

export const barOn = ({accountId, officialId, name}: Person, why: Bar['why']): Bar => ({
  post: null,
  agencyId: null,
  accountId,
  officialId,
  name,
  why,
})

export const isSameBar = (one: Bar, other: Bar): boolean =>
  (['post', 'agencyId', 'accountId', 'officialId'] as const).every((column) => one[column] === other[column])

/** One role of one account, with the unit that it is held at. */
export type Holder = Person & {role: string; scopeId: string | null; lastSignInAt: string | null}

export const stops = (bar: Bar, holder: Holder): boolean =>
  bar.accountId === holder.accountId ||
  (bar.officialId !== null && bar.officialId === holder.officialId) ||
  (bar.post === holder.role && (bar.agencyId === null || bar.agencyId === holder.scopeId))

/** The roles of those whom none of these bars stops, by any of their roles. */
export function unbarred(holders: readonly Holder[], bars: readonly Bar[]): Holder[] {
  const out = holders.filter((holder) => bars.some((bar) => stops(bar, holder))).map(({accountId}) => accountId)
  return holders.filter(({accountId}) => !out.includes(accountId))
}

export const isOfCentre = ({role}: Holder): boolean => centreRoles.some((each) => each === role)

/** Whether these bars leave nobody of the centre who could work on the matter. */
export const leavesNobody = (holders: readonly Holder[], bars: readonly Bar[]): boolean =>
  holders.some(isOfCentre) && !unbarred(holders, bars).some(isOfCentre)
