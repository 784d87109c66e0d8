// The office's yearly duties. Each duty has a checklist of items per year, and ethics, openness and PMQA build on that
// shared mechanism.

import {canSome, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {allUsersAudience, audienceWithPermission, defineDeadlineSource, defineTaskSource} from '#services/tasks'
import {documents} from './documents.ts'
import {dutyRecords} from './duty.store.ts'
import {dutiesPath, dutySubject} from './duty.ts'
import {ethicsAutoCompletionRules} from './ethics/completions.ts'
import {ethicsRecords, ethicsRecordsStartDateSource} from './ethics/ethics.store.ts'
import {ethicsPath} from './ethics/ethics.ts'
import {conductBreachPanel, ethicsAdviceTasks} from './ethics/panels-and-tasks.ts'
import {buildEthicsCodeLivePage, buildEthicsReport} from './ethics/report.ts'
import {listAutoCompletionRules} from './item/completion.ts'
import {backfillDutyCompletions, createItemAutoCompletionListener} from './item/item.actions.ts'
import {buildChecklistImport} from './list/list.actions.ts'
import {yearlyDutyRuleSubjects} from './office-year.ts'
import {openness} from './openness/index.ts'
import {pmqaDateOrder} from './pmqa/assessment.invariants.ts'
import {pmqaScorePage} from './pmqa/pmqa.paper.ts'
import {pmqaRuleSubject} from './pmqa/rule-subject.ts'
import {dutyItemDeadlines} from './tasks.ts'

export {dutyById, findDutyProvinceId, findDutyYear, listDutyItems, provinceStaffRoles} from './duty.store.ts'
export {type DutyKind, dutyPath, dutySubject} from './duty.ts'
export type {AutoCompletionRule} from './item/completion.ts'
export {openDutyYear} from './year/year.actions.ts'

export const duties: Module = {
  name: 'duties',
  api: {area: 'duties', operations: async () => (await import('./api.ts')).operations},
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
  lists: async () => (await import('./lists.ts')).lists,
  records: {
    ...dutyRecords,
    ...ethicsRecords,
    ...openness.records,
  },
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  portal: openness.portal,
  calendar: {
    deadline(task) {
      // An editor's calendar does not list the items that are other people's work.
      if (task.label.key === 'duty.tile') return null
      if (task.label.key !== 'dutyItem.task') return defaultDeadlineLabel(task)
      const {kind = '', year = ''} = task.about?.values ?? {}
      return {label: {key: 'calendar.duty', values: {kind, year, ...task.label.values}}}
    },
  },
  tasks: [
    defineDeadlineSource(allUsersAudience, dutyItemDeadlines),
    defineTaskSource(audienceWithPermission('answer', 'EthicsQuestion'), ethicsAdviceTasks),
    ...openness.tasks,
  ],
  panels: async (deps, caller, of, lang) =>
    of.subject === 'Official' ? conductBreachPanel(deps, caller, of, lang) : [],
  livePages: {
    ...openness.livePages,
    'ethics-code': Object.assign(buildEthicsCodeLivePage, {alsoCounts: ethicsRecordsStartDateSource}),
    'ethics-report': Object.assign(buildEthicsReport, {alsoCounts: ethicsRecordsStartDateSource}),
    'pmqa-score': pmqaScorePage,
  },
  imports: {'duty-list': buildChecklistImport},
  completions: ethicsAutoCompletionRules,
  listeners: (deps) => [
    {
      hears: [dutySubject, ...listAutoCompletionRules(deps.modules).flatMap(([, {hears}]) => hears)],
      listen: createItemAutoCompletionListener(deps),
    },
  ],
  jobs: {
    'duties.follow-records': backfillDutyCompletions,
    'duties.copy-published-files': async (deps, run) =>
      (await import('./openness/published-files.ts')).copyEarlierPublishedFiles(deps, run),
  },
  invariants: [pmqaDateOrder],
  ruleSubjects: [...yearlyDutyRuleSubjects, pmqaRuleSubject],
  disposables: {
    duty: async () => (await import('./disposal/years.store.ts')).disposableDutyYears,
    advice: async () => (await import('./disposal/questions.store.ts')).disposableEthicsQuestions,
  },
  documents,
}
