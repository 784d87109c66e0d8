import {type Deps, inWork, type Work} from '#core'
import {type Ctx, callerOf, type Done} from '#web'
import {knownDocket} from './access.store.ts'
import {docketAddress} from './docket.ts'
import {openDocket} from './held.ts'

/** The `submit` of a form that changes the docket of its address. Whom the change shuts out is led to his first page. */
export async function changeDocket(
  ctx: Ctx,
  deps: Deps,
  said: string,
  act: (work: Work, id: string) => Promise<unknown>,
): Promise<Done> {
  const {id} = (await openDocket(ctx, deps)).docket
  const location = await inWork(deps, callerOf(ctx), async (work) => {
    await act(work, id)
    return (await knownDocket(work.db, work.ability, id)) ? docketAddress(id) : '/'
  })
  return {location, said: {key: location === '/' ? 'docket.said.shutOut' : said}}
}
