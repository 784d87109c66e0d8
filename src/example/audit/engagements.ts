// Seeds the example's engagements. The steps of all engagements run in date order.

import type {Deps} from '#core'
import {loadActorByUsername} from '#services/accounts'
import {addDays, fiscalYearOf, fiscalYearStart} from '#thai'
import {listAnnualReportDates} from './annual-report.ts'
import {respondentsByAgency, seedAgencyHeads} from './auditors.ts'
import {listDistrictRoundSteps} from './district-round.ts'
import {addDraftReportSteps} from './engagement-drafts.ts'
import {addFieldworkSteps} from './engagement-fieldwork.ts'
import {addEngagementPlanningSteps} from './engagement-planning.ts'
import {
  addConsultingSteps,
  addEngagementCancellationStep,
  addEngagementClosingStep,
  addFinalReportSteps,
  addFindingFollowUpSteps,
} from './engagement-reported.ts'
import {
  createEngagementScenario,
  type DatedStep,
  type EngagementScenario,
  specialAuditKind,
} from './engagement-scenario.ts'
import {currentYearEngagements} from './engagement-stories-now.ts'
import {specialOrderEngagements} from './engagement-stories-ordered.ts'
import {pastYearEngagements} from './engagement-stories-past.ts'
import {seedExternalFindings, seedProcedureLibrary} from './other-findings.ts'
import {buildPlanReductionDemoStep, planInForceOn} from './planning.ts'
import {seedExpertReferral, seedTortCases} from './torts.ts'

export async function seedEngagements(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const year = fiscalYearOf(today)
  await seedAgencyHeads(deps)
  await seedProcedureLibrary(deps, addDays(fiscalYearStart(year - 2), 5))
  const officials = {
    chief: (await loadActorByUsername(deps, 'chief-auditor')).officialId ?? '',
    auditor: (await loadActorByUsername(deps, 'auditor')).officialId ?? '',
    second: (await loadActorByUsername(deps, 'auditor-2')).officialId ?? '',
  }
  const steps: DatedStep[] = [
    // The unit brings its tort liability cases up to date for each annual report.
    ...listAnnualReportDates(today).map(({sent}) => ({on: sent, does: () => seedTortCases(deps, sent)})),
    buildPlanReductionDemoStep(deps, year - 1),
    ...(await listDistrictRoundSteps(deps, year - 1, officials)),
  ]
  for (const [at, story] of [
    ...pastYearEngagements(year),
    ...currentYearEngagements(today),
    ...specialOrderEngagements(year),
  ].entries()) {
    // an engagement can be opened only once the plan of its year is approved
    const floor = planInForceOn(story.planned === undefined ? year - 2 : story.year)
    const desk = respondentsByAgency[story.agency] ?? {head: '', contact: ''}
    addScenarioSteps(
      createEngagementScenario(deps, story, steps, {officials, desk, floor, letter: `มห 0017.6/${412 + at * 37}`}),
    )
  }
  for (const {does} of steps.toSorted((one, other) => (one.on < other.on ? -1 : one.on > other.on ? 1 : 0)))
    await does()
  await seedExternalFindings(deps)
  await seedTortCases(deps, today)
  await seedExpertReferral(deps)
}

/** Adds all steps of an engagement up to its target status. */
function addScenarioSteps(story: EngagementScenario): void {
  addEngagementPlanningSteps(story)
  if (story.story.cancelled) addEngagementCancellationStep(story, story.story.cancelled)
  if (specialAuditKind(story.story) === 'consulting') addConsultingSteps(story)
  else if (story.reaches('fieldwork')) addFieldworkSteps(story)
  if (specialAuditKind(story.story) !== 'consulting' && story.reaches('response')) addDraftReportSteps(story)
  if (story.reaches('final-report')) addFinalReportSteps(story)
  if (story.reaches('follow-up')) addFindingFollowUpSteps(story)
  if (story.reaches('closed')) addEngagementClosingStep(story)
}
