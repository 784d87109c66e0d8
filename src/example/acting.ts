// The people of the example act through the same actions as the pages, with their accounts and on a given day.

import {type Deps, type Tx, transact} from '#core'
import {clockOn} from '#lib'
import {actorNamed} from '#services/accounts'

export type Acting = <T>(account: string, act: (tx: Tx, deps: Deps, self: string) => Promise<T>) => Promise<T>

/** Runs `act` as the holder of an account on a day. `self` is the id of the official the account belongs to. */
export function actingOn(deps: Deps, day: string): Acting {
  const then = {...deps, clock: clockOn(day)}
  return async (account, act) => {
    const actor = await actorNamed(then, account)
    const caller = {actor, ability: await then.abilityOf(actor), address: null, requestId: null}
    return transact(then, caller, (tx) => act(tx, then, actor.officialId ?? ''))
  }
}
