// What the routes below a working paper share.

import {type Deps, type Tx, transact} from '#core'
import {type Ctx, callerOf, type Done, formGroup, type Routes} from '#web'
import {auditUnitNames} from '../auditor/auditor.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {crumbsTo} from './paper-index.page.ts'
import {paperFileOf, paperInFile, paperOf} from './read-paper.ts'
import {paperPath} from './working-paper.ts'

export const papersRoute = `${engagementsPath}/:id/papers`
export const paperRoute = `${papersRoute}/:paperId`

export async function unitNameOf(deps: Deps, unitId: string): Promise<string> {
  return (await auditUnitNames(deps.db, [unitId])).get(unitId) ?? ''
}

/** Forms below a paper. Each is named by its message `paper.said.<name>`. */
export const paperForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'paper',
    flashOf: (name) => `paper.said.${name}`,
    load: (ctx) => paperInFile(ctx, deps),
    above: ({engagement, paper}, t) => [
      ...crumbsTo(engagement, t),
      {label: `${paper.reference} ${paper.title}`, href: paperPath(paper)},
    ],
  })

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
