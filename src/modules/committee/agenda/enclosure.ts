// An item's enclosures: the pages and text that are read from them.
import type {Caller, Deps, Recorded, Tx} from '#core'
import {type FileTable, renderFiles} from '#services/files'
import {type JobRunner, planJob} from '#services/jobs'
import {planNumbering} from '../pack/pack.listener.ts'
import {readEnclosuresJob} from './agenda-item.ts'
import {enclosureSource} from './agenda-search.store.ts'
import {unreadEnclosures} from './papers.store.ts'

/** The renditions of these enclosures. Those that were not read yet are read now, and entered into the search. */
export const readEnclosures = (
  deps: Deps,
  caller: Caller,
  files: readonly FileTable[],
  progress = (_done: number) => {},
) =>
  renderFiles(deps, caller, files, {
    progress,
    async stored(tx, file) {
      await enclosureSource.index?.follow(tx, [{subject: 'File', subjectId: file.id}])
      await planNumbering(tx, [file])
    },
  })

/** A listener, so that enclosures are read by whichever way they came to an item. */
export async function planReading({db}: Tx, events: readonly Recorded[]): Promise<void> {
  const brings = /^files\.file\.attached$|\.(added|carried-over)$/
  const itemIds = events.flatMap(({type, subjectId}) => (brings.test(type) ? subjectId : []))
  if (itemIds.length > 0 && (await unreadEnclosures(db, itemIds)).length > 0)
    await planJob(db, {kind: readEnclosuresJob, slot: readEnclosuresJob})
}

export const readNewEnclosures: JobRunner = async (deps, {caller, signal}) => {
  while (!signal.aborted) {
    const files = await unreadEnclosures(deps.db, null)
    if (files.length === 0) return {}
    await readEnclosures(deps, caller, files)
  }
  return null
}
