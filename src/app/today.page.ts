// The Today page, which shows the user's tasks from all modules under four headings.

import type {Actor, Translate} from '#core'
import type {Message} from '#lib'
import {
  countTaskRecords,
  isTaskPending,
  maxTaskItems,
  type QueuedTask,
  type Task,
  type TaskQueueSection,
  taskHeadings,
} from '#services/tasks'
import {type Day, daysBetween, endOfTime, formatDay, type Lang, weekdayOf} from '#thai'
import {type NavEntry, withQuery} from '#web'
import {findTaskNavEntry} from './task-counts.ts'

/**
 * The number of tasks of one type from which they are grouped into one row. The threshold is higher for documents to
 * sign.
 */
const minGroupSize = {signature: 4, other: 3}

const icons: Record<TaskQueueSection, string> = {
  running: 'play',
  signature: 'pencil',
  request: 'user',
  overdue: 'alert-triangle',
  meeting: 'calendar',
  soon: 'clipboard',
  later: 'clock',
}

type TodayPageContext = {actor: Actor; today: Day; lang: Lang; t: Translate}

type TodayData = {
  tasks: readonly Task[]
  /** The result of `buildTaskQueue` for `tasks`. */
  queue: readonly QueuedTask[]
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
  /** The large group whose row the user clicked, as `groupKeyOf` names it. Only its tasks are shown. */
  group?: string | null
}

const formatDateWithWeekday = (day: Day, lang: Lang, t: Translate): string =>
  t('home.date', {weekday: t(`setting.weekday.${weekdayOf(day)}`), day: formatDay(day, lang, 'long')})

/** Says when a task is due, or for how long it has waited. */
function describeTiming(
  {section, kind, dueOn, isOverdueToday, cameOn, lateLabel = 'home.daysLate'}: QueuedTask,
  {today, lang, t}: TodayPageContext,
) {
  if (section === 'running') return {when: t('home.running'), tone: 'info'}
  if (!dueOn) {
    const days = cameOn ? daysBetween(cameOn, today) : 0
    return {when: days > 0 ? t('home.waited', {count: days}) : null, tone: section === 'overdue' ? 'danger' : 'quiet'}
  }
  if (dueOn < today) return {when: t(lateLabel, {count: daysBetween(dueOn, today)}), tone: 'danger'}
  if (isOverdueToday) return {when: t('home.overdueToday'), tone: 'danger'}
  if (dueOn === today) return {when: t(kind === 'meeting' ? 'home.today' : 'home.dueToday'), tone: 'attention'}
  if (kind === 'meeting') return {when: t('home.inDays', {count: daysBetween(today, dueOn)}), tone: 'quiet'}
  return {when: t('home.dueOn', {day: formatDay(dueOn, lang, 'short')}), tone: 'quiet'}
}

export const isInMenu = (href: string, entries: readonly NavEntry[]): boolean =>
  entries.some((entry) => entry.href === href && entry.hidden === undefined)

const groupLabelOf = (task: Task): Message => task.groupLabel ?? task.verb ?? task.label

const groupKeyOf = (task: QueuedTask): string =>
  [task.heading, groupLabelOf(task).key, ...Object.values(groupLabelOf(task).values ?? {})].join(' ')

/** Returns the queue, or the part of it that the user has asked for. */
const selectQueuedTasks = ({queue, entries, openSteps, counted, group}: TodayData): QueuedTask[] =>
  queue.filter((task) => {
    if (group) return groupKeyOf(task) === group
    if (counted) return task.isCounted && findTaskNavEntry(task.href, entries) === counted
    return task.count !== undefined || task.dueOn || !openSteps.includes(task.href)
  })

/** Returns the function that turns tasks into rows. */
function createRowBuilder({entries, counted, group}: TodayData, reader: TodayPageContext) {
  const {t} = reader
  const text = ({key, values}: Message) => t(key, values)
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
    icon: icons[task.heading === 'soon' && task.section === 'overdue' ? 'soon' : task.section],
    label: text(task.verb ?? task.label),
    note: noteOf(task),
    href: task.form ?? task.href,
    ...describeTiming(task, reader),
  })
  /**
   * Builds rows, grouping the tasks with the same key. A group has the position and date of its first task, and unfolds
   * to show its tasks. A group of more than `maxTaskItems` links to a page of its own instead.
   */
  return (queued: readonly QueuedTask[]) => {
    const groups = [...Map.groupBy(queued, groupKeyOf).values()]
    const groupOf = new Map(groups.flatMap((alike) => alike.map((task) => [task, alike])))
    return queued.flatMap((task) => {
      const alike = groupOf.get(task) ?? []
      const minSize = minGroupSize[task.section === 'signature' ? 'signature' : 'other']
      if (counted || group || alike.length < minSize) return [{...rowOf(task), items: [] as ReturnType<typeof rowOf>[]}]
      if (task !== alike[0]) return []
      const note = t('home.shared', {count: countTaskRecords(alike), first: recordOf(task)})
      const shared = {...rowOf(task), label: text(groupLabelOf(task)), note}
      return alike.length > maxTaskItems
        ? [{...shared, href: withQuery('/', {group: groupKeyOf(task)}), items: []}]
        : [{...shared, items: alike.map(rowOf)}]
    })
  }
}

/** Sorts by the date that the row shows. What is in progress comes first, and what has no date comes last. */
function compareByDate(one: QueuedTask, other: QueuedTask): number {
  const dayOf = ({isRunning, dueOn, cameOn}: Task) => (isRunning ? '' : (dueOn ?? cameOn ?? endOfTime))
  return Number(dayOf(one) > dayOf(other)) - Number(dayOf(one) < dayOf(other))
}

/** Work without a due date follows the week's deadlines, and their heading then says so. */
function headingKey(id: QueuedTask['heading'], tasks: readonly QueuedTask[]): string {
  if (id !== 'soon' || tasks.every(({dueOn}) => dueOn)) return `home.heading.${id}`
  return tasks.some(({dueOn}) => dueOn) ? 'home.heading.soonOrUndated' : 'home.heading.undated'
}

const isNote = (task: Task) =>
  task.kind
    ? task.kind === 'note'
    : task.isReminder || (!isTaskPending(task) && task.count === undefined && !task.dueOn)

/** Lists the tasks that are links below the queue. */
const selectNotes = ({tasks, counted, group}: TodayData): Task[] => (counted || group ? [] : tasks.filter(isNote))

const toFootLink = ({label, about, href}: Task, t: Translate) => ({
  label: [label, about].flatMap((part) => (part ? t(part.key, part.values) : [])).join(' · '),
  href,
})

export function todayPage(data: TodayData, reader: TodayPageContext) {
  const {entries, counted, group} = data
  const {actor, today, lang, t} = reader
  const groupedRowsOf = createRowBuilder(data, reader)
  const queued = selectQueuedTasks(data).sort(compareByDate)
  const isNarrowed = Boolean(counted || group)
  const hasCloserWork = queued.some(({heading}) => heading !== 'later')
  return {
    title: t('layout.today'),
    crumbs: [{label: t('layout.today'), href: null}],
    date: formatDateWithWeekday(today, lang, t),
    today,
    isNarrowed,
    counted: counted && t('home.counted', {entry: t(counted.label), count: countTaskRecords(queued)}),
    headings: taskHeadings.flatMap((id) => {
      const own = queued.filter(({heading}) => heading === id)
      const count = countTaskRecords(own)
      const isFolded = id === 'later' && hasCloserWork
      return own.length > 0 ? {id, label: t(headingKey(id, own)), count, isFolded, rows: groupedRowsOf(own)} : []
    }),
    footLinks: selectNotes(data)
      .filter(({href, isReminder}) => isReminder || !isInMenu(href, entries))
      .map((note) => toFootLink(note, t)),
    lost: actor.grants.length === 0 && queued.length === 0 ? t('home.noRole') : null,
  }
}
