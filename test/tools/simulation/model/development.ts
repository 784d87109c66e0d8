// The figures of staff development and the classes of royal decorations, worked out from the stories' events.
import {addDays, addMonths, type Day, dayInFiscalYear} from './days.ts'
import {isEmployedOn} from './employees.ts'
import {salaryOn} from './law.ts'
import {isServingOn, type OfficeModel, type Person, simulatedStaffPositions} from './records.ts'

/** The yearly training target for each person: ten days of six hours. */
const targetHours = 60

export type DevelopmentYear = {
  year: number
  /** The courses that were held. */
  courses: {hours: number; cost: number; passed: Person[]}[]
  /** The individual development plans. `hours` is set once the plan's only activity is done. */
  plans: {person: Person; isAgreed: boolean; hours?: number}[]
}

/**
 * Calculates the figures of a year's development report. It counts the staff on 30 September, including those who leave
 * on 1 October.
 */
export function calculateDevelopmentReport({people, employees}: OfficeModel, {year, courses, plans}: DevelopmentYear) {
  const staff = people.filter((person) => isServingOn(person, dayInFiscalYear(year, '09-30')))
  const totals = staff.map((person) =>
    [
      ...courses.filter(({passed}) => passed.includes(person)),
      ...plans.filter((plan) => plan.person === person),
    ].reduce((sum, {hours = 0}) => sum + hours, 0),
  )
  return {
    staff: staff.length + employees.filter((employee) => isEmployedOn(employee, dayInFiscalYear(year, '09-30'))).length,
    developed: totals.filter((hours) => hours > 0).length,
    reached: totals.filter((hours) => hours >= targetHours).length,
    begun: plans.length,
    agreed: plans.filter(({isAgreed}) => isAgreed).length,
    done: plans.filter(({hours}) => hours).length,
    spent: courses.reduce((sum, {cost}) => sum + cost, 0),
  }
}

/**
 * Counts the people whose performance appraisals feed a year's staff development plan. These are the people who were
 * appraised in the previous year and were still in service on 1 October. If the previous year has no appraisals, counts
 * the people appraised in `year`.
 */
export function countAppraisedForPlan({appraised}: OfficeModel, year: number): number {
  const lastYear = appraised.get(year - 1)
  if (!lastYear) return appraised.get(year)?.size ?? 0
  const day = dayInFiscalYear(year, '10-01')
  return [...lastYear].filter((person) => ('post' in person ? isServingOn(person, day) : isEmployedOn(person, day)))
    .length
}

/** The classes of royal decorations, from lowest to highest. */
export const modelDecorationClasses = ['จ.ม.', 'จ.ช.', 'ต.ม.', 'ต.ช.', 'ท.ม.', 'ท.ช.', 'ป.ม.']

/** The calendar year in which a person received each decoration class. */
export type DecorationGrants = Map<string, number>

/**
 * Returns the decoration class for which a person qualifies in a calendar year, or null. Qualifying years must be
 * complete 60 days before 28 July. Assumes that the person has held one level since `recordsBegin`, the first date for
 * which the file shows a salary.
 */
export function calculateDecorationClass(
  person: Person,
  grants: DecorationGrants,
  year: number,
  recordsBegin: Day,
): string | null {
  const countedOn = addDays(dayInFiscalYear(year, '07-28'), -60)
  const hasFiveYearsSince = (day: Day) => addDays(addMonths(day, 60), -1) <= countedOn
  const hasHeldFiveYears = (name: string) => (grants.get(name) ?? year) + 5 <= year
  if (!hasFiveYearsSince(person.enteredOn) || Math.max(...grants.values()) >= year - 1) return null
  const salary = salaryOn(person, countedOn)
  const wellPaidClass = hasFiveYearsSince(recordsBegin) || hasHeldFiveYears('ท.ม.') ? 'ท.ช.' : 'ท.ม.'
  const byLevel: Record<string, string> = {
    ปฏิบัติการ: 'ต.ม.',
    ชำนาญการ: salary >= 22_140 ? wellPaidClass : 'ต.ช.',
    ชำนาญการพิเศษ: salary >= 58_390 && hasHeldFiveYears('ท.ช.') ? 'ป.ม.' : 'ท.ช.',
  }
  const reached = byLevel[simulatedStaffPositions[person.post].level] ?? ''
  return [...grants.keys()].every(
    (name) => modelDecorationClasses.indexOf(name) < modelDecorationClasses.indexOf(reached),
  )
    ? reached
    : null
}
