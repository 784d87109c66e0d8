// Hours worked on an engagement: who, when, how long and on what, and how they compare with the days planned.
import {addDays, type Day} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import type {SmallRecord} from '../../fieldwork/engagement/engagement-file.store.ts'

export const hoursPath = (engagementId: string): string => `${engagementPath(engagementId)}/hours`

/** A working day of one person: seven hours, from 8.30 to 16.30 with an hour's break. */
const minutesOfDay = 7 * 60

/** For how many days after the day worked its hours can be deleted. */
const removableDays = 30

/** Hours as they are written: `1.75`. */
export const formatHours = (minutes: number): string => String(minutes / 60)

/** Person-days with one decimal. Plans use whole ones. */
export const formatWorkDays = (minutes: number): string => String(Math.round((minutes / minutesOfDay) * 10) / 10)

export const isRemovable = (workedOn: Day, today: Day): boolean => workedOn >= addDays(today, -removableDays)

export type Worked = {officialId: string; name: string; minutes: number; plannedDays: number}

type Small = {hours: SmallRecord[]; slot: SmallRecord[]; member: SmallRecord[]}

/**
 * By person, the minutes worked and the person-days of his slots. Members of the team are listed even if they have
 * neither.
 */
export function workedBy({hours, slot, member}: Small): Worked[] {
  const people = new Map<string, Worked>()
  const totalOf = ({who, whoName}: SmallRecord): Worked => {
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
