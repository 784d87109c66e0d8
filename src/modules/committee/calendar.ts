import {type Caller, can, canSome, type Deps} from '#core'
import type {CalendarEntry, CalendarRange} from '#services/calendar'
import {listMeetingCalendarEntries} from './meeting/meeting.calendar.ts'
import {listVisibleResolutionTasks} from './register/register.store.ts'
import {resolutionTasksPath} from './register/register.ts'
import {resolutionSubject} from './resolution/resolution.ts'

/**
 * Lists the due dates of resolution tasks for the secretary's calendar. The entries never reveal what a task is about.
 */
async function taskEntries({db}: Deps, {ability}: Caller): Promise<CalendarEntry[]> {
  if (!canSome(ability, 'edit', resolutionSubject)) return []
  const label = {key: 'calendar.resolution'}
  return (await listVisibleResolutionTasks(db, ability, 'open')).flatMap((task): CalendarEntry[] =>
    task.dueOn && can(ability, 'edit', resolutionSubject, task)
      ? [{key: `resolution-${task.id}`, kind: 'deadline', label, href: resolutionTasksPath, day: task.dueOn}]
      : [],
  )
}

export const committeeCalendarEntries = async (
  deps: Deps,
  caller: Caller,
  days: CalendarRange,
): Promise<CalendarEntry[]> =>
  (await Promise.all([listMeetingCalendarEntries(deps, caller, days), taskEntries(deps, caller)])).flat()
