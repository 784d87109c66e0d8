// The cards that the Today page had before it became a single queue. They remain in its JSON for API compatibility.

import type {Message} from '#lib'
import type {BriefingContribution} from '#services/briefing'
import {filterActionableTasks, isTaskPending, type listIncompleteSetupChecklists, type Task} from '#services/tasks'
import {addDays, type Day, daysBetween, formatDay, formatNumber, weekdayOf} from '#thai'
import {findNavEntry, type NavEntry} from '#web'
import type {TodayPageContext} from './today.page.ts'

/**
 * How many items each card on the home page shows at first. These go in the card's `rows`, and the rest go in `more`.
 */
const maxCardRows = {toSign: 5, first: 5, queues: 8, coming: 5, figures: 4}

const weeksShown = 4

type CardData = {
  tasks: readonly Task[]
  toSign: BriefingContribution | null
  entries: readonly NavEntry[]
  firstSteps: Awaited<ReturnType<typeof listIncompleteSetupChecklists>>
}

const splitVisibleRows = <T>(rows: T[], shown: number) => ({
  rows: rows.slice(0, shown),
  more: rows.slice(shown),
  moreCount: Math.max(0, rows.length - shown),
})

/**
 * Returns a task's sort key: by due date, then undated compliance breaches, then the tasks that have waited longest.
 */
const rank = ({dueOn, tone, cameOn}: Task) => dueOn ?? `${tone === 'breached' ? 'a' : 'b'}${cameOn ?? 'z'}`

const namedFirst = (one: Task, other: Task) => Number(one.count !== undefined) - Number(other.count !== undefined)

export function buildLegacyHomeCards(found: CardData, reader: TodayPageContext) {
  const {today, lang, t} = reader
  const {toSign, entries, firstSteps} = found
  const running = found.tasks.filter(({isRunning}) => isRunning)
  const tasks = found.tasks.filter(({isRunning}) => !isRunning)
  const text = ({key, values}: Message) => t(key, values)
  const placeOf = (href: string) => findNavEntry(href.replace(/[?#].*/, ''), entries)?.label
  const rowOf = ({label, about, href, count}: Task) => {
    const place = placeOf(href)
    const note = about ? text(about) : place ? t(place) : null
    return {label: text(label), note, href, count: count === undefined ? null : formatNumber(count)}
  }

  const openSteps = firstSteps.flatMap(({rows}) => rows.flatMap(({href, isDone}) => (isDone ? [] : href)))
  // Drop a task if the setup checklist already has an open item for the same page. Keep the administrator's
  // installation tasks, because the published JSON API includes them.
  const repeatsStep = ({href, count, dueOn, about}: Task) =>
    count === undefined && !dueOn && openSteps.includes(href) && about?.key !== 'health.first.about'
  const all = filterActionableTasks(tasks)
    .filter((task) => task.href !== toSign?.href && !repeatsStep(task))
    .sort((one, other) => rank(one).localeCompare(rank(other)) || namedFirst(one, other))
  const first = all.flatMap((each) => {
    if (!each.dueOn || each.dueOn > today) return []
    const days = daysBetween(each.dueOn, today)
    const when = days === 0 ? t('home.dueToday') : t('home.daysLate', {count: days})
    return [{...rowOf(each), when, tone: days === 0 ? 'attention' : 'danger'}]
  })
  const isQueued = ({dueOn, count}: Task) => !dueOn || (dueOn > today && count !== undefined)
  const queues = all.filter(isQueued).map((each) => {
    const row = rowOf(each)
    const waited = each.cameOn ? daysBetween(each.cameOn, today) : 0
    const since = waited > 0 ? t('home.waited', {count: waited}) : null
    const due = each.dueOn ? t('home.dueOn', {day: formatDay(each.dueOn, lang, 'short')}) : null
    const note = [row.note, since ?? due].filter(Boolean).join(' · ')
    return {...row, note, count: row.count ?? '1', tone: each.tone === 'breached' ? 'danger' : 'neutral'}
  })
  const dated = [...all.filter((each) => !isQueued(each)), ...tasks.filter((task) => !isTaskPending(task))]
    .flatMap((each) => (each.dueOn && each.dueOn >= today ? [{...each, dueOn: each.dueOn}] : []))
    .filter((each) => each.dueOn > today || !isTaskPending(each))
    .sort((one, other) => one.dueOn.localeCompare(other.dueOn))
  const coming = dated.map((each) => {
    const [dayOfMonth, month] = formatDay(each.dueOn, lang, 'short').split(' ')
    return {...rowOf(each), on: each.dueOn, dayOfMonth, month}
  })
  const others = tasks.filter((task) => !isTaskPending(task) && !task.dueOn)
  const figures = others.flatMap((task) => (task.count === undefined ? [] : [rowOf(task)]))
  const waiting = queues.length + (toSign?.count ?? 0)

  return {
    summary: [
      ...(first.length > 0 ? [t('home.summary.first', {count: first.length})] : []),
      ...(waiting > 0 ? [t('home.summary.waiting', {count: waiting})] : []),
    ],
    running: running.map(rowOf),
    toSign: toSign && {
      count: toSign.count,
      href: toSign.href,
      rows: toSign.lines
        .slice(0, maxCardRows.toSign)
        .map((row) => ({label: text(row.text), note: text(row.note), href: row.href})),
    },
    first: splitVisibleRows(first, maxCardRows.first),
    queues: splitVisibleRows(queues, maxCardRows.queues),
    coming: splitVisibleRows(coming, maxCardRows.coming),
    isIdle: running.length + first.length + waiting + firstSteps.length === 0,
    weeks: buildWeeksCalendar(new Set(dated.map(({dueOn}) => dueOn)), reader),
    figures: splitVisibleRows(figures, maxCardRows.figures),
    notes: [...tasks.filter(({isReminder}) => isReminder), ...others.filter(({count}) => count === undefined)].map(
      rowOf,
    ),
  }
}

/** Builds a calendar of this week and the following weeks, starting on Sunday. */
function buildWeeksCalendar(marked: ReadonlySet<Day>, {today, t}: TodayPageContext) {
  const sunday = addDays(today, -weekdayOf(today))
  return {
    weekdays: t('home.weekdays').split(' '),
    days: Array.from({length: weeksShown * 7}, (_, at) => {
      const day = addDays(sunday, at)
      const isOff = day < today || at % 7 === 0 || at % 7 === 6
      return {
        date: Number(day.slice(8)),
        kind: day === today ? 'now' : marked.has(day) ? 'due' : isOff ? 'off' : 'plain',
      }
    }),
  }
}
