// The pages on which preparation steps are worked at, as far as the program has any.

import type {Translate} from '#core'
import {addMonths, type Day, type Lang} from '#thai'
import {assessmentPath, assessmentsPath, isSelf} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {externalKind} from '../assessment/external-kind.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {qualityPath} from '../quality-tabs.ts'
import type {CycleStepTable} from './tables.ts'

/** `doneOn`: the day on which the work was finished, if the program knows it. */
export type StepTask = {label: string; href: string; doneOn: Day | null}

type StepTaskValues = {
  kind: string /** All assessments of the unit, the latest year first. */
  rows: readonly QualityAssessmentTable[]
}

/** The unit assesses itself every year, so one concluded longer before the step is due belongs to an earlier year. */
const monthsThatCount = 12

/** Null for steps that the unit added or renamed. */
export function taskOf(
  {name, dueOn}: Pick<CycleStepTable, 'name' | 'dueOn'>,
  {kind, rows}: StepTaskValues,
  lang: Lang,
  t: Translate,
): StepTask | null {
  const known = externalKind(kind)?.steps.find((step) => Object.values(step.name).includes(name))
  if (known?.work === 'readiness') return {label: t('cycle.work.readiness'), href: qualityPath, doneOn: null}
  if (known?.work !== 'self-assessment') return null
  const own = rows.filter(isSelf)
  const since = addMonths(dueOn, -monthsThatCount)
  const found =
    own.find(({completedOn}) => completedOn !== null && completedOn > since) ??
    own.find(({completedOn}) => completedOn === null)
  if (!found) return {label: t('cycle.work.begin'), href: `${assessmentsPath}/new`, doneOn: null}
  return {label: assessmentName(found, lang, t), href: assessmentPath(found.id), doneOn: found.completedOn}
}
