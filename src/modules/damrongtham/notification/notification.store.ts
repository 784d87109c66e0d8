import type {ExpressionBuilder} from 'kysely'
import {cached, cachedQuery, type Database, type Reader, type RecordBatchSelector, readBatch, withEvents} from '#core'
import type {Day} from '#thai'
import {excludeMistakenMattersCondition, noteKindCondition} from '../matter/matter.store.ts'
import {matterSubject, openMatterStates} from '../matter/matter.ts'
import type {MatterNoteTable} from '../matter/tables.ts'
import {translateToThai} from './notification.ts'

export const petitionerNotifications = withEvents('telling', {
  subject: matterSubject,
  event: 'damrongtham.matter',
  of: 'matterId',
  own: ['recordedAt', 'recordedByName'],
  as: {what: 'told', way: 'replyWay', letter: 'toldLetter'},
  unlogged: ['noteId', 'stands', 'copyOfId'],
})

export const listPetitionerNotifications = (db: Reader, matterIds: string[]) =>
  db.selectFrom('telling').selectAll().where('matterId', 'in', matterIds).orderBy('id').execute()

/** Lists a notification and its copies on joined matters, including matters that have since been separated. */
export const listNotificationWithCopies = (db: Reader, id: string) =>
  db
    .selectFrom('telling')
    .selectAll()
    .where((where) => where('id', '=', id).or('copyOfId', '=', id))
    .where('withdrawnOn', 'is', null)
    .orderBy('id')
    .execute()

/** Finds the notification of a matter's current result. A superseded result is not returned. */
export const findResultNotification = (db: Reader, matterId: string) =>
  db.selectFrom('telling').selectAll().where('matterId', '=', matterId).where('stands', '=', 1).executeTakeFirst()

/** Lists the current result notifications of a matter and of the matters joined to it. */
export async function listJoinedMatterResultNotifications(db: Reader, matterId: string) {
  const ids = [matterId, ...(await listJoinedMatters(db, matterId)).map(({id}) => id)]
  return (await listPetitionerNotifications(db, ids)).filter(({stands}) => stands === 1)
}

/**
 * Lists the notifications that told a petitioner the result of one of these matters but are now outdated. A result is
 * outdated if the matter has since been referred to an agency.
 */
export const listOutdatedResultNotifications = (db: Reader, matterIds: string[]) =>
  db
    .selectFrom('telling')
    .innerJoin('matter', 'matter.id', 'telling.matterId')
    .selectAll('telling')
    .where('telling.matterId', 'in', matterIds)
    .where('telling.stands', '=', 1)
    .where('matter.state', 'in', ['sent', 'answered'])
    .execute()

export const listJoinedMatters = (db: Reader, matterId: string) =>
  db.selectFrom('matter').select(['id', 'toldOn']).where('joinedToId', '=', matterId).orderBy('id').execute()

export const listMatterNotesByKind = (db: Reader, matterIds: string[], kinds: MatterNoteTable['kind'][]) =>
  db
    .selectFrom('matterNote')
    .selectAll()
    .where('matterId', 'in', matterIds)
    .where(noteKindCondition(...kinds))
    .orderBy('id')
    .execute()

export const findNotificationForLetter = (db: Reader, id: string) =>
  db
    .selectFrom('telling')
    .innerJoin('matter', 'matter.id', 'telling.matterId')
    .innerJoin('matterNote', 'matterNote.id', 'telling.noteId')
    .selectAll('telling')
    .select(['matterNote.words', 'matter.unitId', 'matter.number', 'matter.fiscalYear', 'matter.receivedOn'])
    .where('telling.id', '=', id)
    .where('telling.way', '=', 'letter')
    .executeTakeFirst()

/**
 * Returns the IDs of the accounts that have viewed the identity of a matter's petitioner since the timestamp `since`.
 */
export async function listPetitionerIdentityViewers(db: Reader, matterId: string, since: string): Promise<string[]> {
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

export const hasRevealedPetitioner = async (db: Reader, matterId: string, accountId: string | null, since: string) =>
  accountId !== null && (await listPetitionerIdentityViewers(db, matterId, since)).includes(accountId)

const hasResult = ({exists, selectFrom}: ExpressionBuilder<Database, 'matter'>) =>
  exists(
    selectFrom('telling').select('telling.id').whereRef('telling.matterId', '=', 'matter.id').where('stands', '=', 1),
  )

const selectMattersForTasks = (db: Reader) =>
  db
    .selectFrom('matter')
    .select(['matter.id', 'number', 'fiscalYear', 'receivedOn', 'title', 'state', 'nature', 'replyWay', 'toldOn'])
    .select(['unitId', 'destroyedOn'])
    .select((select) => hasResult(select).as('hasResult'))

/** Lists the open matters that await triage, a notification or closing. */
const listOpenMattersNeedingAction = (db: Reader) =>
  selectMattersForTasks(db)
    .where('state', 'in', openMatterStates)
    .where((where) =>
      where.or([
        where('state', 'in', ['new', 'checked']),
        where('toldOn', 'is', null).and('replyWay', '!=', 'none'),
        where('state', '=', 'ours').and(hasResult(where)),
      ]),
    )
    .orderBy('id')
    .execute()

/**
 * Lists the joined matters whose petitioner has never been notified. A joined matter is skipped while the first
 * notification on its group's main matter is still due, because that notification will be copied to the whole group.
 */
const listUnnotifiedJoinedMatters = (db: Reader) =>
  selectMattersForTasks(db)
    .where('state', '=', 'joined')
    .where('toldOn', 'is', null)
    .where('replyWay', '!=', 'none')
    .where(({exists, selectFrom}) =>
      exists(
        selectFrom('matter as leading')
          .select('leading.id')
          .whereRef('leading.id', '=', 'matter.joinedToId')
          .where('leading.state', 'in', openMatterStates)
          .where((where) => where('leading.toldOn', 'is not', null).or('leading.replyWay', '=', 'none')),
      ),
    )
    .orderBy('id')
    .execute()

/** Returns the whole office's matters that await a step by the centre, by their IDs. */
export const mapMattersNeedingCentreAction = cached(async (db) => {
  const matters = await Promise.all([listOpenMattersNeedingAction(db), listUnnotifiedJoinedMatters(db)])
  return new Map(matters.flat().map((matter) => [matter.id, matter]))
})

const matterForTaskQuery = cachedQuery((db, {id}: {id: string}) => selectMattersForTasks(db).where('id', '=', id))

export const findMatterForTask = async (db: Reader, id: string) =>
  (await mapMattersNeedingCentreAction(db)).get(id) ?? (await matterForTaskQuery(db, {id}))[0]

/**
 * Lists the matters whose petitioner is waiting to hear from the centre. Either the petitioner wrote the latest note,
 * or the matter was closed and they have not been told the result.
 */
export const listMattersAwaitingReply = cached((db, since: Day) =>
  selectMattersForTasks(db)
    .innerJoin('matterNote as note', 'note.matterId', 'matter.id')
    .select(['note.kind', 'note.onDay'])
    .where('note.kind', 'in', ['added', 'closed'])
    .where('note.onDay', '>=', since)
    .where(excludeMistakenMattersCondition)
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
    .orderBy('note.id')
    .execute(),
)

/**
 * Loads a batch of matters for the compliance rules. Handed-over matters are excluded, because they are checked as HR
 * dockets.
 */
export function loadMattersForRuleCheck(db: Reader, which: RecordBatchSelector) {
  const query = db
    .selectFrom('matter')
    .select(['id', 'unitId', 'number', 'fiscalYear', 'receivedOn', 'toldOn', 'replyWay', 'state', 'outcome', 'topic'])
    .select(['firstReceivedOn', 'firstToldOn', 'closedOn', 'destroyedOn', 'centreOnly'])
    .select(({exists, selectFrom}) =>
      exists(
        selectFrom('matterNote')
          .select('matterNote.id')
          .whereRef('matterId', '=', 'matter.id')
          .where(noteKindCondition('sorted'))
          .where('words', '!=', translateToThai('sorting.end.ours')),
      ).as('hasReason'),
    )
    .where('state', '<>', 'handed-over')
    .where(excludeMistakenMattersCondition)
  return readBatch(query, 'id', which)
}
