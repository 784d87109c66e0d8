// Internal control and risk management: what agencies assess, auditors review and the governor certifies.
import {canSome, type Module} from '#core'
import {dutySubject} from '#modules/duties'
import {plainDeadline} from '#services/calendar'
import {anyOf, tasksFor, whoCan} from '#services/tasks'
import {abilities} from './abilities.ts'
import {assessments} from './assessment/assessment.store.ts'
import {briefingNews as lateNews} from './assessment/briefing.ts'
import {completions} from './completions.ts'
import {assessmentSubject, controlPath, matters, reportSubject} from './control.ts'
import {livePages} from './live.ts'
import {briefingNews as riskNews} from './plan/briefing.ts'
import {plans} from './plan/plan.store.ts'
import {reports, reviews} from './report/report.store.ts'
import {yearPanels} from './routes.ts'
import {planDuty, reportDuty, reportRuleSubject} from './rule-subject.ts'
import {assessmentTasks, planTasks, reportTasks} from './tasks.ts'

export const control: Module = {
  name: 'control',
  api: {area: 'duties', closed: /^\/duties\/control\/.*\/from-paper/},
  abilities,
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  nav: [
    {
      label: 'control.nav',
      href: controlPath,
      group: 'governance',
      order: 3,
      shows: (ability) => canSome(ability, 'read', assessmentSubject),
    },
  ],
  records: {...reports.record, ...reviews.record, ...assessments.record, ...plans.record},
  ruleSubjects: [reportRuleSubject, reportDuty, planDuty],
  calendar: {deadline: plainDeadline},
  tasks: [
    tasksFor(whoCan('write', 'ControlAssessment'), assessmentTasks),
    tasksFor(anyOf(whoCan('write', 'ControlReview'), whoCan('edit', 'ControlReport')), reportTasks),
    tasksFor(whoCan('edit', 'RiskPlan'), planTasks),
  ],
  briefing: async (...args) => (await Promise.all([lateNews(...args), riskNews(...args)])).flat(),
  async panels(deps, caller, of, lang) {
    if (of.subject === reportSubject || of.subject === assessmentSubject)
      return [{view: 'control/_recalled', model: {}}]
    return of.subject === dutySubject ? yearPanels(deps, caller, of, lang) : []
  },
  livePages,
  completions,
  approvalKinds: {
    [matters.certificate]: async () => (await import('./report/report.paper.ts')).certificateApproval,
    [matters.plan]: async () => (await import('./plan/plan.paper.ts')).planApprovals.plan,
    [matters.results]: async () => (await import('./plan/plan.paper.ts')).planApprovals.results,
  },
  paperActs: {
    'control-assessment-sent': async () => (await import('./assessment/assessment.actions.ts')).assessmentSent,
    'control-report-signed': async () => (await import('./report/report.actions.ts')).reportSigned,
    'risk-plan-approved': async () => (await import('./plan/plan.actions.ts')).planApproved,
    'risk-results-reported': async () => (await import('./plan/plan.actions.ts')).resultsReported,
  },
  issuedDocuments: async () => [
    (await import('./assessment/assessment.paper.ts')).assessmentSheet,
    ...Object.values((await import('./report/report.paper.ts')).reportSheets),
    ...Object.values((await import('./plan/plan.paper.ts')).planSheets),
  ],
}
