// The people of the example act through the same actions as the pages, with their accounts and on a given day.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {type Clock, clockAt, clockOn} from '#lib'
import {actorNamed} from '#services/accounts'
import {bangkokDay, type Day} from '#thai'

export async function callerOf(deps: Deps, actor: Caller['actor']): Promise<Caller> {
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}

export const callerNamed = async (deps: Deps, account: string) => callerOf(deps, await actorNamed(deps, account))

/** Runs `act` as the holder of an account, by the clock of `deps`. */
export async function as<T>(deps: Deps, account: string, act: (tx: Tx) => Promise<T>): Promise<T> {
  return transact(deps, await callerNamed(deps, account), act)
}

/** A day that is counted from the start of a year or round may be ahead. A story that can wait stops there. */
export const hasCome = (deps: Deps, day: Day): boolean => day <= deps.clock.today()

/** What other stories build on cannot wait, and is done today. */
export const todayAtLatest = (deps: Deps, day: Day): Day => (hasCome(deps, day) ? day : deps.clock.today())

const morningOf = (day: Day): string => `${day}T03:00:00.000Z`

/** A clock on that day's morning. For a day after the real date the instants stay real, so that later changes follow them. */
function pastClock(day: Day): Clock {
  const real = clockOn(day)
  return day < bangkokDay(real.now()) ? clockAt(day, morningOf(day)) : real
}

/** Returns the instant that a record's history shows, if the event's own instant `at` is not on the day of the story. */
export function storyInstantOf(clock: Clock, at: string): string | undefined {
  const day = clock.today()
  if (bangkokDay(at) === day) return undefined
  return bangkokDay(clock.now()) === day ? clock.now() : morningOf(day)
}

export type Acting = <T>(account: string, act: (tx: Tx, deps: Deps, self: string) => Promise<T>) => Promise<T>

/** Runs `act` as the holder of an account on a day, today at the latest. `self` is the id of the holder's file. */
export function actingOn(deps: Deps, day: string): Acting {
  const then = {...deps, clock: pastClock(todayAtLatest(deps, day))}
  return async (account, act) => {
    const actor = await actorNamed(then, account)
    const caller = await callerOf(then, actor)
    return transact(then, caller, (tx) => act(tx, then, actor.officialId ?? ''))
  }
}

/** Pretends it is an earlier day, so that the demo can write the past through the same actions as the present. */
export function onDay(deps: Deps, plannedOn: Day): Deps {
  const day = todayAtLatest(deps, plannedOn)
  return {...deps, clock: clockAt(day, morningOf(day))}
}
