import {type Actor, cachedQuery, hasRole, type Reader} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {listItemIdsConcerning} from './agenda/concerned-items.store.ts'
import type {RecusablePerson} from './agenda/recusal.ts'
import {listSeatsOnDate} from './meeting/seat.store.ts'

type OwnSeat = {id: string; committeeId: string; capacity: string; name: string}

const seatsOfGrants = cachedQuery((db: Reader, {grantIds}: {grantIds: readonly string[]}) =>
  db.selectFrom('committeeMember').select(['id', 'committeeId', 'capacity', 'name']).where('grantId', 'in', grantIds),
)

export const listActorCommitteeSeats = (db: Reader, {grants}: Actor): Promise<OwnSeat[]> =>
  seatsOfGrants(db, {grantIds: ['', ...grants.map(({id}) => id)]})

const memberRecusalsQuery = cachedQuery((db: Reader, {people}: {people: readonly string[]}) =>
  db
    .selectFrom('recusal')
    .select('itemId')
    .where('personId', 'in', people)
    .where('kept', '=', 0)
    .where('liftedAt', 'is', null),
)

const secretaryRecusalsQuery = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
  db.selectFrom('keeperRecusal').select('itemId').where('accountId', '=', accountId).where('liftedAt', 'is', null),
)

const itemsNamingOfficialQuery = cachedQuery((db: Reader, {officialId}: {officialId: string}) =>
  db.selectFrom('itemParty').select('itemId').where('officialId', '=', officialId),
)

/**
 * Lists the IDs of the agenda items from which the user is recused, including recusals from earlier terms on the
 * committee. For an item that was carried over, the same item on earlier agendas is included. A member or secretary
 * is also excluded from every item that concerns them now, even from before they were appointed.
 */
export async function listRecusedAgendaItemIds(
  db: Reader,
  actor: Actor,
  seats: readonly OwnSeat[],
  day: Day,
): Promise<string[]> {
  const {accountId, officialId} = actor
  const people = [accountId, officialId, ...seats.map(({id}) => id)].filter((id) => id !== null)
  const isSecretary = hasRole(actor, 'committee-secretary')
  // An external member's name on a seat may differ from the account's name.
  const names = [{id: accountId ?? '', name: actor.name}, ...seats].map(({id, name}) => ({
    id,
    name,
    accountId,
    officialId,
  }))
  const [concerning, ...found] = await Promise.all([
    isSecretary || hasRole(actor, 'committee-member') ? listItemIdsConcerning(db, names, day) : [],
    memberRecusalsQuery(db, {people}),
    isSecretary && accountId !== null ? secretaryRecusalsQuery(db, {accountId}) : [],
  ])
  return withEarlierItemIds(db, new Set([...concerning, ...found.flat().map(({itemId}) => itemId)]))
}

/** Lists the IDs of all items that the holder of a seat may not read. The member need not have an account. */
export async function listItemIdsHiddenFromMember(db: Reader, seat: RecusablePerson & {committeeId: string}, day: Day) {
  const {id, officialId, accountId} = seat
  const found = await Promise.all([
    memberRecusalsQuery(db, {people: [id, officialId, accountId].filter((each) => each !== null)}),
    accountId === null ? [] : secretaryRecusalsQuery(db, {accountId}),
  ])
  const concerning = await listItemIdsConcerning(db, [seat], day)
  const recused = await withEarlierItemIds(db, new Set([...concerning, ...found.flat().map(({itemId}) => itemId)]))
  const fromPaper = await listSecretItemsFromPaperMinutes(db, {committeeIds: [seat.committeeId]})
  return withFollowUpItemIds(db, [...recused, ...fromPaper.map((item) => item.id)])
}

/**
 * Returns the IDs of a meeting's items that are secret or from which someone is barred. These must not appear where
 * everyone can see them, as on the projector or the printed agenda.
 */
export async function findRestrictedItemIds(
  db: Reader,
  meeting: {id: string; committeeId: string; heldOn: Day},
): Promise<Set<string>> {
  const items = db.selectFrom('agendaItem').select('id').where('committeeId', '=', meeting.committeeId)
  const members = db.selectFrom('recusal').select('itemId').where('kept', '=', 0).where('liftedAt', 'is', null)
  const keepers = db.selectFrom('keeperRecusal').select('itemId').where('liftedAt', 'is', null)
  const recused = await items.where((eb) => eb.or([eb('id', 'in', members), eb('id', 'in', keepers)])).execute()
  const seats = await listSeatsOnDate(db, meeting.committeeId, meeting.heldOn)
  const concerning = await listItemIdsConcerning(db, seats, meeting.heldOn)
  const ids = new Set([...pluckIds(recused), ...concerning])
  const barred = await withFollowUpItemIds(db, await withEarlierItemIds(db, ids))
  const own = await items.select('secrecy').where('meetingId', '=', meeting.id).execute()
  return new Set(pluckIds(own.filter(({id, secrecy}) => secrecy !== 'open' || barred.includes(id))))
}

/**
 * Lists the IDs of the agenda items to hide from a user who has been assigned a committee task. These are the items
 * that name the user, or from which the user is recused. The user need not be a committee member.
 */
export async function listItemsHiddenFromTaskOwner(db: Reader, actor: Actor, day: Day): Promise<string[]> {
  const seats = hasRole(actor, 'committee-member') ? await listActorCommitteeSeats(db, actor) : []
  const naming = actor.officialId === null ? [] : await itemsNamingOfficialQuery(db, {officialId: actor.officialId})
  return withFollowUpItemIds(db, [
    ...naming.map(({itemId}) => itemId),
    ...(await listRecusedAgendaItemIds(db, actor, seats, day)),
  ])
}

const followUpsOf = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('agendaItem').select('id').where('sourceId', 'in', ids),
)

/** Returns the given item IDs plus those of their follow-up items on later agendas, which repeat what was resolved. */
export async function withFollowUpItemIds(db: Reader, ids: readonly string[]): Promise<string[]> {
  const all = new Set(ids)
  for (let earlier = [...all]; earlier.length > 0;) {
    earlier = (await followUpsOf(db, {ids: earlier})).map(({id}) => id).filter((id) => !all.has(id))
    for (const id of earlier) all.add(id)
  }
  return [...all]
}

const followedUpBy = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('agendaItem').select('sourceId').where('id', 'in', ids).where('sourceSubject', '=', 'AgendaItem'),
)

/**
 * A follow-up agenda item reports on the tasks set under an item of an earlier meeting. Given the IDs of follow-up
 * items, returns the IDs of those earlier items.
 */
export const listFollowedUpItemIds = async (db: Reader, ids: readonly string[]): Promise<string[]> =>
  ids.length === 0 ? [] : (await followedUpBy(db, {ids})).flatMap(({sourceId}) => sourceId ?? [])

const projectsOfFollowUps = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('oversightLetter', 'oversightLetter.id', 'agendaItem.sourceId')
    .select('oversightLetter.projectId')
    .where('agendaItem.id', 'in', ids),
)

/**
 * An agenda item can follow up a letter about a project that the committee oversees. Returns the IDs of those projects
 * for the given agenda items.
 */
export const listFollowedUpProjectIds = async (db: Reader, ids: readonly string[]): Promise<string[]> =>
  ids.length === 0 ? [] : (await projectsOfFollowUps(db, {ids})).map(({projectId}) => projectId)

const originsOf = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('agendaItem').select('carriedFrom').where('id', 'in', ids),
)

/**
 * Returns the given item IDs plus those of the items they were carried over from, whose documents deal with the same
 * matter.
 */
async function withEarlierItemIds(db: Reader, items: Set<string>): Promise<string[]> {
  for (let later = [...items]; later.length > 0;) {
    const rows = await originsOf(db, {ids: later})
    later = rows.flatMap(({carriedFrom}) => (carriedFrom === null || items.has(carriedFrom) ? [] : [carriedFrom]))
    for (const id of later) items.add(id)
  }
  return [...items]
}

const itemsAboutSecretary = cachedQuery((db: Reader, {chaired}: {chaired: readonly string[]}) =>
  db
    .selectFrom('agendaItem')
    .leftJoin('minutes', 'minutes.meetingId', 'agendaItem.meetingId')
    .select(['agendaItem.id', 'agendaItem.meetingId'])
    .where('agendaItem.committeeId', 'in', chaired)
    .where('minutes.confirmedOn', 'is', null)
    .where(({or, exists, selectFrom}) =>
      or([
        exists(
          selectFrom('keeperRecusal')
            .select('keeperRecusal.id')
            .whereRef('keeperRecusal.itemId', '=', 'agendaItem.id')
            .where('keeperRecusal.liftedAt', 'is', null),
        ),
        exists(
          selectFrom('recusal')
            .innerJoin('committeeMember', 'committeeMember.id', 'recusal.memberId')
            .select('recusal.id')
            .whereRef('recusal.itemId', '=', 'agendaItem.id')
            .where('committeeMember.capacity', 'in', ['secretary', 'member-secretary'])
            .where('recusal.kept', '=', 0)
            .where('recusal.liftedAt', 'is', null),
        ),
      ]),
    ),
)

/**
 * Lists the agenda items that are about the committee's secretary, and that the chair therefore manages instead. An
 * item stays in this list until its meeting's minutes are confirmed.
 */
export async function listItemsManagedByChair(
  db: Reader,
  seats: readonly OwnSeat[],
): Promise<{id: string; meetingId: string}[]> {
  const chaired = seats.filter(({capacity}) => capacity === 'chair').map(({committeeId}) => committeeId)
  return chaired.length === 0 ? [] : itemsAboutSecretary(db, {chaired})
}

/**
 * Lists the secret agenda items of these committees whose recusals are unknown. These are items copied from paper
 * minutes, and follow-up items whose original agenda item has been removed.
 */
export const listSecretItemsFromPaperMinutes = cachedQuery(
  (db: Reader, {committeeIds}: {committeeIds: readonly string[]}) =>
    db
      .selectFrom('meeting')
      .innerJoin('agendaItem', 'agendaItem.meetingId', 'meeting.id')
      .select('agendaItem.id')
      .where('meeting.committeeId', 'in', committeeIds)
      .where('meeting.secret', '=', 1)
      .where('agendaItem.secrecy', '<>', 'open')
      .unionAll(
        db
          .selectFrom('agendaItem')
          .leftJoin('agendaItem as origin', 'origin.id', 'agendaItem.sourceId')
          .select('agendaItem.id')
          .where('agendaItem.committeeId', 'in', committeeIds)
          .where('agendaItem.sourceSubject', '=', 'AgendaItem')
          .where('agendaItem.secrecy', '<>', 'open')
          .where('origin.id', 'is', null),
      ),
)
