// The numbers of the law that an inquiry counts with, from the rules.

import {holidayCalendar} from '../../platform/settings/index.ts'
import {addDays, type Day} from '../../platform/thai/day.ts'
import {firstWorkingDay} from '../../platform/thai/deadline.ts'
import {lawOf} from '../law.ts'
import type {At} from '../step/step.ts'

const numbers = {
  factFindingDays: 'factFindingDays',
  fewestMembers: 'leastMembers',
  objectionDays: 'objectDays',
  answerDays: 'answerObjectionDays',
  decisionDays: 'decideObjectionDays',
  firstMeetingDays: 'firstMeetingDays',
  extensionDays: 'longestExtensionDays',
  reportUpDays: 'reportDelayDays',
} as const

type Name = keyof typeof numbers

export const numberOf = async (at: At, which: Name, day = at.today): Promise<number> =>
  (await lawOf(at))(numbers[which], day)

/** The last day of an office's time, which no holiday moves. */
export const dayAfter = async (at: At, day: Day, which: Name): Promise<Day> =>
  addDays(day, await numberOf(at, which, day))

/** A person's last day moves to the next working day. In a year without its table only weekends are known. */
export const personsLastDay = async ({db}: At, day: Day): Promise<Day> =>
  firstWorkingDay(day, {...(await holidayCalendar(db)), covers: () => true}) ?? day
