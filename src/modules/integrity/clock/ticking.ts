// Loads and caches the unmet deadlines of all dockets that a user may read.
import {type Caller, type Deps, inBatches, yieldToEventLoop} from '#core'
import {addDays, type Day} from '#thai'
import {type Action, maySome} from '../docket/access.store.ts'
import type {StepName} from '../docket/details.ts'
import {dossiersOf} from '../docket/docket.store.ts'
import {docketPath, newStepPath} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {kindOf} from '../kinds.ts'
import {lawOf} from '../law.ts'
import {orderForPayer} from '../penalty/course.ts'
import {whenOf} from '../step/step.actions.ts'
import {docketsById, docketsUnderWay, type UnderWay} from './clock.store.ts'
import {type Clock, clockKindOf} from './clock.ts'
import {clocksOf} from './clocks.ts'

/**
 * A link to the step that meets a deadline. `isOnly` means that no other step can meet it now, so its form can be
 * opened directly.
 */
export type NextStep = {kind: StepName; by: Exclude<Action, 'read'>; href: string; isOnly: boolean}

/**
 * Finds a step that meets the deadline and can be taken now, preferring an expected next step to one that is merely
 * possible.
 */
export function linkOf(dossier: Dossier, {name, accusedId}: Clock, today: Day): NextStep | null {
  const candidates = clockKindOf(name).steps.flatMap((step) => {
    const kind = kindOf(step)
    if (!kind?.by) return []
    const whom = kind.about === 'docket' ? [null] : dossier.accused.filter(({id}) => (accusedId ?? id) === id)
    return whom.map((who) => ({kind, who, when: whenOf(kind, {...dossier, who, today})}))
  })
  const {kind, who} = candidates.find(({when}) => when === 'next') ?? candidates.find(({when}) => when) ?? {}
  if (!kind?.by) return null
  const isOnly = candidates.filter(({when}) => when).length === 1
  return {kind: kind.kind, by: kind.by, href: newStepPath(dossier.docket.id, kind.kind, who?.id), isOnly}
}

/**
 * An unmet deadline with the step that meets it (`way`). `place` is the accused's number in a docket with several
 * accused.
 */
type Ticking = {clock: Clock; way: NextStep | null; place: number | null}
/**
 * A docket with its unmet deadlines. `payerUntold` lists the accused whose paying office has yet to be notified of an
 * order.
 */
export type Watched = {docket: UnderWay; clocks: Ticking[]; payerUntold: string[]}

export const clocksOnPage = (docketId: string): string => `${docketPath(docketId)}#clocks`

/**
 * The number of days for which a closed docket is still tracked, because its complainant may still have to be notified.
 */
const daysAfterClosing = 30
const docketsAtOnce = 5000

type CachedClocks = {today: Day; dockets: Map<string, {changes: number} & Omit<Watched, 'docket'>>}

/**
 * The cached deadlines for each database. Only changed dockets are reloaded, but permissions are checked on every
 * request.
 */
const cache = new WeakMap<object, CachedClocks>()

export async function watchedBy(deps: Deps, caller: Caller): Promise<Watched[]> {
  if (!maySome(caller.ability)) return []
  const {db} = deps
  const today = deps.clock.today()
  const key = db.getExecutor().adapter
  const rows = await docketsUnderWay(db, caller.ability, addDays(today, -daysAfterClosing))
  if (cache.get(key)?.today !== today) cache.set(key, {today, dockets: new Map()})
  const {dockets} = cache.get(key) as CachedClocks
  const stale = rows.filter(({id, changes}) => dockets.get(id)?.changes !== Number(changes))
  await inBatches(
    stale,
    async (some) => {
      const changes = new Map(some.map((row) => [row.id, Number(row.changes)]))
      const [law, found] = await Promise.all([lawOf({deps, db}), docketsById(db, [...changes.keys()])])
      for (const [at, dossier] of (await dossiersOf(db, found)).entries()) {
        const {id} = dossier.docket
        dockets.set(id, {
          changes: changes.get(id) ?? 0,
          clocks: tickingIn(dossier, clocksOf(dossier, law, today), today),
          payerUntold: dossier.accused.filter((who) => orderForPayer({...dossier, who})).map((who) => who.id),
        })
        if (at % 100 === 99) await yieldToEventLoop()
      }
    },
    docketsAtOnce,
  )
  return rows.map((docket) => {
    const {clocks = [], payerUntold = []} = dockets.get(docket.id) ?? {}
    return {docket, clocks, payerUntold}
  })
}

const tickingIn = (dossier: Dossier, clocks: Clock[], today: Day): Ticking[] =>
  clocks
    .filter(({metOn}) => metOn === null)
    .map((clock) => ({
      clock,
      way: linkOf(dossier, clock, today),
      place: (dossier.accused.length > 1 && dossier.accused.findIndex(({id}) => id === clock.accusedId) + 1) || null,
    }))
