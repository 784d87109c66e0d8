// The people of the example act through the same actions as the pages, with their accounts and on a given day.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {clockAt, clockOn} from '#lib'
import {actorNamed} from '#services/accounts'
import type {Day} from '#thai'

export async function callerOf(deps: Deps, actor: Caller['actor']): Promise<Caller> {
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}

export const callerNamed = async (deps: Deps, account: string) => callerOf(deps, await actorNamed(deps, account))

/** Runs `act` as the holder of an account, by the clock of `deps`. */
export async function as<T>(deps: Deps, account: string, act: (tx: Tx) => Promise<T>): Promise<T> {
  return transact(deps, await callerNamed(deps, account), act)
}

export type Acting = <T>(account: string, act: (tx: Tx, deps: Deps, self: string) => Promise<T>) => Promise<T>

/** Runs `act` as the holder of an account on a day. `self` is the id of the official the account belongs to. */
export function actingOn(deps: Deps, day: string): Acting {
  const then = {...deps, clock: clockOn(day)}
  return async (account, act) => {
    const actor = await actorNamed(then, account)
    const caller = await callerOf(then, actor)
    return transact(then, caller, (tx) => act(tx, then, actor.officialId ?? ''))
  }
}

/** Pretends it is another day, so that the demo can write the past through the same actions as the present. */
export const onDay = (deps: Deps, day: Day): Deps => ({
  ...deps,
  clock: clockAt(day, `${day}T03:00:00.000Z`),
})
