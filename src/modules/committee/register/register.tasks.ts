import {literalMessage} from '#services/briefing'
import {buildSummaryTask, loadTaskItems, maxTaskItems, type ReadTasks} from '#services/tasks'
import {countOverdueResolutionTasks, listOverdueResolutionTasks} from './register.store.ts'
import {resolutionTaskPath, resolutionTasksPath} from './register.ts'

export const overdueResolutionTasks: ReadTasks = async ({db, clock}, {ability}) => {
  const today = clock.today()
  const {count, dueOn} = await countOverdueResolutionTasks(db, ability, today)
  // Secret tasks are included in the count but not in this list. If the list is therefore incomplete, the Today page
  // shows only the count.
  const named = await loadTaskItems(count, async () =>
    (await listOverdueResolutionTasks(db, ability, today, maxTaskItems)).map((row) => {
      const about = literalMessage(`${row.what} · ${row.who}`)
      if (row.dueOn !== null && row.dueOn < today) return {about, form: resolutionTaskPath(row.id), dueOn: row.dueOn}
      // A task that is not overdue is listed because its owner has left, so it links to the correction form to assign a
      // new owner.
      return {about, form: `${resolutionTaskPath(row.id)}/correction`, dueOn: null}
    }),
  )
  return buildSummaryTask('resolutions.tasks.tile', count, resolutionTasksPath, {
    dueOn,
    hasCalendarEntry: true,
    ...named,
  })
}
