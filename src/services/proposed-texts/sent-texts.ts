// Tells the owner of a text that was already sent when its source changes. The sent text itself never changes.
import {
  type Ability,
  type Deps,
  filterListenerEvents,
  type Listener,
  type Module,
  type Reader,
  recordKinds,
} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import {listBases, listOutdatedRecords, loadRecords, updateBasis} from './basis.store.ts'
import {toBasis} from './basis.ts'
import type {ProposedTexts} from './proposed-texts.ts'

export const changedSourcePath = (texts: string, id: string): string => `/changed-sources/${texts}/${id}`

export const listProposedTexts = async (modules: readonly Module[]): Promise<ProposedTexts[]> =>
  (await Promise.all(modules.map(({proposedTexts}) => proposedTexts?.read() ?? []))).flat()

export const loadSentRecords = async (db: Reader, texts: ProposedTexts, ids: Iterable<string>, ability?: Ability) =>
  (await loadRecords(db, texts, ids, ability)).filter((row) => !texts.isOpen(row as never))

/** Pairs each stored basis of a sent record with today's proposal. */
export async function compareWithSource(deps: Deps, db: Reader, texts: ProposedTexts, row: {id: string}) {
  const proposals = new Map((await texts.read(deps, db, row as never)).map(({part, proposal}) => [part, proposal]))
  return (await listBases(db, texts.name, [row.id])).map((basis) => {
    const proposal = proposals.get(basis.part) ?? null
    const hashes = toBasis(proposal)
    return {basis, proposal, hasChanged: hashes !== basis.lineHashes && hashes !== basis.notedHashes}
  })
}

/** Finds the page that shows how the source of one of these sent records has changed, if nobody has noted that yet. */
export async function findChangedSourcePath(db: Reader, {name}: {name: string}, ids: readonly string[]) {
  const outdated = (await listOutdatedRecords(db)).find(({texts, recordId}) => texts === name && ids.includes(recordId))
  return outdated ? changedSourcePath(name, outdated.recordId) : null
}

export const createSourceListeners = (deps: Deps): Listener[] =>
  deps.modules.flatMap(({proposedTexts}) => {
    if (!proposedTexts?.hears) return []
    return {
      hears: proposedTexts.hears,
      async listen({db}, events) {
        for (const texts of await proposedTexts.read()) {
          const heard = texts.touchedBy ? filterListenerEvents(texts.touchedBy, events) : []
          if (!texts.touchedBy || heard.length === 0) continue
          const bases = await listBases(db, texts.name, new Set(await texts.touchedBy.ids(db, heard)))
          for (const row of await loadSentRecords(db, texts, new Set(bases.map(({recordId}) => recordId))))
            for (const {basis, hasChanged} of await compareWithSource(deps, db, texts, row))
              if (Number(hasChanged) !== basis.isOutdated)
                await updateBasis(db, basis.id, {isOutdated: Number(hasChanged)})
        }
      },
    } satisfies Listener
  })

export const listChangedSourceTasks: TaskLoader = async (deps, {ability}) => {
  const outdated = Map.groupBy(await listOutdatedRecords(deps.db), ({texts}) => texts)
  if (outdated.size === 0) return []
  const tasks: Task[] = []
  for (const texts of await listProposedTexts(deps.modules)) {
    const rows = await loadSentRecords(
      deps.db,
      texts,
      outdated.get(texts.name)?.map((it) => it.recordId) ?? [],
      ability,
    )
    const ids = rows.map(({id}) => id)
    const kind = recordKinds(deps).get(texts.record)
    const names = ids.length > 0 ? await kind?.names?.(deps.db, ids, 'th') : undefined
    for (const id of ids) {
      const name = names?.get(id)
      const about = name ? {key: 'proposedText.about', values: {name}} : {key: kind?.label ?? 'proposedText.task'}
      tasks.push({label: {key: 'proposedText.task'}, about, href: changedSourcePath(texts.name, id), secret: true})
    }
  }
  return tasks
}
