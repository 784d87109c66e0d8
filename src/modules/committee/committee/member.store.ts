// Resolves who sits on committees on a date: members appointed by name, and the position holders of ex officio seats.

import {sql} from 'kysely'
import {cached, cachedQuery, inBatches, type Reader} from '#core'
import {
  findDepartureDate,
  listOfficeHoldersFromRegister,
  loadPositionHoldersOnDate,
  loadServiceTimelines,
  type PositionWithHolderOnDate,
} from '#modules/personnel'
import {listGrantsHeldOn, wasAccountOpenOn} from '#services/accounts'
import {listMandatesInPeriod} from '#services/mandates'
import {type Day, fullName} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import {
  compareSeats,
  countsAsMember,
  findExOfficioOffice,
  isSeatOccupiedOn,
  seatRolesEndingOnLeavingOffice,
} from './member.ts'
import {endSucceededSeats} from './seat-status.ts'

/**
 * A committee seat with the person who holds it on a date. `name` is null for an ex officio seat whose position has
 * neither a holder nor an acting holder. `counted` is true for a voting member, and false for a secretary. `accountId`
 * is null if the person has no account. `standIn` is the person who deputises while the position's holder is absent.
 */
export type SeatWithHolder = {
  id: string
  committeeId: string
  capacity: string
  counted: boolean
  name: string | null
  post: string | null
  officialId: string | null
  accountId: string | null
  acting: boolean
  standIn: Person | null
}

type Person = {name: string; officialId: string | null; accountId: string | null}

/**
 * A seat with its province. If `hasDeparted`, `endedOn` is not the stored value but the date on which the holder left
 * the service or office, according to the personnel register. If `isSucceeded`, it is the successor's first day.
 */
export type SeatRow = CommitteeMemberTable & {provinceId: string; hasDeparted?: true; isSucceeded?: true}

const seatRows = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db
    .selectFrom('committeeMember')
    .innerJoin('committee', 'committee.id', 'committeeMember.committeeId')
    .innerJoin('unit', 'unit.id', 'committee.unitId')
    .selectAll('committeeMember')
    .select('unit.provinceId')
    .where('committeeMember.committeeId', 'in', ids),
)

/**
 * Whether a seat was withdrawn as a mistake (it ends on its first day) and its access has been revoked. Such seats are
 * not listed.
 */
const isWithdrawn = ({fromDay, endedOn, grantId}: SeatRow) => endedOn === fromDay && grantId === null

function endSeatAtDeparture(seat: SeatRow, day: Day | null): SeatRow {
  if (!day || !seatRolesEndingOnLeavingOffice.includes(seat.capacity) || (seat.endedOn !== null && seat.endedOn <= day))
    return seat
  return {...seat, endedOn: day > seat.fromDay ? day : seat.fromDay, hasDeparted: true}
}

/**
 * All seats of these committees, past ones included. Rules, pages, invitations and the quorum all read this list. The
 * forecast passes `ordered`, so that a departure by an order that is not yet applied ends a seat too.
 */
export const listCommitteeSeats = cached(
  async (db, committeeIds: readonly string[], certainty: 'recorded' | 'ordered' = 'recorded'): Promise<SeatRow[]> => {
    const found: SeatRow[] = []
    await inBatches([...new Set(committeeIds)], async (ids) => found.push(...(await seatRows(db, {ids}))))
    const timelineOf = await loadServiceTimelines(
      db,
      found.map(({officialId}) => officialId),
      certainty,
    )
    const seats = found
      .filter((seat) => !isWithdrawn(seat))
      .map((seat) => endSeatAtDeparture(seat, findDepartureDate(timelineOf(seat.officialId), {since: seat.fromDay})))
      .sort(compareSeats)
    return [...Map.groupBy(seats, ({committeeId}) => committeeId).values()]
      .flatMap(endSucceededSeats)
      .sort(compareSeats)
  },
)

/**
 * All seats of these committees with their holders on a day, in the order of seats. The number of queries does not grow
 * with the number of committees.
 */
export const listCommitteeMembersOn = cached(
  async (db, committeeIds: readonly string[], day: Day): Promise<SeatWithHolder[]> => {
    const seats = (await listCommitteeSeats(db, committeeIds)).filter((seat) => isSeatOccupiedOn(seat, day))
    return resolveSeatHolders(db, seats, day)
  },
)

/** Resolves the holders of already loaded seats on a date. */
export async function resolveSeatHolders(db: Reader, seats: readonly SeatRow[], day: Day): Promise<SeatWithHolder[]> {
  const posts = await loadPositionHoldersOnDate(
    db,
    [...new Set(seats.flatMap(({positionId}) => positionId ?? []))],
    day,
  )
  const provinceIds = [...new Set(seats.flatMap(({office, provinceId}) => (office === 'governor' ? provinceId : [])))]
  const governors = await loadGovernorAccounts(db, provinceIds, day)
  const acting = await loadActingHeadAccounts(
    db,
    [...provinceIds, ...[...posts.values()].map(({unitId}) => unitId)],
    day,
  )
  const offices = await loadOfficeHolders(
    db,
    seats.filter(({office, provinceId}) => office !== 'governor' || !governors.has(provinceId)),
    day,
  )
  const people = await loadPeople(
    db,
    [
      ...[...offices.values()].flatMap(({holder, actor}) => [holder ?? [], actor ?? []].flat()),
      ...seats.flatMap(({officialId}) => officialId ?? []),
      ...[...posts.values()].flatMap((post) => post.officialId ?? []),
    ],
    [...governors.values(), ...acting.values()],
    day,
  )
  const counted = new Set<string>()
  return seats.map((seat) => {
    const {id, committeeId, capacity} = seat
    const holder = resolveHolder(seat, {posts, governors, offices, acting, people})
    // A person with two seats, such as a personal and an ex officio seat, counts as one member with one vote.
    const person = `${committeeId} ${holder.officialId ?? holder.accountId ?? id}`
    const isMember = countsAsMember(capacity) && holder.name !== null && !counted.has(person)
    if (isMember) counted.add(person)
    return {id, committeeId, capacity, counted: isMember, ...holder}
  })
}

type HolderLookups = {
  posts: Map<string, PositionWithHolderOnDate>
  governors: Map<string, string>
  offices: Map<string, InOffice>
  acting: Map<string, string>
  people: {officials: Map<string, Person & {post: string | null}>; accounts: Map<string, Person>}
}

type Holder = Omit<SeatWithHolder, 'id' | 'committeeId' | 'capacity' | 'counted'>

function resolveHolder(seat: SeatRow, {posts, governors, offices, acting, people}: HolderLookups): Holder {
  const {officialId, accountId, positionId, office, provinceId} = seat
  if (positionId === null && !findExOfficioOffice(office)) {
    const official = people.officials.get(officialId ?? '')
    const name = official?.name ?? seat.name
    const post = seat.post ?? official?.post ?? null
    // An official's seat goes with the account that is linked to the official now, not with the one last stored.
    const current = officialId === null ? accountId : (official?.accountId ?? null)
    return {name, post, officialId, accountId: current, acting: false, standIn: null}
  }
  const post = posts.get(positionId ?? '')
  const registered = offices.get(`${office} ${provinceId}`)
  const governed = office === 'governor' ? provinceId : ''
  const holder =
    people.accounts.get(governors.get(governed) ?? '') ??
    people.officials.get(post?.officialId ?? registered?.holder ?? '')
  const unitId = post?.heads ? post.unitId : governed
  const actor = people.accounts.get(acting.get(unitId) ?? '') ?? people.officials.get(registered?.actor ?? '') ?? null
  const sits = holder ?? actor
  return {
    name: sits?.name ?? null,
    post: post?.title ?? seat.name,
    officialId: sits?.officialId ?? null,
    accountId: sits?.accountId ?? null,
    acting: !holder && actor !== null,
    standIn: holder && actor ? {name: actor.name, officialId: actor.officialId, accountId: actor.accountId} : null,
  }
}

/** The IDs of the official who holds an office, such as governor, and of the official who is its acting holder. */
type InOffice = {holder: string | undefined; actor: string | undefined}

/**
 * Loads the holder and acting holder of each office, such as governor, that has an ex officio seat. The result is keyed
 * by office and province. The people are read from the personnel register, so they need not have user accounts.
 */
async function loadOfficeHolders(db: Reader, seats: readonly SeatRow[], day: Day): Promise<Map<string, InOffice>> {
  const found = new Map<string, InOffice>()
  for (const seat of seats) {
    const office = findExOfficioOffice(seat.office)?.office
    const key = `${office} ${seat.provinceId}`
    if (!office || found.has(key)) continue
    const all = await listOfficeHoldersFromRegister(db, {office, unitId: seat.provinceId, from: day, to: day})
    found.set(key, {
      holder: all.find(({mandate}) => mandate === null)?.officialId,
      actor: all.find(({mandate}) => mandate !== null && mandate.kind !== 'delegated')?.officialId,
    })
  }
  return found
}

/** Loads the governor's account ID for each province. If two accounts have the role, the later assignment wins. */
async function loadGovernorAccounts(
  db: Reader,
  provinceIds: readonly string[],
  day: Day,
): Promise<Map<string, string>> {
  if (provinceIds.length === 0) return new Map()
  const rows = (await listGrantsHeldOn(db, 'governor', day)).sort((a, b) => a.fromDay.localeCompare(b.fromDay))
  return new Map(rows.flatMap(({scopeId, accountId}) => (scopeId ? [[scopeId, accountId] as const] : [])))
}

/** Loads the account of each unit's acting head, keyed by unit. */
async function loadActingHeadAccounts(db: Reader, unitIds: readonly string[], day: Day): Promise<Map<string, string>> {
  if (unitIds.length === 0) return new Map()
  const rows = (await listMandatesInPeriod(db, [...new Set(unitIds)], day, day)).filter(
    ({kind, office, awaitsSecond, confirmedAt}) =>
      kind !== 'delegated' && office !== 'deputy-governor' && (awaitsSecond === 0 || confirmedAt !== null),
  )
  return new Map(rows.map(({unitId, accountId}) => [unitId, accountId]))
}

const accountsQuery = cachedQuery(
  (db: Reader, {accountIds, officialIds}: {accountIds: readonly string[]; officialIds: readonly string[]}) =>
    db
      .selectFrom('account')
      .select(['id', 'name', 'officialId', 'closedAt', 'closedOn'])
      .where((where) =>
        where.or([where('id', 'in', ['', ...accountIds]), where('officialId', 'in', ['', ...officialIds])]),
      ),
)

const officialNames = cachedQuery((db: Reader, {ids, day}: {ids: readonly string[]; day: Day}) =>
  db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname'])
    .select(
      sql<string | null>`coalesce((select past.position_title from official_posting as past
        where past.official_id = official.id and past.superseded_at is null and coalesce(past.valid_from, '') <= ${day}
        order by past.valid_from desc limit 1), official.position_title)`.as('positionTitle'),
    )
    .where('id', 'in', ids),
)

async function loadPeople(db: Reader, officialIds: readonly string[], accountIds: readonly string[], day: Day) {
  const accounts = new Map<string, Person>()
  const byOfficial = new Map<string, string>()
  const officials = new Map<string, Person & {post: string | null}>()
  if (officialIds.length + accountIds.length === 0) return {accounts, officials}
  const accountRows = await accountsQuery(db, {accountIds, officialIds})
  for (const {id, name, officialId, closedAt} of accountRows.filter((row) => wasAccountOpenOn(row, day))) {
    accounts.set(id, {name, officialId, accountId: closedAt === null ? id : null})
    if (officialId !== null && closedAt === null) byOfficial.set(officialId, id)
  }
  await inBatches([...new Set(officialIds)], async (batch) => {
    const rows = await officialNames(db, {ids: batch, day})
    for (const row of rows)
      officials.set(row.id, {
        name: fullName(row),
        officialId: row.id,
        accountId: byOfficial.get(row.id) ?? null,
        post: row.positionTitle,
      })
  })
  return {accounts, officials}
}
