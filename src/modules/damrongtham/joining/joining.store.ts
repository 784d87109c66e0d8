import {type Ability, type Reader, visible} from '#core'
import {selectVisibleMatters} from '../list/list.store.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'

export const listVisibleJoinedMatters = (db: Reader, ability: Ability, id: string) =>
  selectVisibleMatters(db, ability, 'know').where('joinedToId', '=', id).orderBy('id').execute()

export const listMattersReferringTo = (db: Reader, ability: Ability, id: string) =>
  selectVisibleMatters(db, ability, 'know').where('aboutId', '=', id).orderBy('id').execute()

export const listVisibleMattersByIds = (db: Reader, ability: Ability, ids: readonly string[]) =>
  ids.length === 0 ? Promise.resolve([]) : selectVisibleMatters(db, ability, 'know').where('id', 'in', ids).execute()

/**
 * Lists the notes that petitioners added to the matters joined to this matter, each with the number of its own matter.
 */
export async function listJoinedMatterPetitionerNotes(db: Reader, ability: Ability, id: string) {
  const rows = await db
    .selectFrom('matter')
    .innerJoin('matterNote', 'matterNote.matterId', 'matter.id')
    .selectAll('matterNote')
    .select(['matter.number', 'matter.fiscalYear'])
    .where('matter.joinedToId', '=', id)
    .where('matterNote.kind', '=', 'added')
    .where(visible(ability, 'read', matterSubject, 'matter'))
    .execute()
  return rows.map((row) => ({...row, from: matterNumber(row)}))
}

/** Returns the ID of the matter's latest event with one of these verbs. Event IDs sort chronologically. */
export async function findLastMatterEventId(
  db: Reader,
  matterId: string,
  verbs: readonly string[],
): Promise<string | null> {
  const types = verbs.map((verb) => `damrongtham.matter.${verb}`)
  const last = await db
    .selectFrom('event')
    .select('id')
    .where('subject', '=', matterSubject)
    .where('subjectId', '=', matterId)
    .where('type', 'in', types)
    .orderBy('id', 'desc')
    .executeTakeFirst()
  return last?.id ?? null
}

/**
 * Lists the IDs of matters that have other matters joined to them, and of matters whose petitioner is confidential or
 * anonymous.
 */
export async function listPrivacySensitiveMatterIds(db: Reader): Promise<string[]> {
  const leads = db.selectFrom('matter').select('joinedToId').where('state', '=', 'joined')
  const rows = await db
    .selectFrom('matter')
    .select('id')
    .where('state', '!=', 'handed-over')
    .where('destroyedOn', 'is', null)
    .where((where) => where('petitionerKind', 'in', ['secret', 'unnamed']).or('id', 'in', leads))
    .orderBy('id')
    .execute()
  return rows.map(({id}) => id)
}
