// An item's enclosures: the pages and text that are read from them.
import type {Caller, Deps, Recorded, Tx} from '#core'
import {type FileTable, renderAgain, renderFiles} from '#services/files'
import {planJob} from '#services/jobs'
import {planNumbering} from '../pack/pack.listener.ts'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {readEnclosuresJob} from './agenda-item.ts'
import {enclosureSource} from './agenda-search.store.ts'
import {itemById, unreadEnclosures} from './papers.store.ts'

/** The renditions of these enclosures. Those that were not read yet are read now, and entered into the search. */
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

/** A listener, so that enclosures are read by whichever way they came to an item. */
export async function planReading({db}: Tx, events: readonly Recorded[]): Promise<void> {
  const brings = /^files\.file\.attached$|\.(added|carried-over)$/
  const itemIds = events.flatMap(({type, subjectId}) => (brings.test(type) ? subjectId : []))
  if (itemIds.length > 0 && (await unreadEnclosures(db, itemIds)).length > 0)
    await planJob(db, {kind: readEnclosuresJob, slot: readEnclosuresJob})
}
