// An item's enclosures: their numbers, and the pages and text that are read from them.
import type {Caller, Deps, Reader, Recorded, Tx} from '#core'
import {currentFiles, type FileTable, filesOfRecord, renderAgain, renderFiles} from '#services/files'
import {type JobRunner, planJob} from '#services/jobs'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {itemPlaces} from './agenda-item.store.ts'
import {enclosureNumber, itemNumbers, itemSubject, readEnclosuresJob} from './agenda-item.ts'
import {enclosureSource} from './agenda-search.store.ts'
import {itemById, nextToReadAgain, unreadEnclosures} from './papers.store.ts'

/** Twelve files named เอกสาร.pdf can then be told apart, and sort as the agenda does. */
export async function numberedName(db: Reader, file: FileTable, name: string): Promise<string> {
  const {meetingId} = await itemById(db, file.subjectId)
  const number = itemNumbers(await itemPlaces(db, meetingId)).get(file.subjectId)
  if (!number) return name
  const at = currentFiles(await filesOfRecord(db, itemSubject, file.subjectId)).findIndex(({id}) => id === file.id)
  return `${at < 0 ? `${number} ฉบับเดิม` : enclosureNumber(number, at)} ${name}`
}

/** The renditions of these enclosures. Those that were not read yet are read now, and entered into the search. */
export const readEnclosures = (
  deps: Deps,
  caller: Caller,
  files: readonly FileTable[],
  progress = (_done: number) => {},
) => renderFiles(deps, caller, files, {progress, stored})

async function stored(tx: Tx, file: FileTable, isChanged: boolean): Promise<void> {
  await enclosureSource.index?.follow(tx, [{subject: 'File', subjectId: file.id}])
  if (!isChanged) return
  const item = await itemById(tx.db, file.subjectId)
  if (item.toldOn !== null)
    await recordAgendaChange(tx, item, {kind: 'paperPages', titleBefore: item.title, titleAfter: item.title})
}

/** The only place where an enclosure's rendition is replaced. */
async function readAgain(deps: Deps, caller: Caller, file: FileTable): Promise<void> {
  await renderAgain(deps, caller, file, {stored})
}

/** A listener, so that enclosures are read by whichever way they came to an item. */
export async function planReading({db}: Tx, events: readonly Recorded[]): Promise<void> {
  const brings = /^files\.file\.attached$|\.(added|carried-over)$/
  const itemIds = events.flatMap(({type, subjectId}) => (brings.test(type) ? subjectId : []))
  if (itemIds.length > 0 && (await unreadEnclosures(db, itemIds)).length > 0)
    await planJob(db, {kind: readEnclosuresJob, slot: readEnclosuresJob})
}

/** Reads new enclosures first, then those that are due again, and plans its own next run. */
export const readNewEnclosures: JobRunner = async (deps, {caller, signal}) => {
  const begunAt = deps.clock.now()
  while (!signal.aborted) {
    const files = await unreadEnclosures(deps.db, null)
    const next = await nextToReadAgain(deps.db)
    if (files.length > 0) await readEnclosures(deps, caller, files)
    else if (next?.retryAt && next.retryAt <= begunAt) await readAgain(deps, caller, next)
    else {
      if (next?.retryAt && deps.config.libreOffice)
        await planJob(deps.db, {kind: readEnclosuresJob, slot: readEnclosuresJob, runAt: next.retryAt})
      return {}
    }
  }
  return null
}
