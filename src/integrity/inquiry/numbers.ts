// The numbers of the law that an inquiry counts with, from the rules.
import {numberInForce} from '../../compliance/index.ts'
import {holidayCalendar} from '../../platform/settings/index.ts'
import {addDays, type Day} from '../../platform/thai/day.ts'
import {firstWorkingDay} from '../../platform/thai/deadline.ts'
import type {At} from '../step/step.ts'

const numbers = {
  factFindingDays: ['fact-finding-time', 'days'],
  fewestMembers: ['inquiry-committee-composition', 'leastMembers'],
  objectionDays: ['objection-decided', 'objectDays'],
  answerDays: ['objection-decided', 'answerObjectionDays'],
  decisionDays: ['objection-decided', 'days'],
  firstMeetingDays: ['inquiry-time', 'firstMeetingDays'],
  extensionDays: ['inquiry-time', 'extensionDays'],
  reportUpDays: ['inquiry-time', 'reportDelayDays'],
} as const

type Name = keyof typeof numbers

/** @throws Error when the rule lacks it */
export async function numberOf({parts, db, today}: At, which: Name, day = today): Promise<number> {
  const [rule, name] = numbers[which]
  const number = await numberInForce(parts, db, {rule: `civil-service/${rule}`, name}, day)
  if (number === null) throw new Error(`no ${name} in ${rule}`)
  return number
}

/** The last day of an office's time, which no holiday moves. */
export const dayAfter = async (at: At, day: Day, which: Name): Promise<Day> =>
  addDays(day, await numberOf(at, which, day))

/** A person's last day moves to the next working day. In a year without its table only weekends are known. */
export const personsLastDay = async ({db}: At, day: Day): Promise<Day> =>
  firstWorkingDay(day, {...(await holidayCalendar(db)), covers: () => true}) ?? day
