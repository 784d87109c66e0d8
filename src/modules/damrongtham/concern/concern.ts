// A bar denies access to a matter to someone whom the matter concerns. A barred person cannot see the matter, the
// matters merged with it, or their letters and approval requests.
import {chainOfCommandRoles} from '#modules/integrity'
import {matterPath} from '../matter/matter.ts'

declare module '#core' {
  interface Database {
    matterBar: MatterAccessBarTable
  }
}

/** The positions whose holders a user can exclude from seeing a matter, most senior first. */
export const positionsExcludableFromMatter = [...chainOfCommandRoles.toReversed(), 'centre-head'] as const
type Post = (typeof positionsExcludableFromMatter)[number]

export const centreRoles = ['centre-head', 'centre-officer'] as const
export const matterReaderRoles = [...centreRoles, 'governor', 'deputy-governor', 'head-of-office'] as const

/**
 * The exclusion of a person or position from a matter. A bar on a position applies to anyone who holds it or acts in
 * it. It also names the current holder, who stays barred after moving to another position.
 */
export type MatterAccessBarTable = {
  id: string
  matterId: string
  post: Post | 'unit-head' | null
  /** If `post` is 'unit-head', the ID of the agency whose head is denied access to the petition. */
  agencyId: string | null
  accountId: string | null
  officialId: string | null
  name: string
  /**
   * Why the person is denied access to the matter. `mentioned` means that they were detected automatically in the
   * matter's text. Such a bar lasts until staff next record whom the matter concerns.
   */
  why: 'named' | 'kin' | 'mentioned' | 'docket'
  recordedAt: string
  recordedByName: string
}

export type MatterAccessBar = Pick<
  MatterAccessBarTable,
  'post' | 'agencyId' | 'accountId' | 'officialId' | 'name' | 'why'
>
export type BarredPerson = Pick<MatterAccessBar, 'accountId' | 'officialId' | 'name'>

export const matterAccessBarsPath = (matterId: string): string => `${matterPath(matterId)}/concern`

export const buildPersonAccessBar = (
  {accountId, officialId, name}: BarredPerson,
  why: MatterAccessBar['why'],
): MatterAccessBar => ({
  post: null,
  agencyId: null,
  accountId,
  officialId,
  name,
  why,
})

export const isSameAccessBar = (one: MatterAccessBar, other: MatterAccessBar): boolean =>
  (['post', 'agencyId', 'accountId', 'officialId'] as const).every((column) => one[column] === other[column])

/** A user account with one of its roles. `scopeId` is the organisational unit for which the role was granted. */
export type MatterRoleHolder = BarredPerson & {role: string; scopeId: string | null; lastSignInAt: string | null}

export const isRoleHolderBarredBy = (bar: MatterAccessBar, holder: MatterRoleHolder): boolean =>
  bar.accountId === holder.accountId ||
  (bar.officialId !== null && bar.officialId === holder.officialId) ||
  (bar.post === holder.role && (bar.agencyId === null || bar.agencyId === holder.scopeId))

/**
 * Returns the role holders who are not barred. An account that is barred through any one of its roles is removed
 * entirely.
 */
export function filterUnbarredHolders(
  holders: readonly MatterRoleHolder[],
  bars: readonly MatterAccessBar[],
): MatterRoleHolder[] {
  const out = holders
    .filter((holder) => bars.some((bar) => isRoleHolderBarredBy(bar, holder)))
    .map(({accountId}) => accountId)
  return holders.filter(({accountId}) => !out.includes(accountId))
}

export const isCentreStaff = ({role}: MatterRoleHolder): boolean => centreRoles.some((each) => each === role)

/**
 * Whether these access bars exclude every member of the centre's staff, so that none of them could work on the matter.
 */
export const areAllCentreStaffBarred = (
  holders: readonly MatterRoleHolder[],
  bars: readonly MatterAccessBar[],
): boolean => holders.some(isCentreStaff) && !filterUnbarredHolders(holders, bars).some(isCentreStaff)
