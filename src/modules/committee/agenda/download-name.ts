// The names under which a meeting's papers are downloaded.
import {extname} from 'node:path'
import {type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {tidyName} from '#lib/file-kinds'
import {currentFiles, earlierVersions, type FileTable, filesOfRecord} from '#services/files'
import {formatDay} from '#thai'
import {meetingById} from '../meeting/meeting.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {itemPlaces} from './agenda-item.store.ts'
import {enclosureNumber, itemNumbers, itemSubject} from './agenda-item.ts'
import {itemById} from './papers.store.ts'

/** A slash, as in 1/2570, would be taken for a folder. */
export const asFileName = (text: string): string => tidyName(text.replace(/[/\\]/g, '-'))

/** Names a secret paper by class and meeting. The committee is left out, since that of an inquiry may name the accused. */
export function secretTitleOf(
  what: string,
  mark: string | null,
  {number, year, heldOn}: Pick<MeetingTable, 'number' | 'year' | 'heldOn'>,
): string {
  return `${what} เอกสาร${mark ?? ''} ประชุมครั้งที่ ${number}/${year} ${formatDay(heldOn, 'th', 'short')}`
}

/**
 * Twelve files named เอกสาร.pdf can then be told apart, and sort as the agenda does. A folder of downloads is no secret
 * place, so a secret file is named after its class and meeting instead.
 */
export async function numberedName(db: Reader, file: FileTable, name: string): Promise<string> {
  const item = await itemById(db, file.subjectId)
  const {meetingId, secrecy} = item
  const itemNumber = itemNumbers(await itemPlaces(db, meetingId)).get(file.subjectId)
  const place = placeOf(item, await filesOfRecord(db, itemSubject, file.subjectId), file, itemNumber ?? 'ถอน')
  if (secrecy === 'open' && !file.sealed) return itemNumber ? `${place} ${name}` : name
  const meeting = orNotFound(await meetingById(db, meetingId))
  // the file of an open item is encrypted if the matter is, or was, secret at another time
  const mark = secrecy === 'open' ? null : translator('th')(`agenda.secrecy.${secrecy}`)
  return asFileName(secretTitleOf(place, mark, meeting) + extname(name))
}

/** `4.1-2`, and `4.1-2 ฉบับเดิม 1` for the first version that it replaced. */
function placeOf(item: AgendaItemTable, files: readonly FileTable[], file: FileTable, itemNumber: string): string {
  const at = currentFiles(files).findIndex((each) =>
    [each, ...earlierVersions(files, each)].some(({id}) => id === file.id),
  )
  const number = enclosureNumber(item, itemNumber, at)
  return file.replacedBy ? `${number} ฉบับเดิม ${earlierVersions(files, file).length + 1}` : number
}
