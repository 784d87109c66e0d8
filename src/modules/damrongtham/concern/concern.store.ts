import {sql} from 'kysely'
import {type Actor, cachedQuery, type Reader, type Role, withEvents} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {matterAgendaProposalSubjects} from '../field/committee-withdrawal.ts'
import {referralSubject} from '../link/link.ts'
import {noteKindCondition} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {
  centreRoles,
  type MatterAccessBarTable,
  type MatterRoleHolder,
  positionsExcludableFromMatter,
} from './concern.ts'

export const matterAccessBarWriter = withEvents('matterBar', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: ['recordedAt', 'recordedByName'],
  as: {name: 'barredName'},
  unlogged: ['post', 'agencyId', 'accountId', 'officialId', 'why'],
})

/**
 * Builds a query that pairs each access bar (a person or position excluded from a matter) with every matter that it
 * applies to. A bar applies to the matter for which it was created and to all matters merged with that one.
 */
const selectBarsWithMatters = (db: Reader) =>
  db
    .selectFrom('matterBar as bar')
    .innerJoin('matter as own', 'own.id', 'bar.matterId')
    .innerJoin('matter', (join) => {
      const lead = sql<string>`coalesce(own.joined_to_id, own.id)`
      return join.on((on) => on.or([on('matter.id', '=', lead), on('matter.joinedToId', '=', lead)]))
    })

/**
 * Lists the access restrictions (bars) that exclude people from a petition, including those on the petitions merged
 * with it.
 */
export function listMatterAccessExclusions(db: Reader, matterId: string): Promise<MatterAccessBarTable[]> {
  const lead = db
    .selectFrom('matter')
    .select(sql<string>`coalesce(joined_to_id, id)`.as('id'))
    .where('id', '=', matterId)
  const group = db
    .selectFrom('matter')
    .select('id')
    .where((where) => where.or([where('id', '=', lead), where('joinedToId', '=', lead)]))
  return db.selectFrom('matterBar').selectAll().where('matterId', 'in', group).orderBy('id').execute()
}

const notOpen = ['closed', 'handed-over', 'joined'] as const

export const listAccessBarsOfOpenMatters = (db: Reader) =>
  selectBarsWithMatters(db)
    .selectAll('bar')
    .select('matter.id as closes')
    .where('matter.state', 'not in', notOpen)
    .execute()

export const findAnyOpenMatter = (db: Reader) =>
  db.selectFrom('matter').select('id').where('state', 'not in', notOpen).limit(1).executeTakeFirst()

/**
 * Lists the people named as concerned in a matter, so that a committee can recuse them. People barred because of a
 * disciplinary case are not disclosed.
 */
export const listMatterParties = async (db: Reader, matterId: string) =>
  (await listMatterAccessExclusions(db, matterId))
    .filter(({why, accountId, officialId}) => why === 'named' && (accountId ?? officialId) !== null)
    .map(({officialId, name}) => ({officialId, name}))

/**
 * Finds the petitions (matters) to which someone is denied access. It searches the petitions in `ids`, and those that
 * the agenda items in `itemIds` are about.
 */
export function listMattersWithAccessBars(db: Reader, ids: string[], itemIds: string[]) {
  const sources = db
    .selectFrom('agendaItem')
    .select('sourceId')
    .where('id', 'in', ['', ...itemIds])
  return selectBarsWithMatters(db)
    .select(['matter.id', 'matter.joinedToId'])
    .distinct()
    .where((where) => where.or([where('matter.id', 'in', ['', ...ids]), where('matter.id', 'in', sources)]))
    .execute()
}

export const listMatterRoleHolders = (db: Reader, day: Day): Promise<MatterRoleHolder[]> =>
  db
    .selectFrom(
      selectRoleHolders(db, [...positionsExcludableFromMatter, ...centreRoles, 'unit-head'], day)
        .select(['roleGrant.role', 'roleGrant.scopeId'])
        .as('holder'),
    )
    .innerJoin('account', 'account.id', 'holder.accountId')
    .select(['holder.accountId', 'holder.role', 'holder.scopeId', 'account.officialId', 'account.name'])
    .select('account.lastSignInAt')
    .where('account.closedAt', 'is', null)
    .orderBy('account.id')
    .execute()

/**
 * The user whose access bars are looked up. `headed` lists the agencies that the user heads, `ownPosts` the user's own
 * positions, and `offices` the positions that the user fills on someone else's behalf.
 */
type BarLookup = {
  accountId: string | null
  officialId: string
  headed: string[]
  ownPosts: (typeof positionsExcludableFromMatter)[number][]
  offices: Role[]
  day: Day
}

/** Selects the matters from which the user is barred. */
function selectBarredMatters(db: Reader, {accountId, officialId, headed, ownPosts, offices, day}: BarLookup) {
  return selectBarsWithMatters(db)
    .select('matter.id')
    .where((where) =>
      where.or([
        where('bar.accountId', '=', accountId),
        where('bar.officialId', '=', officialId),
        where('bar.agencyId', 'in', ['', ...headed]),
        ...ownPosts.map((post) => where('bar.post', '=', post)),
        ...(offices.length > 0 ? [where('bar.accountId', 'in', selectRoleHolders(db, offices, day))] : []),
      ]),
    )
}

/** Selects the matters from which a head of the centre is barred. */
function selectMattersBarredToHead(db: Reader, day: Day) {
  const heads = db
    .selectFrom('account')
    .where('account.id', 'in', selectRoleHolders(db, ['centre-head'], day))
    .where('account.closedAt', 'is', null)
  return selectBarsWithMatters(db)
    .select('matter.id')
    .where((where) =>
      where.or([
        where('bar.post', '=', 'centre-head'),
        where('bar.accountId', 'in', heads.select('account.id')),
        where('bar.officialId', 'in', heads.select('account.officialId')),
      ]),
    )
}

export type BarredRecordCategory = 'matters' | 'papers' | 'items' | 'offers' | 'headless'

const listKindColumn = (name: BarredRecordCategory) => sql.lit(name).as('tie')

function selectBarredRecords(db: Reader, lookup: BarLookup) {
  const letters = db
    .selectFrom('link')
    .innerJoin('decision', (on) => on.on('decision.subject', '=', referralSubject).onRef('subjectId', '=', 'link.id'))
  const items = db.selectFrom('agendaItem').where('sourceSubject', 'in', matterAgendaProposalSubjects)
  const offers = db.selectFrom('agendaOffer').where('subject', 'in', matterAgendaProposalSubjects)
  const closed = selectBarredMatters(db, lookup)
  return closed
    .select(listKindColumn('matters'))
    .union(letters.where('link.matterId', 'in', closed).select(['decision.id', listKindColumn('papers')]))
    .union(items.where('sourceId', 'in', closed).select(['id', listKindColumn('items')]))
    .union(offers.where('subjectId', 'in', closed).select(['id', listKindColumn('offers')]))
}

const anyBarredMatterQuery = cachedQuery((db: Reader, lookup: BarLookup) => selectBarredMatters(db, lookup).limit(1))

const barredRecordsQuery = cachedQuery(selectBarredRecords)

const officerBarredRecordsQuery = cachedQuery((db: Reader, lookup: BarLookup) =>
  selectBarredRecords(db, lookup).union(selectMattersBarredToHead(db, lookup.day).select(listKindColumn('headless'))),
)

/**
 * Lists the Damrongtham records that a user is barred from seeing. This runs whenever permissions are built, so it
 * starts with a cheap check for any bar at all; most users have none. If the user can read matters only on another
 * official's behalf, pass those delegations as `standsInFor`.
 */
export async function listRecordsBarredToUser(
  db: Reader,
  {accountId, officialId, grants}: Actor,
  standsInFor: Actor['mandates'],
  day: Day,
) {
  const offices = standsInFor.map(({office}) => office)
  const roles = [...grants.map(({role}) => role), ...offices]
  const headed = grants.flatMap(({role, scopeId}) => (role === 'unit-head' && scopeId) || [])
  const ownPosts = positionsExcludableFromMatter.filter((post) => roles.includes(post))
  const lookup = {accountId, officialId: officialId ?? '', headed, ownPosts, offices, day}
  if (grants.some(({role}) => role === 'centre-officer')) return officerBarredRecordsQuery(db, lookup)
  return (await anyBarredMatterQuery(db, lookup)).length > 0 ? barredRecordsQuery(db, lookup) : []
}

/** Lists the next batch of matters, in ID order, for which no one has stated whom they concern. */
export const listMattersAwaitingInvolvementCheck = (db: Reader, after: string) =>
  db
    .selectFrom('matter')
    .select(['id', 'title', 'what'])
    .where('id', '>', after)
    .where('concernAskedOn', 'is', null)
    .where('state', '<>', 'handed-over')
    .where('destroyedOn', 'is', null)
    .orderBy('id')
    .limit(250)
    .execute()

export const listPetitionerAddedNotes = (db: Reader, matterIds: string[]) =>
  db
    .selectFrom('matterNote')
    .select(['matterId', 'words'])
    .where('matterId', 'in', matterIds)
    .where(noteKindCondition('added'))
    .execute()
