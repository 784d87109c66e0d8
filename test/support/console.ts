import {type Caller, consoleActor, type Deps} from '#core'

/** Creates a `Caller` with the identity and permissions of the command line. */
export async function consoleCaller(deps: Deps): Promise<Caller> {
  const actor = consoleActor('test')
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}
