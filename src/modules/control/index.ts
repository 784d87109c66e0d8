// Internal control and risk management: what agencies assess, auditors review and the governor certifies.

import {canSome, type Module} from '#core'
import {dutySubject} from '#modules/duties'
import {defaultDeadlineLabel} from '#services/calendar'
import {audienceWithPermission, combineTaskAudiences, defineDeadlineSource, defineTaskSource} from '#services/tasks'
import {abilities} from './abilities.ts'
import {assessments} from './assessment/assessment.store.ts'
import {controlDutyAutoCompletionRules} from './completions.ts'
import {assessmentSubject, controlPath, reportSubject} from './control.ts'
import {documents} from './documents.ts'
import {controlDisclosurePages} from './live.ts'
import {riskPlanBriefing} from './plan/briefing.ts'
import {riskPlanDateOrder} from './plan/plan.invariants.ts'
import {riskPlans} from './plan/plan.store.ts'
import {reportDateOrder, reviewDateOrder} from './report/report.invariants.ts'
import {controlReports, controlReviews} from './report/report.store.ts'
import {controlReportTexts} from './report/report.texts.ts'
import {loadControlPanelsForDutyYear} from './routes.ts'
import {reportRuleSubject, yearlyControlReportDuty, yearlyRiskPlanDuty} from './rule-subject.ts'
import {assessmentDeadlines, planTasks, reportTasks, withdrawnFindingTasks} from './tasks.ts'

export const control: Module = {
  name: 'control',
  abilities,
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  nav: [
    {
      label: 'control.nav',
      href: controlPath,
      group: 'governance',
      order: 3,
      shows: (ability) => canSome(ability, 'read', assessmentSubject),
    },
  ],
  records: {...controlReports.record, ...controlReviews.record, ...assessments.record, ...riskPlans.record},
  invariants: [reportDateOrder, reviewDateOrder, riskPlanDateOrder],
  proposedTexts: {read: async () => [controlReportTexts]},
  ruleSubjects: [reportRuleSubject, yearlyControlReportDuty, yearlyRiskPlanDuty],
  calendar: {deadline: defaultDeadlineLabel},
  tasks: [
    defineDeadlineSource(audienceWithPermission('write', 'ControlAssessment'), assessmentDeadlines),
    defineTaskSource(audienceWithPermission('write', 'ControlAssessment'), withdrawnFindingTasks),
    defineTaskSource(
      combineTaskAudiences(
        audienceWithPermission('write', 'ControlReview'),
        audienceWithPermission('edit', 'ControlReport'),
      ),
      reportTasks,
    ),
    defineTaskSource(audienceWithPermission('edit', 'RiskPlan'), planTasks),
  ],
  briefing: riskPlanBriefing,
  async panels(deps, caller, of, lang) {
    if (of.subject === reportSubject || of.subject === assessmentSubject)
      return [{view: 'control/_recalled', model: {}}]
    return of.subject === dutySubject ? loadControlPanelsForDutyYear(deps, caller, of, lang) : []
  },
  livePages: controlDisclosurePages,
  completions: controlDutyAutoCompletionRules,
  documents,
}
