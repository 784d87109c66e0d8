// The office's yearly duties. Each duty has a checklist of items per year, and ethics, openness and PMQA build on that
// shared mechanism.

import {canSome, type Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {everybody, tasksFor, whoCan} from '#services/tasks'
import {calendarPanel} from './calendar/calendar.ts'
import {dutyRecords} from './duty.store.ts'
import {dutiesPath, dutySubject} from './duty.ts'
import {ethicsCompletions} from './ethics/completions.ts'
import {adviceTasks, breachPanel} from './ethics/elsewhere.ts'
import {ethicsRecordSource, ethicsRecords} from './ethics/ethics.store.ts'
import {breachSubject, ethicsPath} from './ethics/ethics.ts'
import {ethicsCode, ethicsReport} from './ethics/report.ts'
import {completionsOf} from './item/completion.ts'
import {followEvents, followRecords} from './item/item.actions.ts'
import {listIntake} from './list/list.actions.ts'
import {calendarDuties} from './office-year.ts'
import {openness} from './openness/index.ts'
import {scorePage} from './pmqa/pmqa.paper.ts'
import {pmqaMatter} from './pmqa/pmqa.ts'
import {pmqaRuleSubject} from './pmqa/rule-subject.ts'
import {briefingNews, itemTasks, laggingTasks} from './tasks.ts'

export {dutyById, dutyOfYear, insiders, itemsOf, provinceFor} from './duty.store.ts'
export {type DutyKind, dutyPath, dutySubject} from './duty.ts'
export type {Completion} from './item/completion.ts'
export {openDuty} from './year/year.actions.ts'

export const duties: Module = {
  name: 'duties',
  api: {area: 'duties', closed: /^\/duties\/years\/.*\/pmqa\/(from-paper|correction)/},
  nav: [
    {
      label: 'duty.many',
      href: dutiesPath,
      group: 'governance',
      order: 2,
      shows: (ability) => canSome(ability, 'read', dutySubject),
    },
    {
      label: 'ethics.nav',
      href: ethicsPath,
      group: 'complaints',
      order: 6,
      shows: (_, actor) => actor.officialId !== null,
    },
  ],
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {
    ...dutyRecords,
    ...ethicsRecords,
    ...openness.records,
  },
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  portal: openness.portal,
  calendar: {
    deadline(task) {
      if (task.label.key !== 'dutyItem.task') return plainDeadline(task)
      const {kind = '', year = ''} = task.about?.values ?? {}
      return {label: {key: 'calendar.duty', values: {kind, year, ...task.label.values}}}
    },
  },
  tasks: [
    tasksFor(whoCan('edit', 'DutyItem'), laggingTasks),
    tasksFor(everybody, itemTasks),
    tasksFor(whoCan('answer', 'EthicsQuestion'), adviceTasks),
    ...openness.tasks,
  ],
  briefing: briefingNews,
  firstPage: calendarPanel,
  panels: async (deps, caller, of, lang) => (of.subject === 'Official' ? breachPanel(deps, caller, of, lang) : []),
  livePages: {
    ...openness.livePages,
    'ethics-code': Object.assign(ethicsCode, {alsoCounts: ethicsRecordSource}),
    'ethics-report': Object.assign(ethicsReport, {alsoCounts: ethicsRecordSource}),
    'pmqa-score': scorePage,
  },
  imports: {'duty-list': listIntake},
  completions: ethicsCompletions,
  listeners: (deps) => [
    {hears: [dutySubject, ...completionsOf(deps.modules).flatMap(([, {hears}]) => hears)], listen: followEvents(deps)},
  ],
  jobs: {'duties.follow-records': followRecords},
  ruleSubjects: [...calendarDuties, pmqaRuleSubject],
  disposables: {
    duty: async () => (await import('./disposal/years.store.ts')).disposableYears,
    advice: async () => (await import('./disposal/questions.store.ts')).disposableQuestions,
  },
  paperActs: {
    'pmqa-approved': async () => (await import('./pmqa/assessment.actions.ts')).pmqaApproved,
    'ethics-plan-approved': async () => (await import('./ethics/document.actions.ts')).definePaperApproval('plan'),
    'ethics-report-approved': async () => (await import('./ethics/document.actions.ts')).definePaperApproval('report'),
    'misconduct-ordered': async () => ({label: 'misconduct.one', subject: breachSubject}),
  },
  approvalKinds: {
    'ethics-plan': async () => (await import('./ethics/document.paper.ts')).ethicsApprovals.plan,
    'ethics-report': async () => (await import('./ethics/document.paper.ts')).ethicsApprovals.report,
    [pmqaMatter]: async () => (await import('./pmqa/pmqa.paper.ts')).pmqaApproval,
  },
  issuedDocuments: async () => [
    ...Object.values((await import('./ethics/document.paper.ts')).ethicsTemplates),
    (await import('./pmqa/pmqa.paper.ts')).pmqaDocument,
    (await import('./evidence/live.ts')).evidenceTemplate,
    (await import('./year/year.paper.ts')).yearTemplate,
  ],
}
