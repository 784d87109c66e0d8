import type {Caller, Parts, Translate} from '#core'
import {addDays} from '#thai'
import {fitted, type MondayNews} from './monday.ts'

/** Asks every slice, and knows none of them. */
export async function mondayPage(parts: Parts, caller: Caller, t: Translate) {
  const from = parts.clock.today()
  const week = {from, to: addDays(from, 6)}
  const news = await Promise.all([
    ownLate(parts, caller),
    ...parts.slices.map((slice) => slice.monday?.(parts, caller, week) ?? []),
  ])
  return {title: t('monday.title'), week: t('monday.week', week), parts: fitted(news.flat(), t)}
}

/** As a number only, because some are of dockets. */
async function ownLate(parts: Parts, caller: Caller): Promise<MondayNews[]> {
  const tasks = (await Promise.all(parts.slices.map((slice) => slice.tasks?.(parts, caller) ?? []))).flat()
  const {length: count} = tasks.filter(({dueOn}) => dueOn !== null && dueOn < parts.clock.today())
  const [list, href] = ['monday.list.own', '/#overdue']
  const line = {text: {key: list}, note: {key: 'monday.count', values: {count}}, href, count}
  return [{part: 'late', count, list, href, lines: [line]}]
}
