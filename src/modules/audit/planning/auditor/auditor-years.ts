// Every year, an auditor must acknowledge the code of ethics and complete a number of training hours. This file lists
// the fiscal years for which the compliance rules check each of these two duties.
import type {Occurrence} from '#core/rules'
import {
  buildYearOccurrenceLabel,
  calculateDutyReminderDays,
  createYearlyDutyDateLookup,
  groupCompletionsByFiscalYear,
  mayDutyPredateRecordKeeping,
  openAfterRecordedAct,
  type RuleDeadlineCalculator,
  type YearlyDutyCompletion,
} from '#modules/compliance'
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import type {AuditorAcknowledgementTable, AuditorTrainingTable} from '../../tables.ts'
import {minutesToHours} from './auditor.ts'

export type AuditorTenure = {
  today: Day
  /** The fiscal years for which the office keeps audit records, oldest first. */
  years: readonly number[]
  recordsBeginOn: Day | null
  /** Whether the official was an auditor on a date. A future date is treated as today. */
  isAuditorOn(day: Day): boolean
  law: RuleDeadlineCalculator<'ethics', 'hours'>
}

const servedYears = ({years, isAuditorOn}: AuditorTenure) => years.filter((year) => isAuditorOn(fiscalYearEnd(year)))

const withYearsOfActs = (years: readonly number[], acts: readonly YearlyDutyCompletion[]): number[] =>
  [...new Set([...years, ...acts.map(({day, forYear}) => forYear ?? fiscalYearOf(day))])].sort((a, b) => a - b)

/**
 * Lists the years in which the ethics rule is checked: years with an acknowledgement, and years on whose deadline the
 * official was an auditor.
 */
export function listEthicsYearsToCheck(
  service: AuditorTenure,
  rows: readonly AuditorAcknowledgementTable[],
): Occurrence[] {
  const {today, isAuditorOn, law} = service
  const acts = rows.map((row) => ({day: row.acknowledgedOn, forYear: row.fiscalYear})).filter(({day}) => day <= today)
  const datesOf = createYearlyDutyDateLookup({...service, acts}, servedYears(service))
  const nextYear = fiscalYearOf(today) + 1
  const years = [...service.years, nextYear]
  return withYearsOfActs(years, acts).flatMap((year) => {
    const deadlineOf = (countsFrom: Day) => law.dueOn('ethics', {countsFrom}) ?? fiscalYearEnd(year)
    const facts = datesOf(year)
    // An official who was not in the audit unit on the deadline and returns later may acknowledge the code of ethics
    // until the end of the fiscal year, like a new auditor.
    if (!isAuditorOn(deadlineOf(facts.countsFrom))) facts.countsFrom = fiscalYearEnd(year - 1)
    const dueOn = deadlineOf(facts.countsFrom)
    if (year === nextYear && dueOn > addDays(today, calculateDutyReminderDays())) return []
    if (!facts.doneOn && !(years.includes(year) && isAuditorOn(dueOn))) return []
    const previousYear = {startsOn: fiscalYearStart(year - 1), endsOn: fiscalYearEnd(year - 1)}
    const {opensOn = fiscalYearStart(year)} = openAfterRecordedAct(
      acts.map(({day}) => day),
      previousYear,
      service.recordsBeginOn,
    )
    return {...buildYearOccurrenceLabel(year), facts, opensOn, hasLapsed: !isAuditorOn(today)}
  })
}

const totalHours = (trainings: readonly {minutes: number}[]) =>
  minutesToHours(trainings.reduce((sum, {minutes}) => sum + minutes, 0))

/**
 * Lists the years in which the training rule is checked: years in which the required hours were reached, and years at
 * whose end the official was an auditor.
 */
export function listTrainingYearsToCheck(service: AuditorTenure, rows: readonly AuditorTrainingTable[]): Occurrence[] {
  const {today, isAuditorOn, law} = service
  const acts = rows
    .map(({heldOn, fiscalYear, minutes}) => ({day: heldOn, forYear: fiscalYear, minutes}))
    .filter(({day}) => day <= today)
  const reachesGoal = (trainings: readonly {minutes: number}[], year: number) =>
    totalHours(trainings) >= law.number('hours', fiscalYearEnd(year))
  const isRecorded = (year: number) => !mayDutyPredateRecordKeeping({...service, acts}, year)
  const served = servedYears(service)
  const byYear = groupCompletionsByFiscalYear(acts, served.filter(isRecorded), reachesGoal)
  return withYearsOfActs(served, acts).flatMap((year) => {
    const trainings = byYear.get(year) ?? []
    const doneOn = trainings.find((_, index) => reachesGoal(trainings.slice(0, index + 1), year))?.day ?? null
    if (doneOn === null && !served.includes(year)) return []
    const facts = {yearEndsOn: fiscalYearEnd(year), trainingHoursThisFiscalYear: totalHours(trainings), doneOn}
    return {...buildYearOccurrenceLabel(year), facts, opensOn: fiscalYearStart(year), hasLapsed: !isAuditorOn(today)}
  })
}
