// What the forms below a finding share.
import {type Action, can, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {type Ctx, formGroup, type Routes} from '#web'
import {crumbsToFinding, findingName} from './finding.page.ts'
import {findingOf} from './finding.routes.ts'
import type {FindingRow} from './finding.store.ts'
import {findingPath, findingsPath} from './finding.ts'

/** A `load` for the finding that `:id` names, for those who may do this with it. */
export const loadFinding = (deps: Deps, action: Action<'Finding'>) => async (ctx: Ctx) => {
  const row = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Finding', row)) throw forbidden()
  return row
}

/** Forms for those who draft findings. Their messages are `finding.<name>.*`. */
export const findingForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'finding',
    keyOf: (name) => `finding.${name}`,
    load: loadFinding(deps, 'draft'),
    above: crumbsToFinding,
  })

/** The part of a form that carries the finding's version and has its name as the lead. */
export const aboutFinding = {
  version: (row: FindingRow) => row.version,
  page: (row: FindingRow, t: Translate) => ({lead: findingName(row, t)}),
}

export const boardCrumb = (t: Translate) => ({label: t('followUp.board.title'), href: findingsPath})

/** The breadcrumbs of a form that is reached from the board. */
export const crumbsFromBoard = ({id, title}: Pick<FindingRow, 'id' | 'title'>, t: Translate) => [
  boardCrumb(t),
  {label: title, href: findingPath(id)},
]

/** A letter's form asks why once it has a number. Sent without that field, it is a stale first entry, which conflicts. */
export const reasonIfNumbered = (letter: string | null, {method, state}: Ctx) =>
  letter === null || (method === 'POST' && state.body.reason === undefined) ? {reason: null} : {}
