// Acts as somebody of the example province, on a day in the past.

import {type Deps, type Tx, transact} from '#core'
import {clockAt} from '#lib'
import {actorNamed} from '#services/accounts'
import type {Day} from '#thai'

/** Pretends it is another day, so that the demo can write the past through the same actions as the present. */
export const onDay = (deps: Deps, day: Day): Deps => ({
  ...deps,
  clock: clockAt(day, `${day}T03:00:00.000Z`),
})

export async function as<T>(deps: Deps, account: string, act: (tx: Tx) => Promise<T>): Promise<T> {
  const actor = await actorNamed(deps, account)
  return transact(deps, {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}, act)
}
