import {asText} from '#services/briefing'
import {countTask, maxItems, type ReadTasks, readItems} from '#services/tasks'
import {countOverdue, listOverdue} from './register.store.ts'
import {taskPath, tasksPath} from './register.ts'

export const registerTasks: ReadTasks = async ({db, clock}, {ability}) => {
  const today = clock.today()
  const {count, dueOn} = await countOverdue(db, ability, today)
  // If a task is secret, the list is shorter than the count, so Today shows only the count.
  const named = await readItems(count, async () =>
    (await listOverdue(db, ability, today, maxItems)).map((row) => {
      const about = asText(`${row.what} · ${row.who}`)
      if (row.dueOn !== null && row.dueOn < today) return {about, form: taskPath(row.id), dueOn: row.dueOn}
      // A task that is not overdue is listed because its owner has left, so it links to the correction form to assign a
      // new owner.
      return {about, form: `${taskPath(row.id)}/correction`, dueOn: null}
    }),
  )
  return countTask('resolutions.tasks.tile', count, tasksPath, {dueOn, hasCalendarEntry: true, ...named})
}
