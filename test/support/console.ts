import {type Caller, console as consoleActor, type Deps} from '#core'

/** The command line as a caller. */
export async function consoleCaller(deps: Deps): Promise<Caller> {
  const actor = consoleActor('test')
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}
