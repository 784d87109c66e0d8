import {type Caller, console as consoleActor, type Parts} from '#core'

/** The command line as a caller. */
export async function consoleCaller(parts: Parts): Promise<Caller> {
  const actor = consoleActor('test')
  return {actor, ability: await parts.abilityOf(actor), address: null, requestId: null}
}
