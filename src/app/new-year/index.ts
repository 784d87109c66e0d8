// The checklist for the new fiscal year: one page with each role's steps, linked from the Today page from August to
// December.
import type {Module} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {monthOf} from '#thai'
import {loadNewYearSteps} from './steps.store.ts'

const august = 8

const newYearTasks: TaskLoader = async (deps, caller) => {
  if (monthOf(deps.clock.today()) < august) return []
  const {year, steps} = await loadNewYearSteps(deps, caller)
  const open = steps.filter(({state}) => state === 'open').length
  return buildSummaryTask('newYear.task', open, '/new-year', {
    about: {key: 'newYear.about', values: {year: String(year)}},
  })
}

export const newYear: Module = {
  name: 'new-year',
  pages: {under: ['new-year'], read: async () => (await import('./new-year.routes.ts')).newYearRoutes},
  tasks: [{concerns: ({actor}) => actor.grants.length > 0, read: newYearTasks}],
}
