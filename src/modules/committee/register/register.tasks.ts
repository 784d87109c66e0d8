import {countTask, type ReadTasks} from '#services/tasks'
import {countOverdue} from './register.store.ts'
import {tasksPath} from './register.ts'

export const registerTasks: ReadTasks = async ({db, clock}, {ability}) => {
  const {count, dueOn} = await countOverdue(db, ability, clock.today())
  return countTask('resolutions.tasks.tile', count, tasksPath, {dueOn, hasCalendarEntry: true})
}
