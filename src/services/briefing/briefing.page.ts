import {type Caller, type Deps, listEnabledModules, type Translate} from '#core'
import {buildTaskQueue, collectTasks, countTaskRecords, summariseOverdueDeadlines} from '#services/tasks'
import {addDays} from '#thai'
import {type BriefingContribution, fitBriefingToPage} from './briefing.ts'

/** Collects the briefing from every module's `briefing` hook. */
export async function briefingPage(deps: Deps, caller: Caller, t: Translate) {
  const from = deps.clock.today()
  const week = {from, to: addDays(from, 6)}
  const news = await Promise.all([
    countOwnOverdueTasks(deps, caller),
    summariseOverdueDeadlines(deps, caller).then((all) => all.map((each) => ({...each, part: 'late' as const}))),
    ...listEnabledModules(deps, caller).map((module) => module.briefing?.(deps, caller, week) ?? []),
  ])
  return {title: t('monday.title'), week: t('monday.week', week), parts: fitBriefingToPage(news.flat(), t)}
}

/**
 * Counts the user's overdue tasks for the weekly briefing. Their titles are not shown, because some tasks belong to
 * confidential cases.
 */
async function countOwnOverdueTasks(deps: Deps, caller: Caller): Promise<BriefingContribution[]> {
  const queue = buildTaskQueue(await collectTasks(deps, caller), deps.clock.today())
  const count = countTaskRecords(queue.filter(({heading}) => heading === 'overdue'))
  const list = 'monday.list.own'
  const href = '/#overdue'
  const item = {text: {key: list}, note: {key: 'monday.count', values: {count}}, href, count}
  return [{part: 'late', count, list, href, lines: [item]}]
}
