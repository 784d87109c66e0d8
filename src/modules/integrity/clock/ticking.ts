// The clocks that are not met yet, in all dockets that somebody may read.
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

/** `isOnly`: no other step can meet the clock now, so opening this step's form decides nothing for the reader. */
export type NextStep = {kind: StepName; by: Exclude<Action, 'read'>; href: string; isOnly: boolean}

/** The step that meets a clock, if it can be taken now: one that is next before one that is only possible. */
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

/** `place`: of the accused, where there are several. */
type Ticking = {clock: Clock; way: NextStep | null; place: number | null}
/** `payerUntold`: the accused whose payer has still to be told of an order. */
export type Watched = {docket: UnderWay; clocks: Ticking[]; payerUntold: string[]}

export const clocksOnPage = (docketId: string): string => `${docketPath(docketId)}#clocks`

/** A complainant may still have to be told of a docket that was closed. */
const daysAfterClosing = 30
const docketsAtOnce = 5000

type CachedClocks = {today: Day; dockets: Map<string, {changes: number} & Omit<Watched, 'docket'>>}

/** By database. Only a docket that has changed is read anew; who may read it is asked every time. */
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
