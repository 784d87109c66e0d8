// Runs actions as a demo user on a given date, so that the example data is created by the same actions as the pages
// use.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {type Clock, fixedDateClock, fixedInstantClock} from '#lib'
import {loadActorByUsername} from '#services/accounts'
import {bangkokDay, type Day} from '#thai'

export async function buildDemoCaller(deps: Deps, actor: Caller['actor']): Promise<Caller> {
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}

export const loadDemoCallerByUsername = async (deps: Deps, account: string) =>
  buildDemoCaller(deps, await loadActorByUsername(deps, account))

/** Runs `act` in a transaction as the named account, using the clock of `deps`. */
export async function runAsAccount<T>(deps: Deps, account: string, act: (tx: Tx) => Promise<T>): Promise<T> {
  return transact(deps, await loadDemoCallerByUsername(deps, account), act)
}

/**
 * Whether `day` is today or earlier. Demo dates are often calculated from the start of a year or round, so they can
 * fall in the future. Optional demo scenarios use this check to stop before such a step.
 */
export const isTodayOrEarlier = (deps: Deps, day: Day): boolean => day <= deps.clock.today()

/** Caps a date at today, for steps that other demo scenarios depend on and that therefore cannot be skipped. */
export const capDateAtToday = (deps: Deps, day: Day): Day => (isTodayOrEarlier(deps, day) ? day : deps.clock.today())

const morningOf = (day: Day): string => `${day}T03:00:00.000Z`

/**
 * Returns a clock set to the morning of a past date. For the real date or a later one, timestamps stay real, so that
 * subsequent changes sort after them.
 */
function pastClock(day: Day): Clock {
  const real = fixedDateClock(day)
  return day < bangkokDay(real.now()) ? fixedInstantClock(day, morningOf(day)) : real
}

/**
 * Returns the timestamp to display for a backdated demo event. `at` is the real time at which the event was written,
 * and `clock` holds the simulated date. Returns undefined if `at` already falls on the simulated date.
 */
export function getBackdatedDemoTimestamp(clock: Clock, at: string): string | undefined {
  const day = clock.today()
  if (bangkokDay(at) === day) return undefined
  return bangkokDay(clock.now()) === day ? clock.now() : morningOf(day)
}

export type RunAsDemoAccount = <T>(account: string, act: (tx: Tx, deps: Deps, self: string) => Promise<T>) => Promise<T>

/**
 * Returns a function that runs `act` as an account on a date, capped at today. `self` is the ID of the account's
 * official.
 */
export function createBackdatedRunner(deps: Deps, day: string): RunAsDemoAccount {
  const then = {...deps, clock: pastClock(capDateAtToday(deps, day))}
  return async (account, act) => {
    const actor = await loadActorByUsername(then, account)
    const caller = await buildDemoCaller(then, actor)
    return transact(then, caller, (tx) => act(tx, then, actor.officialId ?? ''))
  }
}

/** Pretends it is an earlier day, so that the demo can write the past through the same actions as the present. */
export function createBackdatedDeps(deps: Deps, plannedOn: Day): Deps {
  const day = capDateAtToday(deps, plannedOn)
  return {...deps, clock: fixedInstantClock(day, morningOf(day))}
}
