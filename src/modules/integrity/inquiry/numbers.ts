// Reads the legal time limits and other parameters of an inquiry from the rules.

import {holidayCalendar} from '#services/settings'
import {type Day, firstWorkingDay} from '#thai'
import {type LawNumber, lawOf} from '../law.ts'
import type {At} from '../step/step.ts'

export const numberOf = async (at: At, which: LawNumber, day = at.today): Promise<number> =>
  (await lawOf(at))(which, day)

/**
 * Moves a person's deadline to the next working day if it falls on a day off. For a year without a holiday table, only
 * weekends are skipped.
 */
export const personsLastDay = async ({db}: At, day: Day): Promise<Day> =>
  firstWorkingDay(day, {...(await holidayCalendar(db)), covers: () => true}) ?? day
