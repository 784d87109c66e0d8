// Paths, breadcrumbs and form setup shared by the routes under a working paper's URL.

import type {Deps, Translate} from '#core'
import {loadOfficeNames} from '#services/signatures'
import {formGroup, type Routes} from '#web'
import {withAgencyNamesAsOf} from '../agency/engagement-agency.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {workingPaperListCrumbs} from './paper-index.page.ts'
import {loadWorkingPaperWithEngagement, type WorkingPaperDetails} from './read-paper.ts'
import {workingPaperPath} from './working-paper.ts'

export const workingPapersRoute = `${engagementsPath}/:id/papers`
export const workingPaperRoute = `${workingPapersRoute}/:paperId`

/**
 * Replaces the current names of the audit unit and the audited agency with the names they had when the preparer signed
 * the working paper.
 */
export async function withUnitNamesAsOfSignOff(deps: Deps, read: WorkingPaperDetails) {
  const day = read.paper.state === 'draft' ? null : read.paper.preparedOn
  const {unit: unitName} = await loadOfficeNames(deps, deps.db, read.engagement.unitId, day)
  return {read: {...read, engagement: await withAgencyNamesAsOf(deps.db, read.engagement, day)}, unitName}
}

export const buildWorkingPaperCrumbs = (
  {engagement, paper}: Awaited<ReturnType<typeof loadWorkingPaperWithEngagement>>,
  t: Translate,
) => [
  ...workingPaperListCrumbs(engagement, t),
  {label: `${paper.reference} ${paper.title}`, href: workingPaperPath(paper)},
]

/**
 * Creates the form group for a working paper's forms. A form's name selects its success message, `paper.said.<name>`.
 */
export const createWorkingPaperFormGroup = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'paper',
    flashOf: (name) => `paper.said.${name}`,
    load: (ctx) => loadWorkingPaperWithEngagement(ctx, deps),
    above: buildWorkingPaperCrumbs,
  })
