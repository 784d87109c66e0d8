import type {Reader, Writer} from '#core'
import {filesOfRecord, listLatestFileVersions} from '#services/files'
import type {AgendaItemTable} from '../tables.ts'
import {addRetiredEnclosureNumber, agendaItemSubject} from './agenda-item.ts'

export const agendaItemById = (db: Reader, id: string): Promise<AgendaItemTable> =>
  db.selectFrom('agendaItem').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

/** The items from which this one was carried over, the latest first. */
export async function listCarryOverPredecessors(
  db: Reader,
  {carriedFrom}: AgendaItemTable,
): Promise<AgendaItemTable[]> {
  const earlier: AgendaItemTable[] = []
  for (let id = carriedFrom; id !== null; id = earlier.at(-1)?.carriedFrom ?? null)
    earlier.push(await agendaItemById(db, id))
  return earlier
}

/**
 * Follows an agenda item that was carried over from meeting to meeting. Returns its copies on the later agendas,
 * earliest first.
 */
export async function listCarryOverSuccessors(db: Reader, id: string): Promise<AgendaItemTable[]> {
  const next = await db.selectFrom('agendaItem').selectAll().where('carriedFrom', '=', id).executeTakeFirst()
  return next ? [next, ...(await listCarryOverSuccessors(db, next.id))] : []
}

/**
 * Whether an item has received the attachments of the item from which it was carried over. Older versions of Mukda did
 * not copy them.
 */
export async function wereAttachmentsCarriedOver(db: Reader, id: string): Promise<boolean> {
  const event = await db
    .selectFrom('event')
    .select('id')
    .where('subject', '=', agendaItemSubject)
    .where('subjectId', '=', id)
    .where('type', '=', 'committee.agenda-item.papers-carried')
    .executeTakeFirst()
  return event !== undefined
}

/** Whether the change log of an agenda item still contains the file name of a withdrawn attachment. */
export async function hasWithdrawnFileNames(db: Reader, itemId: string): Promise<boolean> {
  const change = await db
    .selectFrom('agendaChange')
    .select('id')
    .where('itemId', '=', itemId)
    .where('kind', '=', 'paperWithdrawn')
    .where('titleBefore', 'is not', null)
    .executeTakeFirst()
  return change !== undefined
}

export const eraseWithdrawnFileNames = (db: Writer, itemId: string) =>
  db
    .updateTable('agendaChange')
    .set({titleBefore: null})
    .where('itemId', '=', itemId)
    .where('kind', '=', 'paperWithdrawn')
    .execute()

export const listSecretAgendaItemIds = (db: Reader) =>
  db.selectFrom('agendaItem').select('id').where('secrecy', '<>', 'open').execute()

/** Lists the agenda items that were postponed from an earlier meeting and have not been concluded yet. */
export const listPendingCarriedOverItems = (db: Reader) =>
  db
    .selectFrom('agendaItem')
    .select('id')
    .where('carriedFrom', 'is not', null)
    .where('state', 'in', ['waiting', 'open'])
    .where('meetingId', 'in', db.selectFrom('meeting').select('id').where('state', 'in', ['draft', 'called', 'open']))
    .execute()

/**
 * Finds the request by which a department proposed this agenda item. Returns it only if the department chose to send
 * the attachments of the underlying record along.
 */
export const findAgendaProposalWithFiles = (db: Reader, {id, sourceId}: AgendaItemTable) =>
  db
    .selectFrom('agendaOffer')
    .select(['subject', 'subjectId', 'recordedAt'])
    .where('subjectId', '=', sourceId ?? '')
    .where('itemId', '=', id)
    .where('withFiles', '=', 1)
    .executeTakeFirst()

/** Lists up to ten enclosures whose pages and text have not been extracted. Searches all items if `itemIds` is null. */
export const listUnrenderedEnclosures = (db: Reader, itemIds: readonly string[] | null) =>
  db
    .selectFrom('file')
    .leftJoin('fileRendition', 'fileRendition.fileId', 'file.id')
    .selectAll('file')
    .where('subject', '=', agendaItemSubject)
    .$if(itemIds !== null, (query) => query.where('subjectId', 'in', itemIds ?? []))
    .where('fileRendition.fileId', 'is', null)
    .orderBy('file.id', 'desc')
    .limit(10)
    .execute()

/**
 * Builds a query for an enclosure whose rendering must be retried. Finished meetings are excluded, so that their packs
 * stay as members received them.
 */
const selectEnclosureToRetry = (db: Reader) =>
  db
    .selectFrom('meeting')
    .innerJoin('agendaItem', 'agendaItem.meetingId', 'meeting.id')
    .innerJoin('file', (on) =>
      on.onRef('file.subjectId', '=', 'agendaItem.id').on('file.subject', '=', agendaItemSubject),
    )
    .innerJoin('fileRendition', 'fileRendition.fileId', 'file.id')
    .where('meeting.state', 'in', ['draft', 'called', 'open'])
    .where('agendaItem.state', '<>', 'withdrawn')
    .where('file.replacedBy', 'is', null)
    .where('fileRendition.retryAt', 'is not', null)
    .limit(1)

export const findNextEnclosureToRetry = (db: Reader) =>
  selectEnclosureToRetry(db)
    .selectAll('file')
    .select(['fileRendition.retryAt', 'agendaItem.meetingId'])
    .orderBy('fileRendition.retryAt')
    .executeTakeFirst()

export const hasEnclosuresAwaitingConversion = async (db: Reader): Promise<boolean> =>
  (await selectEnclosureToRetry(db).select('file.id').where('fileRendition.outcome', '=', 'waiting').execute()).length >
  0

/**
 * Reserves the number of an agenda item's enclosure, if members have already received the agenda. For example,
 * enclosure 3 then keeps its number when enclosure 2 is withdrawn. Call this before withdrawing the enclosure.
 */
export async function retireEnclosureNumber(db: Writer, itemId: string, fileId: string): Promise<void> {
  const item = await agendaItemById(db, itemId)
  const at = listLatestFileVersions(await filesOfRecord(db, agendaItemSubject, itemId)).findIndex(
    ({id}) => id === fileId,
  )
  if (item.toldOn === null || at < 0) return
  await db
    .updateTable('agendaItem')
    .set({enclosureGaps: addRetiredEnclosureNumber(item, at)})
    .where('id', '=', itemId)
    .execute()
}
