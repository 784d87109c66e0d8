// A salary round increases the pay of one staff category from 1 April or 1 October (SL-01, GE-01).
import type {Translate} from '#core'
import {readJson} from '#lib'
import {addDays, addMonths, type Day, yearOf} from '#thai'
import type {RoundState, SalaryRoundTable} from '../tables.ts'

export const roundsPath = '/personnel/salary-rounds'
export const roundPath = (id: string): string => `${roundsPath}/${id}`
export const poolPath = (roundId: string, id: string): string => `${roundPath(roundId)}/pools/${id}`
export const salaryLinesPath = `${roundsPath}/results`
export const salaryLinePath = (id: string): string => `${salaryLinesPath}/${id}`
export const roundPublicationPrintPath = (id: string): string => `${roundPath(id)}/publication/print`
export const amendmentsPath = `${roundsPath}/amendments`
export const exportLettersJobName = 'salary.export-letters'
export const salaryRecheckJobName = 'salary.recheck'
/** The job that rechecks every official's increase in every round. */
export const recheckOfEverybody = {kind: salaryRecheckJobName, slot: salaryRecheckJobName, payload: {officialIds: null}}
export const salaryTablesPath = `${roundsPath}/tables`

export const civilServantStaffKind = 'ข้าราชการ'
export const employeeStaffKind = 'พนักงานราชการ'

export type RoundKey = Pick<SalaryRoundTable, 'staffKind' | 'effectiveOn'>

export const isEmployeeRound = ({staffKind}: RoundKey): boolean => staffKind === employeeStaffKind

/** Returns a round's option value in the form that begins a round. */
export const roundOptionValue = (round: RoundKey): string =>
  `${round.effectiveOn}-${isEmployeeRound(round) ? 'employees' : 'officials'}`

/**
 * Returns a round's key dates. `from` and `to` bound the assessed period. `frozenOn` is the date of the payroll from
 * which the budget is calculated.
 */
export const salaryRoundDates = (round: RoundKey) => ({
  from: addMonths(round.effectiveOn, isEmployeeRound(round) ? -12 : -6),
  to: addDays(round.effectiveOn, -1),
  frozenOn: addMonths(round.effectiveOn, -1),
  /** The last day of special pay (SR-04). */
  paidUntil: addDays(addMonths(round.effectiveOn, 6), -1),
})

/**
 * Lists the salary rounds of the last two years that can be started, latest first. A round can start on its payroll
 * cut-off date, one month before the increase takes effect.
 */
export function listStartableSalaryRounds(today: Day): RoundKey[] {
  const year = yearOf(today)
  return [year, year - 1, year - 2]
    .flatMap((each) => [
      {staffKind: civilServantStaffKind, effectiveOn: `${each}-10-01`},
      {staffKind: employeeStaffKind, effectiveOn: `${each}-10-01`},
      {staffKind: civilServantStaffKind, effectiveOn: `${each}-04-01`},
    ])
    .filter((round) => salaryRoundDates(round).frozenOn <= today && round.effectiveOn > addMonths(today, -24))
}

export const roundName = (round: RoundKey, t: Translate): string =>
  t(isEmployeeRound(round) ? 'salaryRound.nameOfEmployees' : 'salaryRound.name', {day: round.effectiveOn})

export type GradeScoreBand = {grade: string; from: number}

export const parseRoundGrades = ({grades}: Pick<SalaryRoundTable, 'grades'>): GradeScoreBand[] =>
  readJson<GradeScoreBand[]>(grades)

const tones = {open: 'info', settled: 'attention', ordered: 'good'} as const satisfies Record<RoundState, string>

export const roundBadge = ({state}: SalaryRoundTable, t: Translate) => ({
  tone: tones[state],
  label: t(`salaryRound.state.${state}`),
})

export const roundsCrumb = (t: Translate) => ({label: t('salaryRound.many'), href: roundsPath})

export const roundCrumbs = (round: SalaryRoundTable, t: Translate) => [
  roundsCrumb(t),
  {label: roundName(round, t), href: roundPath(round.id)},
]
