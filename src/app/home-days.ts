// The tasks of the home page as one list by day.

import type {Translate} from '#core'
import type {Task} from '#services/tasks'
import {addDays, type Day, daysBetween, formatDay, type Lang, weekdayOf} from '#thai'

/** How many days ahead have a heading each. What is due later is folded. */
const daysAhead = 14

type Item = {label: string; note: string | null; href: string; tone: string}

export const dayText = (day: Day, lang: Lang, t: Translate): string =>
  t('home.date', {weekday: t(`setting.weekday.${weekdayOf(day)}`), day: formatDay(day, lang, 'long')})

/**
 * Groups in this order: today, with breaches and undated tasks that have arrived; overdue, the oldest first; the other
 * tiles that wait for the reader (`awaits`); the coming days; later; undated. Every task is in exactly one group.
 */
export function byDay(tasks: readonly Task[], awaits: readonly Item[], today: Day, lang: Lang, t: Translate) {
  const dayOf = ({dueOn, cameOn}: Task) => dueOn ?? cameOn ?? ''
  const sorted = tasks.toSorted((one, other) => dayOf(one).localeCompare(dayOf(other)))
  const last = addDays(today, daysAhead)
  const itemOf = ({label, about, href}: Task, tone: string, when: string | null = null): Item => ({
    label: t(label.key, label.values),
    note: [t(about.key, about.values), ...(when ? [when] : [])].join(' · '),
    href,
    tone,
  })
  const due = (holds: (day: Day) => boolean) => sorted.filter(({dueOn}) => dueOn !== null && holds(dueOn))
  const undated = sorted.filter(({dueOn}) => dueOn === null)
  const group = (id: string, label: string, items: Item[]) => ({id, label, items, folded: id === 'later'})
  const coming = Map.groupBy(
    due((day) => day > today && day <= last),
    dayOf,
  )
  return [
    group('today', t('home.today'), [
      ...awaits.filter(({tone}) => tone === 'danger'),
      ...due((day) => day === today).map((task) => itemOf(task, 'attention', t('home.dueToday'))),
      ...undated
        .filter(({cameOn}) => cameOn)
        .map((task) => itemOf(task, 'attention', t('home.since', {day: dayOf(task)}))),
    ]),
    group(
      'overdue',
      t('home.overdue'),
      due((day) => day < today).map((task) =>
        itemOf(task, 'attention', t('home.late', {day: dayOf(task), days: daysBetween(dayOf(task), today)})),
      ),
    ),
    group(
      'waiting',
      t('home.waiting'),
      awaits.filter(({tone}) => tone !== 'danger'),
    ),
    ...[...coming].map(([day, some]) =>
      group(
        `on-${day}`,
        dayText(day, lang, t),
        some.map((task) => itemOf(task, 'info')),
      ),
    ),
    group(
      'later',
      t('home.later', {day: last}),
      due((day) => day > last).map((task) => itemOf(task, 'info', formatDay(dayOf(task), lang, 'short'))),
    ),
    group(
      'undated',
      t('home.undated'),
      undated.filter(({cameOn}) => !cameOn).map((task) => itemOf(task, 'neutral')),
    ),
  ]
    .filter(({items}) => items.length > 0)
    .map((each) => ({...each, count: t('home.count', {count: each.items.length})}))
}
