import {type Deps, type Tx, transact} from '#core'
import {type Ctx, callerOf, type Done} from '#web'
import {knownDocket} from './access.store.ts'
import {docketPath} from './docket.ts'
import {openDocket} from './lock.ts'

/** The `submit` of a form that changes the docket of its address. Whom the change shuts out is led to his first page. */
export async function changeDocket(
  ctx: Ctx,
  deps: Deps,
  text: string,
  act: (tx: Tx, id: string) => Promise<unknown>,
): Promise<Done> {
  const {id} = (await openDocket(ctx, deps)).docket
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id)
    return (await knownDocket(tx.db, tx.ability, id)) ? docketPath(id) : '/'
  })
  return {location, flash: {key: location === '/' ? 'docket.said.shutOut' : text}}
}
