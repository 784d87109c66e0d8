// What 'my work' shows of dockets. That page is seen over one's shoulder, so it has references and steps, never names.
import type {Caller, Deps} from '#core'
import type {Task, Tile} from '#services/tasks'
import type {Day} from '#thai'
import {complaintsPath, docketPath, newStepPath} from '../docket/docket.ts'
import type {UnderWay} from './clock.store.ts'
import {type Clock, clockState, clocksPath, isOpen} from './clock.ts'
import {type Watched, watchedBy} from './ticking.ts'

/** The others stand on the page of the clocks, to which a tile leads. */
const mostTasks = 30

const cache = new WeakMap<Caller, Promise<Watched[]>>()

/** Once for the tiles and the tasks of a request. */
function watched(deps: Deps, caller: Caller): Promise<Watched[]> {
  const known = cache.get(caller) ?? watchedBy(deps, caller)
  cache.set(caller, known)
  return known
}

/** What the office or its committee has to do: a right that it may use is no duty. */
const isOwed = (clock: Clock, today: Day) =>
  (clock.whose === 'office' || clock.whose === 'committee') &&
  clock.name !== 'askReview' &&
  isOpen(clockState(clock, clock.dueOn, today))

const isHis = ({edit, investigator}: UnderWay, {whose}: Clock) => (whose === 'committee' ? investigator : edit) === 1

export async function clockTasks(deps: Deps, caller: Caller): Promise<Task[]> {
  const today = deps.clock.today()
  const dockets = await watched(deps, caller)
  const tasks = dockets.flatMap(({docket, clocks}): Task[] => {
    const about = {key: 'deadline.about', values: {reference: docket.reference}}
    const href = docketPath(docket.id)
    const own = clocks.filter(({clock}) => isOwed(clock, today) && isHis(docket, clock))
    const once = new Map(own.map(({clock}) => [`${clock.name} ${clock.dueOn}`, clock]))
    if (once.size > 0)
      return [...once.values()].map(({name, dueOn}) => ({label: {key: `deadline.${name}.name`}, about, href, dueOn}))
    const hasDuty = docket.closedOn === null && (docket.officer === 1 || docket.investigator === 1)
    return hasDuty ? [{label: {key: 'deadline.duty', values: {state: docket.state}}, about, href, dueOn: null}] : []
  })
  const dated = tasks
    .filter(({dueOn}) => dueOn !== null)
    .sort((one, other) => (`${one.dueOn}` < `${other.dueOn}` ? -1 : 1))
  const undated = [...dockets.flatMap(payerTasks), ...tasks.filter(({dueOn}) => dueOn === null)]
  return [...dated.slice(0, mostTasks), ...undated.slice(0, mostTasks)]
}

const payerTasks = ({docket, payerUntold}: Watched): Task[] =>
  (docket.edit === 1 ? payerUntold : []).map((accusedId) => ({
    label: {key: 'docket.step.payer-told'},
    about: {key: 'deadline.about', values: {reference: docket.reference}},
    href: newStepPath(docket.id, 'payer-told', accusedId),
    dueOn: null,
  }))

/** Only those that count something. */
export async function clockTiles(deps: Deps, caller: Caller): Promise<Tile[]> {
  const all = await watched(deps, caller)
  const today = deps.clock.today()
  // whoever only inquires does not answer for the office's days
  const owed = all.flatMap(({docket, clocks}) =>
    clocks.filter(({clock}) => isOwed(clock, today) && (docket.edit === docket.inquire || isHis(docket, clock))),
  )
  const overdue = owed.filter(({clock}) => clock.dueOn < today).length
  const fresh = all.filter(({docket}) => docket.assign === 1 && docket.state === 'received').length
  const tiles: Tile[] = [
    {label: {key: 'deadline.tile.overdue'}, count: overdue, href: clocksPath, tone: 'breached'},
    {label: {key: 'deadline.tile.fresh'}, count: fresh, href: complaintsPath, tone: 'due'},
    {label: {key: 'deadline.tile.running'}, count: owed.length - overdue, href: clocksPath, tone: 'neutral'},
  ]
  return tiles.filter(({count}) => count !== 0)
}
