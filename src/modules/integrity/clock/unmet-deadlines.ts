// Loads and caches the unmet deadlines of all dockets that a user may read.
import {type Caller, type Deps, inBatches, yieldToEventLoop} from '#core'
import {addDays, type Day} from '#thai'
import {canAccessSomeDocket, type DocketAction} from '../docket/access.store.ts'
import type {DocketStepName} from '../docket/details.ts'
import {loadDossiers} from '../docket/docket.store.ts'
import {docketPath, newStepPath} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {findDocketStepKind} from '../kinds.ts'
import {loadDisciplineLaw} from '../law.ts'
import {findOrderToNotifyToPayingOffice} from '../penalty/case-status.ts'
import {getStepAvailability} from '../step/step.actions.ts'
import {type ActiveDocket, docketsById, listActiveDockets} from './clock.store.ts'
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
type UnmetDeadline = {clock: DocketDeadline; way: DeadlineStepLink | null; place: number | null}
/**
 * A docket with its unmet deadlines. `payerUntold` lists the accused whose paying office has yet to be notified of an
 * order.
 */
export type DocketWithDeadlines = {docket: ActiveDocket; clocks: UnmetDeadline[]; payerUntold: string[]}

export const docketDeadlinesAnchor = (docketId: string): string => `${docketPath(docketId)}#clocks`

/**
 * The number of days for which a closed docket is still tracked, because its complainant may still have to be notified.
 */
const daysAfterClosing = 30
const batchSize = 5000

type CachedClocks = {today: Day; dockets: Map<string, {changes: number} & Omit<DocketWithDeadlines, 'docket'>>}

/**
 * The cached deadlines for each database. Only changed dockets are reloaded, but permissions are checked on every
 * request.
 */
const cache = new WeakMap<object, CachedClocks>()

export async function listDocketsWithDeadlines(deps: Deps, caller: Caller): Promise<DocketWithDeadlines[]> {
  if (!canAccessSomeDocket(caller.ability)) return []
  const {db} = deps
  const today = deps.clock.today()
  const key = db.getExecutor().adapter
  const rows = await listActiveDockets(db, caller.ability, addDays(today, -daysAfterClosing))
  if (cache.get(key)?.today !== today) cache.set(key, {today, dockets: new Map()})
  const {dockets} = cache.get(key) as CachedClocks
  const stale = rows.filter(({id, changes}) => dockets.get(id)?.changes !== Number(changes))
  await inBatches(
    stale,
    async (some) => {
      const changes = new Map(some.map((row) => [row.id, Number(row.changes)]))
      const [law, found] = await Promise.all([loadDisciplineLaw({deps, db}), docketsById(db, [...changes.keys()])])
      for (const [at, dossier] of (await loadDossiers(db, found)).entries()) {
        const {id} = dossier.docket
        dockets.set(id, {
          changes: changes.get(id) ?? 0,
          clocks: listUnmetDeadlines(dossier, listDocketDeadlines(dossier, law, today), today),
          payerUntold: dossier.accused
            .filter((who) => findOrderToNotifyToPayingOffice({...dossier, who}))
            .map((who) => who.id),
        })
        if (at % 100 === 99) await yieldToEventLoop()
      }
    },
    batchSize,
  )
  return rows.map((docket) => {
    const {clocks = [], payerUntold = []} = dockets.get(docket.id) ?? {}
    return {docket, clocks, payerUntold}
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
