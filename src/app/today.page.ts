// The Today page, which shows three shortcuts for the user's role and a single list of the user's tasks from all
// modules.

import type {Actor, Translate} from '#core'
import type {Message} from '#lib'
import {
  buildTaskQueue,
  isTaskPending,
  type QueuedTask,
  type Task,
  type TaskQueueSection,
  taskQueueLookaheadDays,
} from '#services/tasks'
import {addDays, type Day, daysBetween, formatDay, type Lang, weekdayOf} from '#thai'
import type {NavEntry} from '#web'
import {findTaskNavEntry} from './task-counts.ts'

/**
 * The number of tasks of one type from which they are grouped into one row. The threshold is higher for documents to
 * sign.
 */
const minGroupSize = {signature: 4, other: 3}

/** The number of rows that are visible without scrolling on a small PC screen. */
const firstScreenRows = 7

const icons: Record<TaskQueueSection, string> = {
  running: 'play',
  signature: 'pencil',
  request: 'user',
  overdue: 'alert-triangle',
  meeting: 'calendar',
  soon: 'clipboard',
  later: 'clock',
}

export type TodayPageContext = {actor: Actor; today: Day; lang: Lang; t: Translate}

type TodayData = {
  tasks: readonly Task[]
  entries: readonly NavEntry[]
  /**
   * The URLs of the unfinished items in the setup checklists. A task that only duplicates such an item is left out of
   * the queue.
   */
  openSteps: readonly string[]
  /**
   * The navigation menu entry whose task counter the user clicked. Only that entry's tasks are shown; null shows all
   * tasks.
   */
  counted: NavEntry | null
}

export const formatDateWithWeekday = (day: Day, lang: Lang, t: Translate): string =>
  t('home.date', {weekday: t(`setting.weekday.${weekdayOf(day)}`), day: formatDay(day, lang, 'long')})

/** Says when a task is due, or for how long it has waited. */
function describeTiming({section, kind, dueOn, cameOn}: QueuedTask, {today, lang, t}: TodayPageContext) {
  if (section === 'running') return {when: t('home.running'), tone: 'info'}
  if (!dueOn) {
    const days = cameOn ? daysBetween(cameOn, today) : 0
    return {when: days > 0 ? t('home.waited', {count: days}) : null, tone: section === 'overdue' ? 'danger' : 'quiet'}
  }
  if (dueOn < today) return {when: t('home.daysLate', {count: daysBetween(dueOn, today)}), tone: 'danger'}
  if (dueOn === today) return {when: t(kind === 'meeting' ? 'home.today' : 'home.dueToday'), tone: 'attention'}
  if (kind === 'meeting') return {when: t('home.inDays', {count: daysBetween(today, dueOn)}), tone: 'quiet'}
  return {when: t('home.dueOn', {day: formatDay(dueOn, lang, 'short')}), tone: 'quiet'}
}

export function todayPage({tasks, entries, openSteps, counted}: TodayData, reader: TodayPageContext) {
  const {actor, today, lang, t} = reader
  const text = ({key, values}: Message) => t(key, values)
  const total = (some: readonly Task[]) => some.reduce((sum, {count = 1}) => sum + count, 0)
  /** Returns the name of a task's record, or the label of its navigation entry if it names no record. */
  const recordOf = ({about, href}: Task) => {
    if (about) return text(about)
    const entry = findTaskNavEntry(href, entries)
    return entry ? t(entry.label) : ''
  }
  const noteOf = (task: Task) => {
    const {count = 1} = task
    return [count > 1 && t('home.count', {count}), recordOf(task)].filter(Boolean).join(' · ')
  }
  const rowOf = (task: QueuedTask) => ({
    section: task.section,
    icon: icons[task.section],
    label: text(task.verb ?? task.label),
    note: noteOf(task),
    href: task.form ?? task.href,
    ...describeTiming(task, reader),
  })
  const groupLabel = (task: Task) => text(task.groupLabel ?? task.verb ?? task.label)
  /**
   * Builds the queue's rows, grouping similar tasks. A group has the position and date of its most urgent task, and
   * expands to show its tasks.
   */
  const rowsOf = (queued: readonly QueuedTask[]) => {
    const groups = [...Map.groupBy(queued, (task) => `${task.section} ${groupLabel(task)}`).values()]
    const groupOf = new Map(groups.flatMap((alike) => alike.map((task) => [task, alike] as const)))
    return queued.flatMap((task) => {
      const alike = groupOf.get(task) ?? []
      const isShared = !counted && alike.length >= minGroupSize[task.section === 'signature' ? 'signature' : 'other']
      if (!isShared) return [{...rowOf(task), items: [] as ReturnType<typeof rowOf>[]}]
      if (task !== alike[0]) return []
      const note = t('home.shared', {count: total(alike), first: recordOf(task)})
      return [{...rowOf(task), label: groupLabel(task), note, items: alike.map(rowOf)}]
    })
  }

  const queued = buildTaskQueue(tasks, today).filter((task) =>
    counted
      ? task.isCounted && findTaskNavEntry(task.href, entries) === counted
      : task.count !== undefined || task.dueOn || !openSteps.includes(task.href),
  )
  const rows = rowsOf(queued.filter(({section}) => section !== 'later'))
  // However much is overdue, the next meeting stays on the first screen.
  const meetingAt = rows.findIndex(({section}) => section === 'meeting')
  if (meetingAt >= firstScreenRows) rows.splice(firstScreenRows - 1, 0, ...rows.splice(meetingAt, 1))
  const firstOverdue = rows.find(({section}) => section === 'overdue')
  const later = queued.filter(({section}) => section === 'later')
  const isNote = (task: Task) =>
    task.kind
      ? task.kind === 'note'
      : task.isReminder || (!isTaskPending(task) && task.count === undefined && !task.dueOn)

  return {
    title: t('home.title'),
    crumbs: [{label: t('home.title'), href: null}],
    date: formatDateWithWeekday(today, lang, t),
    today,
    greeting: t('home.greeting', {name: actor.name}),
    counted: counted && t('home.counted', {entry: t(counted.label), count: total(queued)}),
    // The briefing links to the anchor `/#overdue`.
    queue: rows.map((row) => ({...row, anchor: row === firstOverdue ? 'overdue' : null})),
    later:
      later.length === 0
        ? null
        : {
            label: t('home.dueLater', {day: addDays(today, taskQueueLookaheadDays), count: total(later)}),
            rows: later.map(rowOf),
          },
    footLinks: (counted ? [] : tasks.filter(isNote)).map(({label, about, href}) => ({
      label: [label, about].flatMap((part) => (part ? text(part) : [])).join(' · '),
      href,
    })),
    lost: actor.grants.length === 0 && queued.length === 0 ? t('home.noRole') : null,
  }
}
