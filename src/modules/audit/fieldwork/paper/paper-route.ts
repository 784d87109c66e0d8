// What the routes below a working paper share.

import type {Deps, Translate} from '#core'
import {formGroup, type Routes} from '#web'
import {auditUnitNames} from '../../planning/auditor/auditor.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {crumbsTo} from './paper-index.page.ts'
import {paperInFile} from './read-paper.ts'
import {paperPath} from './working-paper.ts'

export const papersRoute = `${engagementsPath}/:id/papers`
export const paperRoute = `${papersRoute}/:paperId`

export async function unitNameOf(deps: Deps, unitId: string): Promise<string> {
  return (await auditUnitNames(deps.db, [unitId])).get(unitId) ?? ''
}

export const crumbsToPaper = ({engagement, paper}: Awaited<ReturnType<typeof paperInFile>>, t: Translate) => [
  ...crumbsTo(engagement, t),
  {label: `${paper.reference} ${paper.title}`, href: paperPath(paper)},
]

/** Forms below a paper. Each is named by its message `paper.said.<name>`. */
export const paperForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'paper',
    flashOf: (name) => `paper.said.${name}`,
    load: (ctx) => paperInFile(ctx, deps),
    above: crumbsToPaper,
  })
