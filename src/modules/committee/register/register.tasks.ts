import {literalMessage} from '#services/briefing'
import {buildSummaryTask, loadTaskItems, maxTaskItems, type TaskLoader} from '#services/tasks'
import {countOverdueResolutionTasks, listOverdueResolutionTasks} from './register.store.ts'
import {resolutionTaskPath, resolutionTasksPath} from './register.ts'

export const overdueResolutionTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const today = clock.today()
  const {count, dueOn} = await countOverdueResolutionTasks(db, ability, today)
  // `count` includes secret tasks, but this list of individual tasks omits them. When the list is shorter than the
  // count, the Today page shows only the count.
  const named = await loadTaskItems(count, async () =>
    (await listOverdueResolutionTasks(db, ability, today, maxTaskItems)).map((row) => {
      const about = literalMessage(`${row.what} · ${row.who}`)
      if (row.dueOn !== null && row.dueOn < today) return {about, form: resolutionTaskPath(row.id), dueOn: row.dueOn}
      // This list holds overdue tasks and tasks whose owner has left. This task is not overdue, so link to the
      // correction form, where a new owner can be assigned.
      return {about, form: `${resolutionTaskPath(row.id)}/correction`, dueOn: null}
    }),
  )
  return buildSummaryTask('resolutions.tasks.tile', count, resolutionTasksPath, {
    dueOn,
    hasCalendarEntry: true,
    ...named,
  })
}
