import {hash} from 'node:crypto'
import {type Caller, type Deps, type Module, modulesFor} from '#core'
import {collectTasks, toDo} from '#services/tasks'
import type {CalendarEntry, Days} from './entry.ts'

/** A reader's entries that touch these days, in order of time. Cancelled ones are among them. */
export async function entriesBetween(deps: Deps, caller: Caller, days: Days): Promise<CalendarEntry[]> {
  const pending = modulesFor(deps, caller).flatMap((module) => [
    module.calendar?.entries?.(deps, caller, days) ?? [],
    deadlinesOf(module, deps, caller),
  ])
  const order = ({day, startsAt = '', key}: CalendarEntry) => `${day} ${startsAt} ${key}`
  return (await Promise.all(pending))
    .flat()
    .filter(({day, lastDay = day}) => day <= days.to && lastDay >= days.from)
    .sort((one, other) => (order(one) < order(other) ? -1 : 1))
}

/** A task's key comes from its page and label, so that it stays the same entry when its due date moves. */
async function deadlinesOf(module: Module, deps: Deps, caller: Caller): Promise<CalendarEntry[]> {
  const {calendar} = module
  if (!calendar?.deadline) return []
  const tasks = toDo(await collectTasks(deps, caller, {modules: [module]}))
  const alike = new Map<string, number>()
  return tasks.flatMap((task): CalendarEntry[] => {
    const deadline = task.dueOn && !task.hasCalendarEntry && calendar.deadline?.(task)
    if (!task.dueOn || !deadline) return []
    const name = `${caller.actor.accountId} ${task.href} ${task.label.key}`
    alike.set(name, (alike.get(name) ?? 0) + 1)
    const key = `task-${hash('sha256', `${name} ${alike.get(name)}`).slice(0, 32)}`
    return [{key, kind: 'deadline', href: task.href, day: task.dueOn, ...deadline}]
  })
}
