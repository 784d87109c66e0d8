// Hours worked on an engagement: who, when, how long and on what, and how they compare with the days planned.
import {addDays, type Day} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementDetailRow} from '../../fieldwork/engagement/engagement-file.store.ts'

export const hoursPath = (engagementId: string): string => `${engagementPath(engagementId)}/hours`

/** A working day of one person: seven hours, from 8.30 to 16.30 with an hour's break. */
export const minutesPerWorkingDay = 7 * 60

export const maxMinutesPerDay = 24 * 60

/** The number of days after the work date during which an entry of hours can be deleted. */
const removableDays = 30

/** Formats minutes as decimal hours, such as `1.75`. */
export const formatHours = (minutes: number): string => String(minutes / 60)

/** Formats minutes as person-days with one decimal. */
export const formatWorkDays = (minutes: number): string =>
  String(Math.round((minutes / minutesPerWorkingDay) * 10) / 10)

export const isHoursEntryRemovable = (workedOn: Day, today: Day): boolean => workedOn >= addDays(today, -removableDays)

export type AuditorWorkTotals = {officialId: string; name: string; minutes: number; plannedDays: number}

type WorkRecords = {hours: EngagementDetailRow[]; slot: EngagementDetailRow[]; member: EngagementDetailRow[]}

/**
 * Totals each person's minutes worked and person-days scheduled. Team members are listed even if both totals are zero.
 */
export function totalWorkByAuditor({hours, slot, member}: WorkRecords): AuditorWorkTotals[] {
  const people = new Map<string, AuditorWorkTotals>()
  const totalOf = ({who, whoName}: EngagementDetailRow): AuditorWorkTotals => {
    const id = who ?? ''
    const found = people.get(id) ?? {officialId: id, name: whoName ?? '', minutes: 0, plannedDays: 0}
    people.set(id, found)
    return found
  }
  for (const each of member) totalOf(each)
  for (const each of slot) totalOf(each).plannedDays += Number(each.amount ?? 0)
  for (const each of hours) totalOf(each).minutes += Number(each.amount ?? 0)
  return [...people.values()].sort((a, b) => b.minutes - a.minutes || b.plannedDays - a.plannedDays)
}
