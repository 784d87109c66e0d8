import type {Deps} from '#core'
import {loadActorByUsername} from '#services/accounts'

/** Returns an account's permissions, for the calculations of records of which no account sees all. */
export const loadAbility = async (deps: Deps, account: string) =>
  deps.abilityOf(await loadActorByUsername(deps, account))
