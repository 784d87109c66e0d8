// Loaders, breadcrumbs and options shared by the forms under a finding's URL.
import {type Action, can, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {type Ctx, formGroup, type Routes} from '#web'
import {findingName, findingSubpageCrumbs} from './finding.page.ts'
import {loadRequestedFinding} from './finding.routes.ts'
import type {FindingRow} from './finding.store.ts'
import {findingPath, findingsPath} from './finding.ts'

/**
 * Creates a form's `load` function, which loads the finding named by `:id` and requires the permission for `action`.
 */
export const loadFinding = (deps: Deps, action: Action<'Finding'>) => async (ctx: Ctx) => {
  const row = await loadRequestedFinding(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Finding', row)) throw forbidden()
  return row
}

/** Forms for those who draft findings. Their messages are `finding.<name>.*`. */
export const createFindingFormGroup = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'finding',
    keyOf: (name) => `finding.${name}`,
    load: loadFinding(deps, 'draft'),
    above: findingSubpageCrumbs,
  })

/** Form options that carry the finding's version and show its name as the page's introduction. */
export const findingFormOptions = {
  version: (row: FindingRow) => row.version,
  page: (row: FindingRow, t: Translate) => ({lead: findingName(row, t)}),
}

export const findingsBoardCrumb = (t: Translate) => ({label: t('engagement.tab.findings'), href: findingsPath})

/** Builds the breadcrumbs for a finding's form: the follow-up board, then the finding. */
export const buildFindingFormCrumbs = (row: FindingRow, t: Translate) => [
  findingsBoardCrumb(t),
  {label: findingName(row, t), href: findingPath(row.id)},
]

/**
 * Hides the reason field of a form that records a letter's number, unless an existing number is being corrected. A POST
 * without the field comes from a form opened before the letter had a number. It is treated as a first entry, so the
 * user gets a conflict error rather than 'reason required'.
 */
export const hideReasonUnlessCorrecting = (letter: string | null, {method, state}: Ctx) =>
  letter === null || (method === 'POST' && state.body.reason === undefined) ? {reason: null} : {}
