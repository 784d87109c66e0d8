import {everybody, type ReadTasks, type TaskSource} from '#services/tasks'

/** The `tasks` of a module that a test makes up. */
export const forEverybody = (read: ReadTasks): TaskSource[] => [{concerns: everybody, read}]
