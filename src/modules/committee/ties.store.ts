import {type Actor, hasRole, type Reader} from '#core'

/**
 * Items from which this person is recused and to which he was not readmitted, in whichever seat he had at the time.
 * Earlier versions of an item that was carried over are included. A secretary is also barred from every item that names
 * him, even if he became secretary later.
 */
export async function itemsBarred(db: Reader, actor: Actor): Promise<string[]> {
  const seats = await seatsOfActor(db, actor)
  const people = [actor.accountId, actor.officialId, ...seats.map(({id}) => id)].filter((id) => id !== null)
  const recused = await db
    .selectFrom('recusal')
    .select('itemId')
    .where('personId', 'in', people)
    .where('kept', '=', 0)
    .where('liftedAt', 'is', null)
    .execute()
  const found = new Set(recused.map(({itemId}) => itemId))
  if (hasRole(actor, 'committee-secretary')) for (const id of await itemsOfKeeper(db, actor)) found.add(id)
  return withEarlier(db, found)
}

const seatsOfActor = async (db: Reader, {grants}: Actor) =>
  db
    .selectFrom('committeeMember')
    .select(['id', 'committeeId', 'capacity'])
    .where('grantId', 'in', ['', ...grants.map(({id}) => id)])
    .execute()

async function itemsOfKeeper(db: Reader, {accountId, officialId}: Actor): Promise<string[]> {
  const found = await db
    .selectFrom('keeperRecusal')
    .select('itemId')
    .where('accountId', '=', accountId ?? '')
    .where('liftedAt', 'is', null)
    .execute()
  const named =
    officialId === null
      ? []
      : await db.selectFrom('itemParty').select('itemId').where('officialId', '=', officialId).execute()
  return [...found, ...named].map(({itemId}) => itemId)
}

/** Adds the items that these were carried over from, because their papers deal with the same matter. */
async function withEarlier(db: Reader, items: Set<string>): Promise<string[]> {
  for (let later = [...items]; later.length > 0; ) {
    const rows = await db.selectFrom('agendaItem').select('carriedFrom').where('id', 'in', later).execute()
    later = rows.flatMap(({carriedFrom}) => (carriedFrom === null || items.has(carriedFrom) ? [] : [carriedFrom]))
    for (const id of later) items.add(id)
  }
  return [...items]
}

/** Items that a chair keeps because they concern the secretary, until the minutes of their meeting are confirmed. */
export async function itemsEntrusted(db: Reader, actor: Actor): Promise<{id: string; meetingId: string}[]> {
  const chaired = (await seatsOfActor(db, actor)).filter(({capacity}) => capacity === 'chair')
  if (chaired.length === 0) return []
  return db
    .selectFrom('agendaItem')
    .leftJoin('minutes', 'minutes.meetingId', 'agendaItem.meetingId')
    .select(['agendaItem.id', 'agendaItem.meetingId'])
    .where(
      'agendaItem.committeeId',
      'in',
      chaired.map(({committeeId}) => committeeId),
    )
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
            .where('committeeMember.capacity', '=', 'secretary')
            .where('recusal.kept', '=', 0)
            .where('recusal.liftedAt', 'is', null),
        ),
      ]),
    )
    .execute()
}
