import {sql} from 'kysely'
import {type Actor, cachedQuery, type Reader, type Role, withEvents} from '#core'
import {holders} from '#services/accounts'
import type {Day} from '#thai'
import {offeredAs} from '../field/taking-back.ts'
import {linkSubject} from '../link/link.ts'
import {matterSubject} from '../matter/matter.ts'
import {type BarTable, centreRoles, type Holder, posts} from './concern.ts'

export const bars = withEvents('matterBar', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: ['recordedAt', 'recordedByName'],
  as: {name: 'barredName'},
  unlogged: ['post', 'agencyId', 'accountId', 'officialId', 'why'],
})

/** Each bar with each matter that it closes: its own, the one that this is joined to, and all joined to either. */
const barred = (db: Reader) =>
  db
    .selectFrom('matterBar as bar')
    .innerJoin('matter as own', 'own.id', 'bar.matterId')
    .innerJoin('matter', (join) => {
      const lead = sql<string>`coalesce(own.joined_to_id, own.id)`
      return join.on((on) => on.or([on('matter.id', '=', lead), on('matter.joinedToId', '=', lead)]))
    })

/** The bars that close a matter. */
export function barsOf(db: Reader, matterId: string): Promise<BarTable[]> {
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

export const barsOfOpenMatters = (db: Reader) =>
  barred(db).selectAll('bar').select('matter.id as closes').where('matter.state', 'not in', notOpen).execute()

export const anyOpenMatter = (db: Reader) =>
  db.selectFrom('matter').select('id').where('state', 'not in', notOpen).limit(1).executeTakeFirst()

/** For a committee, which has them leave the room. It does not learn whom a docket accuses. */
export const concernedBy = async (db: Reader, matterId: string) =>
  (await barsOf(db, matterId))
    .filter(({why, accountId, officialId}) => why === 'named' && (accountId ?? officialId) !== null)
    .map(({officialId, name}) => ({officialId, name}))

/** Those of these matters, or of the matters of these agenda items, that are closed to somebody. */
export function barredAmong(db: Reader, ids: string[], itemIds: string[]) {
  const sources = db
    .selectFrom('agendaItem')
    .select('sourceId')
    .where('id', 'in', ['', ...itemIds])
  return barred(db)
    .select(['matter.id', 'matter.joinedToId'])
    .distinct()
    .where((where) => where.or([where('matter.id', 'in', ['', ...ids]), where('matter.id', 'in', sources)]))
    .execute()
}

export const holdersOn = (db: Reader, day: Day): Promise<Holder[]> =>
  db
    .selectFrom(
      holders(db, [...posts, ...centreRoles, 'unit-head'], day)
        .select(['roleGrant.role', 'roleGrant.scopeId'])
        .as('holder'),
    )
    .innerJoin('account', 'account.id', 'holder.accountId')
    .select(['holder.accountId', 'holder.role', 'holder.scopeId', 'account.officialId', 'account.name'])
    .select('account.lastSignInAt')
    .where('account.closedAt', 'is', null)
    .orderBy('account.id')
    .execute()

/** `headed`: his agencies. `ownPosts`: his posts. `offices`: those that he stands in for. */
type Whose = {
  accountId: string | null
  officialId: string
  headed: string[]
  ownPosts: (typeof posts)[number][]
  offices: Role[]
  day: Day
}

/** The matters that are closed to him. */
function closedTo(db: Reader, {accountId, officialId, headed, ownPosts, offices, day}: Whose) {
  return barred(db)
    .select('matter.id')
    .where((where) =>
      where.or([
        where('bar.accountId', '=', accountId),
        where('bar.officialId', '=', officialId),
        where('bar.agencyId', 'in', ['', ...headed]),
        ...ownPosts.map((post) => where('bar.post', '=', post)),
        ...(offices.length > 0 ? [where('bar.accountId', 'in', holders(db, offices, day))] : []),
      ]),
    )
}

/** The matters that are closed to a head of the centre. */
function withoutHead(db: Reader, day: Day) {
  const heads = db
    .selectFrom('account')
    .where('account.id', 'in', holders(db, ['centre-head'], day))
    .where('account.closedAt', 'is', null)
  return barred(db)
    .select('matter.id')
    .where((where) =>
      where.or([
        where('bar.post', '=', 'centre-head'),
        where('bar.accountId', 'in', heads.select('account.id')),
        where('bar.officialId', 'in', heads.select('account.officialId')),
      ]),
    )
}

export type BarTie = 'matters' | 'papers' | 'items' | 'offers' | 'headless'

const tie = (name: BarTie) => sql.lit(name).as('tie')

function barTies(db: Reader, whose: Whose) {
  const letters = db
    .selectFrom('link')
    .innerJoin('decision', (on) => on.on('decision.subject', '=', linkSubject).onRef('subjectId', '=', 'link.id'))
  const items = db.selectFrom('agendaItem').where('sourceSubject', 'in', offeredAs)
  const offers = db.selectFrom('agendaOffer').where('subject', 'in', offeredAs)
  const closed = closedTo(db, whose)
  return closed
    .select(tie('matters'))
    .union(letters.where('link.matterId', 'in', closed).select(['decision.id', tie('papers')]))
    .union(items.where('sourceId', 'in', closed).select(['id', tie('items')]))
    .union(offers.where('subjectId', 'in', closed).select(['id', tie('offers')]))
}

const anyClosed = cachedQuery((db: Reader, whose: Whose) => closedTo(db, whose).limit(1))

const ofAnybody = cachedQuery(barTies)

const ofOfficer = cachedQuery((db: Reader, whose: Whose) =>
  barTies(db, whose).union(withoutHead(db, whose.day).select(tie('headless'))),
)

/** Every ability asks this, and most people have no bar. `standsInFor`: posts that give him nothing but by a mandate. */
export async function tiesOf(
  db: Reader,
  {accountId, officialId, grants}: Actor,
  standsInFor: Actor['mandates'],
  day: Day,
) {
  const offices = standsInFor.map(({office}) => office)
  const roles = [...grants.map(({role}) => role), ...offices]
  const headed = grants.flatMap(({role, scopeId}) => (role === 'unit-head' && scopeId) || [])
  const ownPosts = posts.filter((post) => roles.includes(post))
  const whose = {accountId, officialId: officialId ?? '', headed, ownPosts, offices, day}
  if (grants.some(({role}) => role === 'centre-officer')) return ofOfficer(db, whose)
  return (await anyClosed(db, whose)).length > 0 ? ofAnybody(db, whose) : []
}

/** Matters with a text of which nobody has said whom they concern, in order of id. */
export const unaskedAfter = (db: Reader, after: string) =>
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

export const additionsTo = (db: Reader, matterIds: string[]) =>
  db
    .selectFrom('matterNote')
    .select(['matterId', 'words'])
    .where('matterId', 'in', matterIds)
    .where('kind', '=', 'added')
    .execute()
