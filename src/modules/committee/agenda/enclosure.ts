// Extracts the pages and text of an agenda item's enclosures.
import type {Caller, Deps, RecordedEvent, Tx} from '#core'
import {type FileTable, loadOrCreateFileRenditions, retryRendition} from '#services/files'
import {scheduleJob} from '#services/jobs'
import {schedulePackNumbering} from '../pack/pack.listener.ts'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {renderEnclosuresJobName} from './agenda-item.ts'
import {enclosureSearchSource} from './agenda-search.store.ts'
import {agendaItemById, listUnrenderedEnclosures} from './papers.store.ts'

/**
 * Returns the renditions (pages and text) of these enclosures. Unprocessed files are rendered now and added to the
 * search index.
 */
export const renderEnclosures = (
  deps: Deps,
  caller: Caller,
  files: readonly FileTable[],
  progress = (_done: number) => {},
) => loadOrCreateFileRenditions(deps, caller, files, {progress, stored: onRenditionStored})

async function onRenditionStored(tx: Tx, file: FileTable, isChanged: boolean): Promise<void> {
  await enclosureSearchSource.index?.follow(tx, [{subject: 'File', subjectId: file.id}])
  await schedulePackNumbering(tx, [file])
  if (!isChanged) return
  const item = await agendaItemById(tx.db, file.subjectId)
  if (item.toldOn !== null)
    await recordAgendaChange(tx, item, {kind: 'paperPages', titleBefore: item.title, titleAfter: item.title})
}

export const rerenderEnclosure = (deps: Deps, caller: Caller, file: FileTable) =>
  retryRendition(deps, caller, file, {stored: onRenditionStored})

/**
 * Schedules the job that renders new enclosures. This is an event listener, so that it covers every way in which an
 * item gets files.
 */
export async function scheduleEnclosureRendering({db}: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const brings = /^files\.file\.attached$|\.(added|carried-over)$/
  const itemIds = events.flatMap(({type, subjectId}) => (brings.test(type) ? subjectId : []))
  if (itemIds.length > 0 && (await listUnrenderedEnclosures(db, itemIds)).length > 0)
    await scheduleJob(db, {kind: renderEnclosuresJobName, slot: renderEnclosuresJobName})
}
