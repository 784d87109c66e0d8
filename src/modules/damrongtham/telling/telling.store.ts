import type {ExpressionBuilder} from 'kysely'
import {type Ability, type Batch, type Database, type Reader, readBatch, visible, withEvents} from '#core'
import type {Day} from '#thai'
import {isGenuine} from '../matter/matter.store.ts'
import {matterSubject, openStates} from '../matter/matter.ts'
import type {NoteTable} from '../matter/tables.ts'
import {thai} from './telling.ts'

export const tellings = withEvents('telling', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: ['recordedAt', 'recordedByName'],
  as: {what: 'told', way: 'replyWay', letter: 'toldLetter'},
  unlogged: ['noteId', 'stands', 'copyOfId'],
})

export const tellingsOf = (db: Reader, matterIds: string[]) =>
  db.selectFrom('telling').selectAll().where('matterId', 'in', matterIds).orderBy('id').execute()

/** Lists a notification and its copies on joined matters, including matters that have since been separated. */
export const withCopies = (db: Reader, id: string) =>
  db
    .selectFrom('telling')
    .selectAll()
    .where((where) => where('id', '=', id).or('copyOfId', '=', id))
    .where('withdrawnOn', 'is', null)
    .orderBy('id')
    .execute()

/** Finds the notification of a matter's current result. A superseded result is not returned. */
export const resultOf = (db: Reader, matterId: string) =>
  db.selectFrom('telling').selectAll().where('matterId', '=', matterId).where('stands', '=', 1).executeTakeFirst()

/** Lists the current result notifications of a matter and of the matters joined to it. */
export async function resultsWith(db: Reader, matterId: string) {
  const ids = [matterId, ...(await joinedTo(db, matterId)).map(({id}) => id)]
  return (await tellingsOf(db, ids)).filter(({stands}) => stands === 1)
}

/** Lists the result notifications of those matters that have since been referred to an agency. */
export const overtakenResults = (db: Reader, matterIds: string[]) =>
  db
    .selectFrom('telling')
    .innerJoin('matter', 'matter.id', 'telling.matterId')
    .selectAll('telling')
    .where('telling.matterId', 'in', matterIds)
    .where('telling.stands', '=', 1)
    .where('matter.state', 'in', ['sent', 'answered'])
    .execute()

export const joinedTo = (db: Reader, matterId: string) =>
  db.selectFrom('matter').select(['id', 'toldOn']).where('joinedToId', '=', matterId).orderBy('id').execute()

export const notesOfKind = (db: Reader, matterIds: string[], kinds: NoteTable['kind'][]) =>
  db
    .selectFrom('matterNote')
    .selectAll()
    .where('matterId', 'in', matterIds)
    .where('kind', 'in', kinds)
    .orderBy('id')
    .execute()

export const tellingForLetter = (db: Reader, id: string) =>
  db
    .selectFrom('telling')
    .innerJoin('matter', 'matter.id', 'telling.matterId')
    .innerJoin('matterNote', 'matterNote.id', 'telling.noteId')
    .selectAll('telling')
    .select(['matterNote.words', 'matter.unitId', 'matter.number', 'matter.fiscalYear', 'matter.receivedOn'])
    .where('telling.id', '=', id)
    .where('telling.way', '=', 'letter')
    .executeTakeFirst()

/** Returns the accounts that have revealed a matter's petitioner since an instant. */
export async function revealersOf(db: Reader, matterId: string, since: string): Promise<string[]> {
  const events = await db
    .selectFrom('event')
    .select('accountId')
    .where('subject', '=', matterSubject)
    .where('subjectId', '=', matterId)
    .where('type', '=', 'damrongtham.matter.revealed')
    .where('at', '>=', since)
    .execute()
  return events.flatMap(({accountId}) => accountId ?? [])
}

export const hasRevealed = async (db: Reader, matterId: string, accountId: string | null, since: string) =>
  accountId !== null && (await revealersOf(db, matterId, since)).includes(accountId)

const hasResult = ({exists, selectFrom}: ExpressionBuilder<Database, 'matter'>) =>
  exists(
    selectFrom('telling').select('telling.id').whereRef('telling.matterId', '=', 'matter.id').where('stands', '=', 1),
  )

const editableMatters = (db: Reader, ability: Ability) =>
  db
    .selectFrom('matter')
    .select(['matter.id', 'number', 'fiscalYear', 'receivedOn', 'title', 'state', 'nature', 'replyWay', 'toldOn'])
    .select(['unitId', 'firstReceivedOn', 'firstToldOn'])
    .select((select) => hasResult(select).as('hasResult'))
    .where(visible(ability, 'edit', matterSubject, 'matter'))

/** Lists the open matters that await triage, a notification or closing, oldest first. */
export const waitingMatters = (db: Reader, ability: Ability, most: number) =>
  editableMatters(db, ability)
    .where('state', 'in', openStates)
    .where((where) =>
      where.or([
        where('state', 'in', ['new', 'checked']),
        where('toldOn', 'is', null).and('replyWay', '!=', 'none'),
        where('state', '=', 'ours').and(hasResult(where)),
      ]),
    )
    .orderBy('receivedOn')
    .limit(most)
    .execute()

/**
 * Lists the joined matters whose petitioner has never been notified. A matter is skipped if its lead still owes a first
 * notification, which would be copied to it.
 */
export const untoldJoined = (db: Reader, ability: Ability, most: number) =>
  editableMatters(db, ability)
    .where('state', '=', 'joined')
    .where('toldOn', 'is', null)
    .where('replyWay', '!=', 'none')
    .where(({exists, selectFrom}) =>
      exists(
        selectFrom('matter as leading')
          .select('leading.id')
          .whereRef('leading.id', '=', 'matter.joinedToId')
          .where('leading.state', 'in', openStates)
          .where((where) => where('leading.toldOn', 'is not', null).or('leading.replyWay', '=', 'none')),
      ),
    )
    .orderBy('receivedOn')
    .limit(most)
    .execute()

/**
 * Lists the matters whose latest note is from the petitioner, and the closed matters whose petitioner has not been
 * notified of the result.
 */
export const unanswered = (db: Reader, ability: Ability, since: Day, most: number) =>
  editableMatters(db, ability)
    .innerJoin('matterNote as note', 'note.matterId', 'matter.id')
    .select(['note.kind', 'note.onDay'])
    .where('note.kind', 'in', ['added', 'closed'])
    .where('note.onDay', '>=', since)
    .where(isGenuine)
    .where((where) => {
      const later = where
        .selectFrom('matterNote as later')
        .select('later.id')
        .whereRef('later.matterId', '=', 'matter.id')
        .whereRef('later.id', '>', 'note.id')
      return where.or([
        where('note.kind', '=', 'added')
          .and('state', '!=', 'new')
          .and(where.not(where.exists(later))),
        where('note.kind', '=', 'closed')
          .and('state', '=', 'closed')
          .and('outcome', '!=', 'withdrawn')
          .and('replyWay', '!=', 'none')
          .and(where.not(hasResult(where as never))),
      ])
    })
    .orderBy('note.onDay')
    .limit(most)
    .execute()

/**
 * Loads a batch of matters for the compliance rules. Handed-over matters are excluded, because they are checked as HR
 * dockets.
 */
export function mattersToJudge(db: Reader, which: Batch) {
  const query = db
    .selectFrom('matter')
    .select(['id', 'unitId', 'number', 'fiscalYear', 'receivedOn', 'toldOn', 'replyWay', 'state', 'outcome', 'topic'])
    .select(['firstReceivedOn', 'firstToldOn', 'closedOn', 'destroyedOn'])
    .select(({exists, selectFrom}) =>
      exists(
        selectFrom('matterNote')
          .select('matterNote.id')
          .whereRef('matterId', '=', 'matter.id')
          .where('kind', '=', 'sorted')
          .where('words', '!=', thai('sorting.end.ours')),
      ).as('hasReason'),
    )
    .where('state', '<>', 'handed-over')
    .where(isGenuine)
  return readBatch(query, 'id', which)
}
