// What the routes below a working paper share.

import {type Deps, type Tx, transact} from '#core'
import {type Ctx, callerOf, type Done} from '#web'
import {auditUnitNames} from '../auditor/auditor.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {paperFileOf, paperOf} from './read-paper.ts'
import {paperPath} from './working-paper.ts'

export const papersRoute = `${engagementsPath}/:id/papers`
export const paperRoute = `${papersRoute}/:paperId`

export async function unitNameOf(deps: Deps, unitId: string): Promise<string> {
  return (await auditUnitNames(deps.db, [unitId])).get(unitId) ?? ''
}

/** Changes the paper named by the address and returns to its page. */
export async function changePaper(
  ctx: Ctx,
  deps: Deps,
  text: string,
  act: (tx: Tx, engagementId: string, paperId: string) => Promise<void>,
): Promise<Done> {
  const {engagement} = await paperFileOf(ctx, deps)
  const paper = await paperOf(ctx, deps, engagement.id)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, engagement.id, paper.id)
    return paperPath(paper)
  })
  return {location, flash: {key: text}}
}
