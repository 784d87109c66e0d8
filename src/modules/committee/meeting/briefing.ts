import type {Module} from '#core'
import {listMeetingCalendarEntries} from './meeting.calendar.ts'
import {meetingsPath} from './meeting.ts'

/**
 * Lists the week's meetings to which the user is invited, for the Monday briefing. The labels are those of the user's
 * calendar.
 */
export const loadMeetingBriefing: NonNullable<Module['briefing']> = async (deps, caller, week) => {
  const items = (await listMeetingCalendarEntries(deps, caller, week))
    .filter(({status}) => status === undefined)
    .sort((one, other) => `${one.day} ${one.startsAt}`.localeCompare(`${other.day} ${other.startsAt}`))
    .map(({label, day, startsAt = '', href}) => ({
      text: {key: 'monday.meeting', values: {...label.values, label: label.key, time: startsAt.replace(':', '.')}},
      note: {key: 'monday.day', values: {day}},
      href,
    }))
  return [{part: 'meetings', count: items.length, list: 'monday.list.meetings', href: meetingsPath, lines: items}]
}
