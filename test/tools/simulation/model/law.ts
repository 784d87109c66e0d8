// An independent implementation of the legal calculations for leave, salaries and deadlines, against which Mukda is
// checked.
import {addDays, addMonths, type Day, dayInFiscalYear, workingDays} from './days.ts'
import {type ExpectedLegalDuty, type Leave, type Person, simulatedStaffPositions} from './records.ts'

/** Counts the working days of leave in a period. A last day that ends at noon counts as half. */
function leaveDays({leaves}: Pick<Person, 'leaves'>, kinds: Leave['kind'][], from: Day, to: Day): number {
  let sum = 0
  for (const leave of leaves.filter(({kind}) => kinds.includes(kind)))
    for (const day of workingDays(leave.from, leave.to))
      if (from <= day && day <= to) sum += leave.endsAtNoon && day === leave.to ? 0.5 : 1
  return sum
}

export const countLeaveDaysInYear = (person: Pick<Person, 'leaves'>, kind: Leave['kind'], year: number): number =>
  leaveDays(person, [kind], dayInFiscalYear(year, '10-01'), dayInFiscalYear(year, '09-30'))

/**
 * Calculates the vacation days carried into a year. Together with the year's ten new days they may total 20, or 30
 * after ten years of continuous service.
 */
export function calculateCarriedVacationDays(person: Person, year: number): number {
  const maxDays = addMonths(person.enteredOn, 120) <= dayInFiscalYear(year, '10-01') ? 30 : 20
  return Math.min(maxDays - 10, person.vacationBrought.get(year) ?? countRemainingVacationDays(person, year - 1))
}

export const countRemainingVacationDays = (person: Person, year: number): number =>
  10 + calculateCarriedVacationDays(person, year) - countLeaveDaysInYear(person, 'vacation', year)

/**
 * The Civil Service Commission's table of 2560 for salary increases, by position level. An increase is a percentage of
 * `lower` if the salary is below `split`, and otherwise of `upper`. `ceiling` is the level's extended maximum salary.
 */
const bases: Record<string, {split: number; lower: number; upper: number; ceiling: number}> = {
  ปฏิบัติการ: {split: 20_955, lower: 17_980, upper: 23_930, ceiling: 43_600},
  ชำนาญการ: {split: 29_335, lower: 24_410, upper: 36_470, ceiling: 58_390},
  ชำนาญการพิเศษ: {split: 40_275, lower: 37_200, upper: 49_330, ceiling: 69_040},
}

/**
 * Whether the province decides this person's salary increase. The increases of the governor and the heads are decided
 * by their departments.
 */
export const isSalarySetByProvince = ({post}: Person): boolean => simulatedStaffPositions[post].level in bases

function raise(person: Person, salary: number, {from, rate}: {from: Day; rate: number}): number {
  const row = bases[simulatedStaffPositions[person.post].level]
  if (!row || leaveDays(person, ['sick', 'personal'], addMonths(from, -6), addDays(from, -1)) > 23) return salary
  const satang = Math.round(((salary < row.split ? row.lower : row.upper) * rate) / 100)
  return Math.min(row.ceiling, salary + Math.ceil(satang / 1000) * 10)
}

/**
 * Calculates a person's salary on a date. All pay steps are replayed each time, so an order that is recorded late
 * changes every later salary.
 */
export const salaryOn = (person: Person, day: Day): number =>
  person.pay
    .filter(({from}) => from <= day)
    .sort((one, other) => one.from.localeCompare(other.from))
    .reduce((salary, step) => ('baht' in step ? step.baht : raise(person, salary, step)), 0)

const followUpRule = 'comptroller-general/finding-followed-up'

const duty = (rule: string, dueOn: Day): ExpectedLegalDuty => ({rule, dueOn})

/**
 * Builds duties with their due dates. An office's deadline is not extended if it falls on a holiday. The periods of 30,
 * 60 and 90 days are Mukda's default settings, not law.
 */
export const modelDutyBuilders = {
  plan: (year: number) =>
    duty('comptroller-general/annual-plan-approved-in-september', dayInFiscalYear(year - 1, '09-30')),
  report: (fieldworkEnd: Day) => duty('comptroller-general/audit-report-within-two-months', addMonths(fieldworkEnd, 2)),
  response: (issuedOn: Day) => duty('comptroller-general/finding-responded', addDays(issuedOn, 30)),
  followUp: (lastOn: Day) => duty(followUpRule, addDays(lastOn, 60)),
  action: (dueOn: Day) => duty('internal-auditors/agreed-action-on-time', dueOn),
  annualReport: (year: number) =>
    duty('comptroller-general/annual-report-made', addDays(dayInFiscalYear(year, '09-30'), 90)),
  increase: (from: Day) => duty('civil-service/pay-rise-ordered', addDays(from, 90)),
  appraisal: (endsOn: Day) => duty('civil-service/appraisal-round-held', addDays(endsOn, 60)),
  agreement: (year: number) =>
    duty('public-sector-development/agreement-made-yearly', addDays(dayInFiscalYear(year, '10-01'), 30)),
  signing: (year: number) =>
    duty('public-sector-development/agreement-complete', addDays(dayInFiscalYear(year, '10-01'), 30)),
  factFinding: (takenUpOn: Day) => duty('civil-service/fact-finding-time', addDays(takenUpOn, 45)),
  reportUp: (decidedOn: Day) => duty('civil-service/decision-reported-up', addDays(decidedOn, 30)),
  complaint: (receivedOn: Day) => duty('prime-minister/complaint-answered-in-15-days', addDays(receivedOn, 15)),
}

export const isDutyBreached = ({dueOn, doneOn, hasMissedOtherLimit}: ExpectedLegalDuty, today: Day): boolean =>
  hasMissedOtherLimit || (doneOn ?? today) > dueOn

/**
 * An audit finding must be followed up at fixed intervals, and each missed deadline starts another interval. Returns
 * `first`, plus one duty for each such further interval. A late follow-up counts for the interval in which it happens.
 * For any other kind of duty, returns just `first`.
 */
export function expandFollowUpRounds(first: ExpectedLegalDuty, today: Day): ExpectedLegalDuty[] {
  if (first.rule !== followUpRule || !isDutyBreached(first, today)) return [first]
  const next = {...first, ...modelDutyBuilders.followUp(first.dueOn)}
  return [first, ...expandFollowUpRounds(next, today)]
}
