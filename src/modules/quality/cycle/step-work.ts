// Links preparation steps to the pages where they are carried out, and detects from Mukda's records which steps are
// done.

import type {Translate} from '#core'
import {addMonths, type Day, type Lang} from '#thai'
import {assessmentPath, assessmentsPath, isSelfAssessment} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {findExternalAssessmentKind} from '../assessment/external-kind.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {qualityPath} from '../quality-tabs.ts'
import type {CycleStepTable} from './tables.ts'

/** A link to the page where a preparation step is carried out. `doneOn` is the completion date, if Mukda knows it. */
export type PreparationStepLink = {label: string; href: string; doneOn: Day | null}

type StepTaskValues = {
  kind: string /** All assessments of the unit, the latest year first. */
  rows: readonly QualityAssessmentTable[]
}

/**
 * Some preparation steps require a completed self-assessment. This is the maximum age of that self-assessment, in
 * months before the step's due date. Self-assessments are yearly, so an older one belongs to an earlier year.
 */
const selfAssessmentValidMonths = 12

/**
 * One step in preparing for an external assessment is to do a self-assessment. Finds the earliest self-assessment that
 * is recent enough to count. Picking the following year's instead would make the step look late.
 */
const findSelfAssessmentForStep = (dueOn: Day, rows: StepTaskValues['rows']) =>
  rows.findLast(
    (row) => isSelfAssessment(row) && (row.completedOn ?? '') > addMonths(dueOn, -selfAssessmentValidMonths),
  )

const stateOrder = ['answering', 'finalising', 'concluded', 'proposed', 'reported']

/**
 * Whether a step in preparing for an external assessment is done. Either a user marked it as done, or the progress of
 * the audit unit's assessments implies it.
 */
export function isPreparationStepDone(
  {assessmentId, name, dueOn, doneOn}: CycleStepTable,
  rows: StepTaskValues['rows'],
): boolean {
  if (doneOn !== null) return true
  const assessment = rows.find(({id}) => id === assessmentId)
  const known = findExternalAssessmentKind(assessment?.kind ?? '')?.steps ?? []
  const at = known.findIndex((step) => Object.values(step.name).includes(name))
  if (!assessment || at < 0) return false
  if (known[at]?.work === 'self-assessment' && findSelfAssessmentForStep(dueOn, rows)) return true
  const reached = stateOrder.slice(0, stateOrder.indexOf(assessment.state) + 1)
  return known.slice(at).some(({leadsTo = ''}) => reached.includes(leadsTo))
}

/**
 * Returns the link to the page where a step is carried out. Returns null for steps without such a page, including steps
 * that the unit added or renamed.
 */
export function findPreparationStepLink(
  {name, dueOn}: Pick<CycleStepTable, 'name' | 'dueOn'>,
  {kind, rows}: StepTaskValues,
  lang: Lang,
  t: Translate,
): PreparationStepLink | null {
  const known = findExternalAssessmentKind(kind)?.steps.find((step) => Object.values(step.name).includes(name))
  if (known?.work === 'readiness') return {label: t('cycle.work.readiness'), href: qualityPath, doneOn: null}
  if (known?.work !== 'self-assessment') return null
  const found =
    findSelfAssessmentForStep(dueOn, rows) ?? rows.find((row) => isSelfAssessment(row) && row.completedOn === null)
  if (!found) return {label: t('cycle.work.begin'), href: `${assessmentsPath}/new`, doneOn: null}
  return {label: assessmentName(found, lang, t), href: assessmentPath(found.id), doneOn: found.completedOn}
}
