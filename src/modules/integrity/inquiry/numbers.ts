// Reads the legal time limits and other parameters of an inquiry from the rules.

import {holidayCalendar} from '#services/settings'
import {type Day, workingDayOnOrAfter} from '#thai'
import {type DisciplineParameterName, loadDisciplineLaw} from '../law.ts'
import type {DocketStepContext} from '../step/step.ts'

export const loadDisciplineParameter = async (
  at: DocketStepContext,
  which: DisciplineParameterName,
  day = at.today,
): Promise<number> => (await loadDisciplineLaw(at))(which, day)

/**
 * Moves a person's deadline to the next working day if it falls on a day off. For a year without a holiday table, only
 * weekends are skipped.
 */
export const moveDeadlineToWorkingDay = async ({db}: DocketStepContext, day: Day): Promise<Day> =>
  workingDayOnOrAfter(day, {...(await holidayCalendar(db)), covers: () => true}) ?? day
