// The rounds of salary increases: who is raised, by how much, within which budget, and the orders that follow.

import {canSome, type Module} from '#core'
import {audienceWithPermission, defineTaskSource} from '#services/tasks'
import {abilities} from './abilities.ts'
import {subjectsTriggeringSalaryRecheck} from './amendment/amendment.store.ts'
import {syncAmendmentBudgets} from './amendment/budget.actions.ts'
import {recheckSalaryResults, scheduleSalaryRecheck} from './amendment/recheck.actions.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {documents} from './documents.ts'
import {salaryLines} from './line/line.store.ts'
import {createSalaryScoreImportHandler} from './line/scores.actions.ts'
import {syncRoundsWithOrders} from './order/settle.actions.ts'
import {salaryPanels} from './panel.ts'
import {syncSalaryScreening} from './round/round.actions.ts'
import {roundDateOrder} from './round/round.invariants.ts'
import {hasReadableRound, salaryRoundEntity} from './round/round.store.ts'
import {exportLettersJobName, roundsPath, salaryRecheckJobName} from './round/round.ts'
import {ruleSubjects} from './rule-subject/rule-subject.ts'
import {salaryTables} from './table/salary-table.store.ts'
import {salaryTasks} from './tasks.ts'

export const salary: Module = {
  name: 'salary',
  abilities,
  pages: {under: ['personnel'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  documents,
  invariants: [roundDateOrder],
  records: {...salaryTables.record, ...salaryRoundEntity.record, ...salaryLines.record},
  ruleSubjects: [...ruleSubjects, ...calendarDuties],
  imports: {'salary-scores': createSalaryScoreImportHandler},
  listeners: (deps) => [
    {hears: ['Order'], listen: syncRoundsWithOrders},
    {hears: ['Order'], listen: syncAmendmentBudgets(deps)},
    {hears: ['AppraisalRound'], listen: syncSalaryScreening(deps)},
    {hears: [...subjectsTriggeringSalaryRecheck, 'Order'], listen: scheduleSalaryRecheck},
  ],
  jobs: {
    [salaryRecheckJobName]: recheckSalaryResults,
    [exportLettersJobName]: async (deps, run) => (await import('./line/letter-run.ts')).exportSalaryLetters(deps, run),
  },
  salaryRounds: async () => (await import('./order/salary-rounds.ts')).salaryRoundHooks,
  tasks: [defineTaskSource(audienceWithPermission('edit', 'SalaryRound'), salaryTasks)],
  panels: salaryPanels,
  nav: [
    {
      label: 'salaryRound.many',
      href: roundsPath,
      group: 'performance',
      order: 3,
      isEmptyInbox: async (db, {ability}) =>
        !canSome(ability, 'edit', 'SalaryRound') && !(await hasReadableRound(db, ability)),
      shows: (ability) => canSome(ability, 'read', 'SalaryRound'),
    },
  ],
}
