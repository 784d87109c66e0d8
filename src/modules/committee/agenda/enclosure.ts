// Extracts the pages and text of an agenda item's enclosures.
import type {Caller, Deps, Recorded, Tx} from '#core'
import {type FileTable, renderAgain, renderFiles} from '#services/files'
import {planJob} from '#services/jobs'
import {planNumbering} from '../pack/pack.listener.ts'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {readEnclosuresJob} from './agenda-item.ts'
import {enclosureSource} from './agenda-search.store.ts'
import {itemById, unreadEnclosures} from './papers.store.ts'

/**
 * Returns the renditions (pages and text) of these enclosures. Unprocessed files are rendered now and added to the
 * search index.
 */
export const readEnclosures = (
  deps: Deps,
  caller: Caller,
  files: readonly FileTable[],
  progress = (_done: number) => {},
) => renderFiles(deps, caller, files, {progress, stored})

async function stored(tx: Tx, file: FileTable, isChanged: boolean): Promise<void> {
  await enclosureSource.index?.follow(tx, [{subject: 'File', subjectId: file.id}])
  await planNumbering(tx, [file])
  if (!isChanged) return
  const item = await itemById(tx.db, file.subjectId)
  if (item.toldOn !== null)
    await recordAgendaChange(tx, item, {kind: 'paperPages', titleBefore: item.title, titleAfter: item.title})
}

export const readAgain = (deps: Deps, caller: Caller, file: FileTable) => renderAgain(deps, caller, file, {stored})

/**
 * Schedules the job that renders new enclosures. This is an event listener, so that it covers every way in which an
 * item gets files.
 */
export async function planReading({db}: Tx, events: readonly Recorded[]): Promise<void> {
  const brings = /^files\.file\.attached$|\.(added|carried-over)$/
  const itemIds = events.flatMap(({type, subjectId}) => (brings.test(type) ? subjectId : []))
  if (itemIds.length > 0 && (await unreadEnclosures(db, itemIds)).length > 0)
    await planJob(db, {kind: readEnclosuresJob, slot: readEnclosuresJob})
}
