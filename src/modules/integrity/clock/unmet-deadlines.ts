// Loads and caches the unmet deadlines of all dockets.
import {type Caller, type Deps, inBatches, yieldToEventLoop} from '#core'
import {pluckIds} from '#lib'
import {listRuleDeadlines} from '#modules/compliance'
import {addDays, type Day} from '#thai'
import {canAccessSomeDocket, type DocketAction} from '../docket/access.store.ts'
import type {DocketStepName} from '../docket/details.ts'
import {loadDossiers} from '../docket/docket.store.ts'
import {docketPath, newStepPath} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {findDocketStepKind} from '../kinds.ts'
import {docketDeadlineRuleIds, loadDisciplineLaw} from '../law.ts'
import {findOrderToNotifyToPayingOffice} from '../penalty/case-status.ts'
import {docketSubjectDefinitions} from '../rule-subject/subjects.ts'
import {getStepAvailability} from '../step/step.actions.ts'
import {
  type ActiveDocket,
  type ActiveDocketScope,
  countDocketChanges,
  docketsById,
  listActiveDockets,
  listDocketIdsOfAccused,
} from './clock.store.ts'
import {type DocketDeadline, getDeadlineKind} from './clock.ts'
import {listDocketDeadlines} from './clocks.ts'

/**
 * A link to the docket step that the user can take to meet a deadline. `isOnly` is true if no other available step
 * would meet it, so the step's form can be opened directly.
 */
export type DeadlineStepLink = {kind: DocketStepName; by: Exclude<DocketAction, 'read'>; href: string; isOnly: boolean}

/**
 * Finds a procedural step that can be recorded now to meet a docket's deadline. If several steps would do, the one that
 * normally comes next is preferred to an optional one.
 */
export function findStepThatMeetsDeadline(
  dossier: Dossier,
  {name, accusedId}: DocketDeadline,
  today: Day,
): DeadlineStepLink | null {
  const candidates = getDeadlineKind(name).steps.flatMap((step) => {
    const kind = findDocketStepKind(step)
    if (!kind?.by) return []
    const whom = kind.about === 'docket' ? [null] : dossier.accused.filter(({id}) => (accusedId ?? id) === id)
    return whom.map((who) => ({kind, who, when: getStepAvailability(kind, {...dossier, who, today})}))
  })
  const {kind, who} = candidates.find(({when}) => when === 'next') ?? candidates.find(({when}) => when) ?? {}
  if (!kind?.by) return null
  const isOnly = candidates.filter(({when}) => when).length === 1
  return {kind: kind.kind, by: kind.by, href: newStepPath(dossier.docket.id, kind.kind, who?.id), isOnly}
}

/**
 * A deadline in a disciplinary case that has not been met yet. `way` links to the form for the step that would meet it.
 * If the docket has several accused, `place` is the number of the one concerned.
 */
export type UnmetDeadline = {clock: DocketDeadline; way: DeadlineStepLink | null; place: number | null}
/**
 * The unmet deadlines of a docket. `payerUntold` lists the accused whose paying office has yet to be notified of an
 * order.
 */
type DocketClocks = {
  docketId: string
  clocks: UnmetDeadline[]
  accusedIds: string[]
  payerUntold: string[]
  hasInvestigator: boolean
}

export type DocketWithDeadlines = DocketClocks & {docket: ActiveDocket}

export const docketDeadlinesAnchor = (docketId: string): string => `${docketPath(docketId)}#clocks`

/** The number of days for which every closed docket is still tracked. */
const daysAfterClosing = 30
const batchSize = 5000

/** A closed docket stays active while a rule's deadline is open in it, such as that for answering the complainant. */
async function loadActiveScope(deps: Deps): Promise<ActiveDocketScope> {
  const subjects = Object.values(docketSubjectDefinitions).map(({name}) => name)
  const open = (await listRuleDeadlines(deps, docketDeadlineRuleIds)).filter(({subject}) => subjects.includes(subject))
  const ids = [...new Set(open.map(({subjectId}) => subjectId))]
  const ofAccused = await listDocketIdsOfAccused(deps.db, {ids})
  return {
    since: addDays(deps.clock.today(), -daysAfterClosing),
    owingIds: [...ids, ...ofAccused.map(({docketId}) => docketId)],
  }
}

type CachedClocks = {today: Day; dockets: Map<string, {changes: number; clocks: Promise<DocketClocks | undefined>}>}

/**
 * The cached deadlines for each database. The general cache would reload every dossier after a change to one, whereas
 * this one reloads only the changed dockets.
 */
const cache = new WeakMap<object, CachedClocks>()

async function loadClocks(deps: Deps, rows: {id: string}[], today: Day): Promise<Map<string, DocketClocks>> {
  const {db} = deps
  const found = new Map<string, DocketClocks>()
  const law = await loadDisciplineLaw({deps, db})
  async function loadBatch(ids: string[]) {
    for (const [at, dossier] of (await loadDossiers(db, await docketsById(db, ids))).entries()) {
      const {docket, accused, duties} = dossier
      found.set(docket.id, {
        docketId: docket.id,
        clocks: listUnmetDeadlines(dossier, listDocketDeadlines(dossier, law, today), today),
        accusedIds: docket.state === 'withdrawn' ? [] : pluckIds(accused),
        payerUntold: pluckIds(accused.filter((who) => findOrderToNotifyToPayingOffice({...dossier, who}))),
        hasInvestigator: duties.some(({duty, restedOn}) => duty === 'investigator' && restedOn === null),
      })
      if (at % 100 === 99) await yieldToEventLoop()
    }
  }
  await inBatches(pluckIds(rows), loadBatch, batchSize)
  return found
}

/** Lists the unmet deadlines of every active docket in the office, without checking permissions. */
export async function listAllDocketClocks(deps: Deps): Promise<DocketClocks[]> {
  const today = deps.clock.today()
  const key = deps.db.getExecutor().adapter
  const rows = await countDocketChanges(deps.db, await loadActiveScope(deps))
  if (cache.get(key)?.today !== today) cache.set(key, {today, dockets: new Map()})
  const {dockets} = cache.get(key) as CachedClocks
  const stale = rows.filter(({id, changes}) => dockets.get(id)?.changes !== Number(changes))
  if (stale.length > 0) {
    // The promises are cached, so that sources which ask at the same time share one load.
    const loading = loadClocks(deps, stale, today)
    loading.catch(() => cache.delete(key))
    for (const {id, changes} of stale)
      dockets.set(id, {changes: Number(changes), clocks: loading.then((found) => found.get(id))})
  }
  return (await Promise.all(rows.map(({id}) => dockets.get(id)?.clocks))).flatMap((clocks) => clocks ?? [])
}

/** Loads the active dockets that the user may read, by ID. */
export async function loadReadableDockets(deps: Deps, {ability}: Caller): Promise<Map<string, ActiveDocket>> {
  if (!canAccessSomeDocket(ability)) return new Map()
  const rows = await listActiveDockets(deps.db, ability, await loadActiveScope(deps))
  return new Map(rows.map((docket) => [docket.id, docket]))
}

export async function listDocketsWithDeadlines(deps: Deps, caller: Caller): Promise<DocketWithDeadlines[]> {
  const readable = await loadReadableDockets(deps, caller)
  return (readable.size > 0 ? await listAllDocketClocks(deps) : []).flatMap((clocks) => {
    const docket = readable.get(clocks.docketId)
    return docket ? {...clocks, docket} : []
  })
}

const listUnmetDeadlines = (dossier: Dossier, clocks: DocketDeadline[], today: Day): UnmetDeadline[] =>
  clocks
    .filter(({metOn}) => metOn === null)
    .map((clock) => ({
      clock,
      way: findStepThatMeetsDeadline(dossier, clock, today),
      place: (dossier.accused.length > 1 && dossier.accused.findIndex(({id}) => id === clock.accusedId) + 1) || null,
    }))
