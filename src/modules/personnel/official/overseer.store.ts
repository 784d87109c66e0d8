// Finds the province's oversight officers by their user role, their mandate, or their position in the personnel
// register. A position is enough even without a role, because it entitles its holder to sign on paper.
import type {Reader, Role} from '#core'
import {rolesRequiringOrderToRemove, selectUnexpiredMandates, toRoleMessages} from '#services/accounts'
import {scorePositionForSigningRole} from '../office-holders.store.ts'
import type {PostingColumns} from '../tables.ts'
import type {OfficialRow} from './official-row.ts'
import {offDutyStatuses} from './official-status.ts'

const topOffices = ['governor', 'deputy-governor', 'head-of-office'] as const

type Post = Pick<PostingColumns, 'unitId' | 'positionTitle' | 'positionType' | 'positionLevel'> & {
  positionId?: string | null
}
type OfficialState = Post & {status: string} & Pick<OfficialRow, 'enteredOn' | 'retiresOn'>

/**
 * Returns the date on which retirement ends an official's roles, or a far future date if the official entered service
 * after retirement age.
 */
const retirementCutoff = ({enteredOn, retiresOn}: OfficialState) =>
  retiresOn && enteredOn < retiresOn ? retiresOn : '9999-12-31'

export type Overseers = Awaited<ReturnType<typeof loadOverseers>>

/**
 * Loads the province's oversight officers and returns lookup functions. Runs four queries, however many officials are
 * looked up.
 */
export async function loadOverseers(db: Reader, day: string) {
  const units = await db
    .selectFrom('unit')
    .select(['id', 'kind', 'name'])
    .where('kind', 'in', ['province', 'provincial-office'])
    .execute()
  const postings = db
    .selectFrom('officialPosting')
    .select(['positionId', 'unitId', 'positionTitle', 'positionType', 'positionLevel'])
    .where('unitId', 'in', ['', ...units.map(({id}) => id)])
    .distinct()
  // The units' postings grow with every year, but their positions do not. So only the postings to oversight positions
  // are read.
  const posts = await db
    .selectFrom(postings.as('post'))
    .leftJoin('position', 'position.id', 'post.positionId')
    .selectAll('post')
    .select('position.title')
    .execute()
  const grants = await db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['officialId', 'role'])
    .where('role', 'in', rolesRequiringOrderToRemove)
    .where('revokedAt', 'is', null)
    .where('closedAt', 'is', null)
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', day))
    .union(
      selectUnexpiredMandates(db, day)
        .innerJoin('account', 'account.id', 'mandate.accountId')
        .select(['officialId', 'office as role'])
        .where('office', 'in', topOffices),
    )
    .execute()
  const registered = new Map(posts.map(({positionId, title}) => [positionId, title]))
  const rolesOf = (id: string) => grants.filter(({officialId}) => officialId === id).map(({role}) => role)
  function officesOf(post: Post): Role[] {
    const unit = units.find(({id}) => id === post.unitId)
    const titles = [post.positionTitle ?? '', registered.get(post.positionId ?? null) ?? '']
    return topOffices.filter(
      (office) => unit && titles.some((title) => scorePositionForSigningRole(office, unit, {...post, title}) > 0),
    )
  }
  const serves = ({status}: OfficialState) => !offDutyStatuses.includes(status)
  const activeOffices = (row: OfficialState) => (serves(row) ? officesOf(row) : [])
  const topPosts = posts.filter((post) => officesOf(post).length > 0)
  const topPostings = await postings
    .select('officialId')
    .where(({or, eb}) =>
      or([
        eb('positionTitle', 'in', ['', ...topPosts.flatMap(({positionTitle}) => positionTitle ?? [])]),
        eb('positionId', 'in', ['', ...topPosts.flatMap(({positionId}) => positionId ?? [])]),
      ]),
    )
    .execute()
  const postingsByOfficial = Map.groupBy(topPostings, ({officialId}) => officialId)
  return {
    /** Lists the postings to a position in the province or its office, each with the position's registered title. */
    async listPostingsTo(positionId: string) {
      if (!registered.has(positionId)) return []
      const rows = await postings.select('officialId').where('positionId', '=', positionId).execute()
      return rows.map((row) => ({...row, title: registered.get(positionId)}))
    },
    officesOf,
    now: (row: OfficialRow) => toRoleMessages(serves(row) ? [...rolesOf(row.id), ...officesOf(row)] : []),
    /**
     * Lists an official's oversight roles, plus every oversight position, such as governor, that was ever recorded for
     * them. Past, future and withdrawn postings all count. A paper document can have any date, so any of them could let
     * the official be named as its signer.
     */
    ever: (id: string) => [...rolesOf(id), ...(postingsByOfficial.get(id) ?? []).flatMap(officesOf)],
    /**
     * Returns an oversight role or position that the official would gain or lose if their file changed from `row` to
     * `next`, or undefined if there is none.
     */
    atStake(row: OfficialState & {id: string}, next: OfficialState): Role | undefined {
      const lost =
        !serves(next) || next.unitId !== row.unitId || retirementCutoff(next) < retirementCutoff(row)
          ? rolesOf(row.id)
          : []
      return [...lost, ...new Set(activeOffices(row)).symmetricDifference(new Set(activeOffices(next)))][0]
    },
  }
}

/**
 * Whether an import is the first to fill the personnel register. That is so if the register holds only the `count`
 * officials who were added at the time `now`.
 */
export async function isInitialRegisterImport(db: Reader, count: number, now: string): Promise<boolean> {
  const {total, first} = await db
    .selectFrom('officialStatus')
    .select(({fn}) => [fn.count<number>('officialId').distinct().as('total'), fn.min('recordedAt').as('first')])
    .executeTakeFirstOrThrow()
  return Number(total) <= count && first === now
}
