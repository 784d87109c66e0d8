// Loads an audit unit's current external assessment cycle, with the next due date.

import type {Deps} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import {readinessRuleParameters} from '../readiness/params.ts'
import {readAssessmentCycleDates} from './cycle.store.ts'
import {type AssessmentCycle, calculateAssessmentCycle} from './cycle.ts'

export async function loadAssessmentCycle(
  deps: Pick<Deps, 'clock' | 'db' | 'modules' | 'officeLaw'>,
  unitId: string,
): Promise<AssessmentCycle> {
  const [{lastCompletedOn, establishedOn}, law] = await Promise.all([
    readAssessmentCycleDates(deps.db, unitId),
    loadRuleDeadlines(deps, deps.db, {}, {years: readinessRuleParameters.externalYears}),
  ])
  return calculateAssessmentCycle(lastCompletedOn, establishedOn, law.number('years', deps.clock.today()))
}
