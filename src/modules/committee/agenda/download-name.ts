// The file names under which a meeting's documents are downloaded.
import {extname} from 'node:path'
import {type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {sanitiseFileName} from '#lib/file-kinds'
import {type FileTable, filesOfRecord, listEarlierFileVersions, listLatestFileVersions} from '#services/files'
import {formatDay} from '#thai'
import {meetingById} from '../meeting/meeting.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {listAgendaItemPositions} from './agenda-item.store.ts'
import {agendaItemSubject, formatEnclosureNumber, numberAgendaItems} from './agenda-item.ts'
import {agendaItemById} from './papers.store.ts'

/**
 * Converts text to a file name. Slashes, as in 1/2570, become hyphens so that they are not read as folder separators.
 */
export const asFileName = (text: string): string => sanitiseFileName(text.replace(/[/\\]/g, '-'))

/**
 * Builds a neutral title for a secret document from its secrecy level and meeting. The committee's name is omitted,
 * because an inquiry committee's name may identify the accused.
 */
export function formatSecretDocumentTitle(
  what: string,
  mark: string | null,
  {number, year, heldOn}: Pick<MeetingTable, 'number' | 'year' | 'heldOn'>,
): string {
  return `${what} เอกสาร${mark ?? ''} ประชุมครั้งที่ ${number}/${year} ${formatDay(heldOn, 'th', 'short')}`
}

/**
 * Returns an enclosure's download name, prefixed with its number so that files with the same name differ and sort in
 * agenda order. A secret file is named by secrecy level and meeting instead, because a downloads folder is not secure.
 */
export async function enclosureDownloadName(db: Reader, file: FileTable, name: string): Promise<string> {
  const item = await agendaItemById(db, file.subjectId)
  const {meetingId, secrecy} = item
  const itemNumber = numberAgendaItems(await listAgendaItemPositions(db, meetingId)).get(file.subjectId)
  const place = formatVersionedNumber(
    item,
    await filesOfRecord(db, agendaItemSubject, file.subjectId),
    file,
    itemNumber ?? 'ถอน',
  )
  if (secrecy === 'open' && !file.sealed) return itemNumber ? `${place} ${name}` : name
  const meeting = orNotFound(await meetingById(db, meetingId))
  // A file can be encrypted although its agenda item is not secret, namely when the same item is or was secret at
  // another meeting. The download name then shows no secrecy level.
  const mark = secrecy === 'open' ? null : translator('th')(`agenda.secrecy.${secrecy}`)
  return asFileName(formatSecretDocumentTitle(place, mark, meeting) + extname(name))
}

/** Formats an enclosure's number, such as `4.1-2`, or `4.1-2 ฉบับเดิม 1` for its first replaced version. */
function formatVersionedNumber(
  item: AgendaItemTable,
  files: readonly FileTable[],
  file: FileTable,
  itemNumber: string,
): string {
  const at = listLatestFileVersions(files).findIndex((each) =>
    [each, ...listEarlierFileVersions(files, each)].some(({id}) => id === file.id),
  )
  const number = formatEnclosureNumber(item, itemNumber, at)
  return file.replacedBy ? `${number} ฉบับเดิม ${listEarlierFileVersions(files, file).length + 1}` : number
}
