// The single queue that the Today page had before its four headings. It remains in the JSON for API compatibility.
import {countTaskRecords, type QueuedTask, taskQueueLookaheadDays} from '#services/tasks'
import {addDays} from '#thai'
import {
  createRowBuilder,
  selectNotes,
  selectQueuedTasks,
  type TodayData,
  type TodayPageContext,
  toFootLink,
} from './today.page.ts'

/** The next meeting is among this many first rows. */
const firstRows = 7

export function buildLegacyQueue(data: TodayData, reader: TodayPageContext) {
  const {actor, today, t} = reader
  const {rowOf, groupedRowsOf, groupLabel} = createRowBuilder(data, reader)
  const queued = selectQueuedTasks(data)
  const isLater = ({section}: QueuedTask) => section === 'later'
  const near = queued.filter((task) => !isLater(task))
  const rows = groupedRowsOf(near, (task) => `${task.section} ${groupLabel(task)}`, Number.POSITIVE_INFINITY)
  const meetingAt = rows.findIndex(({section}) => section === 'meeting')
  if (meetingAt >= firstRows) rows.splice(firstRows - 1, 0, ...rows.splice(meetingAt, 1))
  const firstOverdue = rows.find(({section}) => section === 'overdue')
  const later = queued.filter(isLater)
  const label = t('home.dueLater', {day: addDays(today, taskQueueLookaheadDays), count: countTaskRecords(later)})
  return {
    greeting: t('home.greeting', {name: actor.name}),
    queue: rows.map((row) => ({...row, anchor: row === firstOverdue ? 'overdue' : null})),
    later: later.length > 0 ? {label, rows: later.map(rowOf)} : null,
    footLinks: selectNotes(data).map((note) => toFootLink(note, t)),
  }
}
