// The numbers of the law that an inquiry counts with, from the rules.

import {holidayCalendar} from '#services/settings'
import {type Day, firstWorkingDay} from '#thai'
import {type LawNumber, lawOf} from '../law.ts'
import type {At} from '../step/step.ts'

export const numberOf = async (at: At, which: LawNumber, day = at.today): Promise<number> =>
  (await lawOf(at))(which, day)

/** A person's last day moves to the next working day. In a year without its table only weekends are known. */
export const personsLastDay = async ({db}: At, day: Day): Promise<Day> =>
  firstWorkingDay(day, {...(await holidayCalendar(db)), covers: () => true}) ?? day
