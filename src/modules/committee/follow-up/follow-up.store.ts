import type {Reader, Writer} from '#core'
import type {EnclosureCopiedFromReplyTable} from '../agenda/tables.ts'
import {unsignedLetterNumberPlaceholder} from '../oversight/letter.ts'
import {followUpSourceSubjects} from './follow-up.ts'

const nonEmptyIdList = (ids: readonly string[]) => ['', ...ids]

export const listAgendaItemsByIds = (db: Reader, ids: readonly string[]) =>
  db.selectFrom('agendaItem').selectAll().where('id', 'in', nonEmptyIdList(ids)).execute()

export async function listOwningCommitteeIds(
  db: Reader,
  table: 'meeting' | 'resolution' | 'oversightProject',
  ids: string[],
) {
  const rows = ids.length === 0 ? [] : await db.selectFrom(table).select('committeeId').where('id', 'in', ids).execute()
  return rows.map(({committeeId}) => committeeId)
}

/** Lists the follow-up agenda items of a committee's upcoming and ongoing meetings. Withdrawn items are included. */
export const listPendingFollowUpItems = (db: Reader, committeeId: string) =>
  db
    .selectFrom('meeting')
    .innerJoin('agendaItem', 'agendaItem.meetingId', 'meeting.id')
    .selectAll('agendaItem')
    .select('meeting.state as meetingState')
    .where('meeting.committeeId', '=', committeeId)
    .where('meeting.state', 'in', ['draft', 'called', 'open'])
    .where('agendaItem.sourceSubject', 'in', followUpSourceSubjects)
    .orderBy('agendaItem.id')
    .execute()

/**
 * Lists a committee's resolutions that still have an unfinished task, plus the resolutions on the agenda items in
 * `itemIds`. The oldest comes first.
 */
export function listResolutionsToFollowUp(db: Reader, committeeId: string, itemIds: readonly string[]) {
  const open = db
    .selectFrom('resolutionTask')
    .select('itemId')
    .where('committeeId', '=', committeeId)
    .where('doneOn', 'is', null)
  return db
    .selectFrom('resolution')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .select(['resolution.id', 'resolution.itemId', 'resolution.meetingId', 'resolution.text', 'resolution.carried'])
    .select(['resolution.instead', 'meeting.number', 'meeting.year', 'meeting.heldOn'])
    .where('resolution.committeeId', '=', committeeId)
    .where((where) =>
      where.or([where('resolution.itemId', 'in', open), where('resolution.itemId', 'in', nonEmptyIdList(itemIds))]),
    )
    .orderBy('meeting.heldOn')
    .orderBy('resolution.id')
    .execute()
}

/**
 * Lists the committee's sent oversight letters that have no answer yet, oldest first. Letters in `ids` are included
 * even if they were answered.
 */
export const listLettersToFollowUp = (db: Reader, committeeId: string, ids: readonly string[]) =>
  db
    .selectFrom('oversightLetter')
    .innerJoin('oversightProject', 'oversightProject.id', 'oversightLetter.projectId')
    .selectAll('oversightLetter')
    .select(['oversightProject.name as projectName', 'oversightProject.agency'])
    .where('oversightLetter.letter', '<>', unsignedLetterNumberPlaceholder)
    .where('oversightProject.committeeId', '=', committeeId)
    .where((where) =>
      where.or([where('answeredOn', 'is', null), where('oversightLetter.id', 'in', nonEmptyIdList(ids))]),
    )
    .orderBy('sentOn')
    .orderBy('oversightLetter.id')
    .execute()

export const listTasksOfAgendaItems = (db: Reader, itemIds: readonly string[]) =>
  db
    .selectFrom('resolution')
    .innerJoin('resolutionTask', 'resolutionTask.resolutionId', 'resolution.id')
    .selectAll('resolutionTask')
    .where('resolution.itemId', 'in', nonEmptyIdList(itemIds))
    .orderBy('resolutionTask.id')
    .execute()

/** Lists the follow-up items of a committee's meetings that have not been opened, including cancelled meetings. */
export const listFollowUpsOfUnstartedMeetings = (db: Reader, committeeId: string) =>
  db
    .selectFrom('meeting')
    .innerJoin('agendaItem', 'agendaItem.meetingId', 'meeting.id')
    .selectAll('agendaItem')
    .where('meeting.committeeId', '=', committeeId)
    .where('meeting.openedAt', 'is', null)
    .where('agendaItem.sourceSubject', 'in', followUpSourceSubjects)
    .orderBy('agendaItem.id')
    .execute()

/**
 * Files sent in reply to a committee's resolution or letter (`sourceId`) are copied to its follow-up agenda items. This
 * lists those copies. `currentId` is the copy's file ID, or null if the secretary has withdrawn or replaced it.
 */
export const listCopiedAnswerFiles = (db: Reader, sourceId: string) =>
  db
    .selectFrom('agendaItem')
    .innerJoin('answerCopy', 'answerCopy.itemId', 'agendaItem.id')
    .leftJoin('file', (join) => join.onRef('file.id', '=', 'answerCopy.fileId').on('file.replacedBy', 'is', null))
    .selectAll('answerCopy')
    .select('file.id as currentId')
    .where('agendaItem.sourceId', '=', sourceId)
    .execute()

export const recordEnclosureCopiedFromReply = (db: Writer, row: EnclosureCopiedFromReplyTable) =>
  db.insertInto('answerCopy').values(row).execute()

export const deleteCopiedAnswerFile = (db: Writer, fileId: string) =>
  db.deleteFrom('answerCopy').where('fileId', '=', fileId).execute()

/** Lists the items that continue an agenda item: its carried-over copies and its follow-ups. */
export const listCarriedOverAndFollowUpItems = (db: Reader, id: string) =>
  db
    .selectFrom('agendaItem')
    .select('id')
    .where((where) => where.or([where('carriedFrom', '=', id), where('sourceId', '=', id)]))
    .orderBy('id')
    .execute()
