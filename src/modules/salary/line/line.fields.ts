// The form fields with which HR supplies the facts that the records lack about one official.
import {z} from 'zod'
import {field, type Input} from '#web'
import {twoDecimalNumberField} from '../hundredths-field.ts'
import {formatHundredthsAsDecimal, hundredPercentInBasisPoints} from '../increase.ts'
import {isEmployeeRound} from '../round/round.ts'
import {payGroups} from '../table/salary-table.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {
  type HrEnteredEligibilityFacts,
  listEnteredAbsencesAboveRecorded,
  parseEligibilityAnswers,
  parseSalaryFactsFromPersonnelFile,
} from './line.ts'

const optional = {optional: true} as const

function yesOrNo(labels: string) {
  const {widget, schema} = field.select(['yes', 'no'], `salaryLine.${labels}`, {
    ...optional,
    blank: 'salaryLine.noAnswer',
  })
  return field.custom(widget, schema.pipe(z.transform((answer) => (answer === null ? null : answer === 'yes'))))
}

function decimalFieldUpTo(max: number) {
  const {widget, schema} = twoDecimalNumberField(max * 100)
  return field.custom(widget, schema.pipe(z.transform((typed) => (typed === null ? null : typed / 100))))
}

export const salaryEligibilityFields = {
  isHere: yesOrNo('isHere'),
  firstScore: twoDecimalNumberField(hundredPercentInBasisPoints),
  score: twoDecimalNumberField(hundredPercentInBasisPoints, {help: true}),
  monthsServed: decimalFieldUpTo(12),
  monthsSuspended: decimalFieldUpTo(12),
  leaveDays: decimalFieldUpTo(366),
  leaveTimes: field.integer(0, 366, {...optional, width: 'short'}),
  lateTimes: field.integer(0, 366, {...optional, width: 'short'}),
  unexcusedAbsenceDays: decimalFieldUpTo(366),
  penaltyAboveProbation: yesOrNo('has'),
  criminalSentence: yesOrNo('has'),
  payGroup: field.select(payGroups, 'salaryTable.group', optional),
}

const names = Object.keys(salaryEligibilityFields) as (keyof HrEnteredEligibilityFacts)[]
const employeeOnlyFields: readonly string[] = ['firstScore', 'payGroup']
const commonFields: readonly string[] = ['isHere', 'score', 'monthsServed']

export function getOmittedEligibilityFields(line: SalaryLineTable, round: SalaryRoundTable, canCorrectScore: boolean) {
  const recorded = parseSalaryFactsFromPersonnelFile(line)
  const isAsked = (name: keyof HrEnteredEligibilityFacts) => {
    if (name === 'isHere') return recorded.isHere !== false
    if (recorded.leaveContradictions?.some(({figure}) => figure === name)) return false
    if (listEnteredAbsencesAboveRecorded(recorded, parseEligibilityAnswers(line)).includes(name)) return true
    const concerns = commonFields.includes(name) || employeeOnlyFields.includes(name) === isEmployeeRound(round)
    if (name === 'firstScore' || name === 'score') return concerns && (recorded.score === null || canCorrectScore)
    return concerns && recorded[name] === null
  }
  return Object.fromEntries(names.filter((name) => !isAsked(name)).map((name) => [name, null]))
}

export const pickEligibilityAnswers = (input: Input<typeof salaryEligibilityFields>): HrEnteredEligibilityFacts =>
  Object.fromEntries(names.map((name) => [name, input[name] ?? null]))

export function buildEligibilityFormValues(line: SalaryLineTable) {
  const shown = ([name, value]: [string, unknown]) => {
    if (typeof value === 'boolean') return [name, value ? 'yes' : 'no']
    return [name, /score/i.test(name) && typeof value === 'number' ? formatHundredthsAsDecimal(value) : value]
  }
  // HR may have typed a score here before the appraisal had a result. Once the appraisal has one, the typed score is
  // not prefilled, because submitting the form would overwrite the appraisal's result.
  const answers = {
    ...parseEligibilityAnswers(line),
    ...(parseSalaryFactsFromPersonnelFile(line).score !== null && {firstScore: null, score: null}),
  }
  return {...Object.fromEntries(Object.entries(answers).map(shown)), poolId: line.poolId}
}

export const amendmentFields = {
  remark: field.textarea(500, {label: 'salaryLine.field.amendment', rows: 2, help: true}),
  funding: field.text(200, {...optional, label: 'salaryLine.field.funding', help: 'salaryLine.help.funding'}),
}
