import {type Caller, can, canSome, type Deps} from '#core'
import type {CalendarEntry, Days} from '#services/calendar'
import {meetingEntries} from './meeting/meeting.calendar.ts'
import {openTasks} from './register/register.store.ts'
import {tasksPath} from './register/register.ts'
import {resolutionSubject} from './resolution/resolution.ts'

/** The same limit as on the page of resolution tasks. */
const most = 200

/**
 * Lists the due dates of resolution tasks for the secretary's calendar. The entries never reveal what a task is about.
 */
async function taskEntries({db}: Deps, {ability}: Caller): Promise<CalendarEntry[]> {
  if (!canSome(ability, 'edit', resolutionSubject)) return []
  const label = {key: 'calendar.resolution'}
  return (await openTasks(db, ability, most)).flatMap((task): CalendarEntry[] =>
    task.dueOn && can(ability, 'edit', resolutionSubject, task)
      ? [{key: `resolution-${task.id}`, kind: 'deadline', label, href: tasksPath, day: task.dueOn}]
      : [],
  )
}

export const committeeEntries = async (deps: Deps, caller: Caller, days: Days): Promise<CalendarEntry[]> =>
  (await Promise.all([meetingEntries(deps, caller, days), taskEntries(deps, caller)])).flat()
