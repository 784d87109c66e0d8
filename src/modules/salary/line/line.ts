// A salary line is one official in a round: the facts from the records, HR's answers for missing facts, and the
// resulting eligibility.

import type {Evaluation, Facts} from '#core/rules'
import {readJson} from '#lib'
import type {HalfYearLeave} from '#modules/personnel'
import {type GradeScoreBand, isEmployeeRound, parseRoundGrades, salaryRoundDates} from '../round/round.ts'
import {findSalaryBase, type SalaryBasesAndCeilings} from '../table/salary-table.ts'
import type {EligibilityVerdict, SalaryLineTable, SalaryRoundTable} from '../tables.ts'

/** The facts that the eligibility conditions need. Null means 'not recorded'. The score is in hundredths. */
type EligibilityFacts = {
  /** Whether this province's governor has the authority to order the official's increase. */
  isHere: boolean | null
  score: number | null
  monthsServed: number | null
  monthsSuspended: number | null
  leaveDays: number | null
  leaveTimes: number | null
  lateTimes: number | null
  unexcusedAbsenceDays: number | null
  penaltyAboveProbation: boolean | null
  criminalSentence: boolean | null
  payGroup: string | null
}

/**
 * The facts about an official from the records. The position and `salary` are as of the day before the increase;
 * `payroll` is the salary on the date the payroll was frozen.
 */
export type SalaryFactsFromPersonnelFile = EligibilityFacts & {
  unitId: string
  positionNumber: string | null
  positionTitle: string | null
  positionType: string | null
  positionLevel: string | null
  payer: string | null
  payroll: number | null
  salary: number | null
  grade: string | null
  /** Whether the official's unit, level or salary changed after the payroll was frozen. */
  hasMoved: boolean
  ends: 'retires' | 'left' | null
  /**
   * Set if a transfer recorded after the order shows that the official served in another office on the payroll date.
   */
  servedElsewhere?: true
  leaveContradictions?: HalfYearLeave['contradictions']
  laterLeave?: HalfYearLeave['laterForms']
}

/**
 * Values that HR enters by hand when the records lack something needed to decide a salary increase. For a government
 * employee (พนักงานราชการ), `firstScore` is the first half-year's appraisal score and `score` is the second's.
 */
export type HrEnteredEligibilityFacts = Partial<EligibilityFacts & {firstScore: number | null}>

type StoredFacts = Pick<SalaryLineTable, 'recorded' | 'answers'>

export const parseSalaryFactsFromPersonnelFile = ({recorded}: StoredFacts): SalaryFactsFromPersonnelFile =>
  readJson<SalaryFactsFromPersonnelFile>(recorded)
export const parseEligibilityAnswers = ({answers}: StoredFacts): HrEnteredEligibilityFacts =>
  readJson<HrEnteredEligibilityFacts>(answers)
export const parseEligibilityReasons = ({reasons}: Pick<SalaryLineTable, 'reasons'>): string[] => readJson(reasons)

const findGrade = (score: number | null, bands: readonly GradeScoreBand[]) =>
  score === null ? null : (bands.find(({from}) => score >= from)?.grade ?? null)

const halfYearScores = ({firstScore = null, score = null}: HrEnteredEligibilityFacts) =>
  [firstScore, score].filter((each) => each !== null)

export function meanScore(answers: HrEnteredEligibilityFacts): number | null {
  const halves = halfYearScores(answers)
  return halves.length === 0 ? null : Math.floor(halves.reduce((sum, each) => sum + each) / halves.length)
}

/**
 * Lists the leave and absence figures for which HR entered a higher number than Mukda's leave records show. HR's number
 * must not be replaced silently just because one leave form was entered late, or the records were declared complete.
 */
export const listEnteredAbsencesAboveRecorded = (
  recorded: SalaryFactsFromPersonnelFile,
  answers: HrEnteredEligibilityFacts,
): (keyof HrEnteredEligibilityFacts)[] =>
  (['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedAbsenceDays'] as const).filter(
    (name) => (answers[name] ?? 0) > (recorded[name] ?? Infinity),
  )

/**
 * Combines the data that decides whether an official is eligible for a salary increase. Each value comes from Mukda's
 * records if known, else from HR's answer for this official, else from HR's declaration for the whole round. The
 * exception is HR's answer `isHere: false`, which overrides the records. It means that this province's governor does
 * not order the increase.
 */
export function mergeSalaryEligibilityData(
  line: StoredFacts,
  round: SalaryRoundTable,
): SalaryFactsFromPersonnelFile & {halfYearsScored: number | null} {
  const recorded = parseSalaryFactsFromPersonnelFile(line)
  const answers = parseEligibilityAnswers(line)
  const known = <Name extends keyof EligibilityFacts>(name: Name) => recorded[name] ?? answers[name] ?? null
  const score = recorded.score ?? meanScore(answers)
  const declared = round.conductDeclared ? false : null
  return {
    ...recorded,
    isHere: answers.isHere === false ? false : (known('isHere') ?? (round.postsDeclared ? true : null)),
    score,
    grade: recorded.grade ?? findGrade(score, parseRoundGrades(round)),
    // `halfYearsScored` is the number of half-years that have a score. A government employee's recorded appraisal
    // covers the whole year, so it counts as two.
    halfYearsScored: recorded.score === null ? halfYearScores(answers).length || null : 2,
    monthsServed: known('monthsServed'),
    monthsSuspended: known('monthsSuspended'),
    leaveDays: known('leaveDays'),
    leaveTimes: known('leaveTimes'),
    lateTimes: known('lateTimes'),
    unexcusedAbsenceDays: known('unexcusedAbsenceDays'),
    penaltyAboveProbation: known('penaltyAboveProbation') ?? declared,
    criminalSentence: known('criminalSentence') ?? declared,
    payGroup: known('payGroup'),
  }
}

const withoutUnknown = (facts: Record<string, string | number | boolean | null>): Facts =>
  Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== null))

/**
 * Stands for 'no limit', being too high to exceed. For example, if the head of the office limits late arrivals but not
 * leave, this value is the limit for leave.
 */
const noLimit = 999

/** Converts a line's facts to the names and units that the eligibility rules use. */
export function toEligibilityRuleFacts(
  now: ReturnType<typeof mergeSalaryEligibilityData>,
  round: SalaryRoundTable,
): Facts {
  const score = now.score === null ? null : now.score / 100
  if (isEmployeeRound(round))
    return withoutUnknown({
      halfYearsScored: now.halfYearsScored,
      meanScore: score,
      monthsServed: now.monthsServed && Math.floor(now.monthsServed),
    })
  const {monthsServed, monthsSuspended, leaveDays, unexcusedAbsenceDays, penaltyAboveProbation, criminalSentence} = now
  return {
    ...withoutUnknown({score, monthsServed, monthsSuspended, leaveDays, unexcusedAbsenceDays}),
    ...withoutUnknown({penaltyAboveProbation, criminalSentence}),
    ...withoutUnknown({
      leaveTimes: now.leaveTimes ?? (round.leaveTimesLimit === null ? 0 : null),
      lateTimes: now.lateTimes ?? (round.lateTimesLimit === null ? 0 : null),
    }),
    leaveTimesLimit: round.leaveTimesLimit ?? noLimit,
    lateTimesLimit: round.lateTimesLimit ?? noLimit,
    limitsWrittenOn: round.limitsWrittenOn,
    halfYearStartsOn: salaryRoundDates(round).from,
  }
}

export type EligibilityContext = {
  round: SalaryRoundTable
  bases: SalaryBasesAndCeilings
  judge(facts: Facts): Evaluation[]
}

function findBaseAndCeiling(now: SalaryFactsFromPersonnelFile, {round, bases}: EligibilityContext) {
  if (now.salary === null) return null
  if (!isEmployeeRound(round)) return findSalaryBase(bases, now, now.salary)
  const ceiling = bases.groupMaxima[now.payGroup ?? '']
  return ceiling === undefined ? null : {base: now.salary, ceiling}
}

/**
 * Evaluates the eligibility rules for a hypothetical increase. Returns the conditions that fail and those whose facts
 * are missing.
 */
function evaluateConditions(now: ReturnType<typeof mergeSalaryEligibilityData>, {round, judge}: EligibilityContext) {
  const reasons = judge({...toEligibilityRuleFacts(now, round), percent: 1})
    .filter(({outcome}) => outcome !== 'not-applicable')
    .flatMap((each) => each.reasons)
  const those = (holds: boolean | null) => [
    ...new Set(reasons.flatMap((reason) => (reason.holds === holds && conditionNames[reason.fact]) || [])),
  ]
  return {failed: those(false), missing: those(null).filter((name) => name !== 'halfYearsScored')}
}

const conditionNames: Record<string, string> = {
  score: 'score',
  meanScore: 'score',
  halfYearsScored: 'halfYearsScored',
  monthsServed: 'monthsServed',
  monthsSuspended: 'monthsSuspended',
  leaveDays: 'leaveDays',
  leaveTimes: 'leaveTimes',
  lateTimes: 'lateTimes',
  unexcusedAbsenceDays: 'unexcusedAbsenceDays',
  penaltyAboveProbation: 'penaltyAboveProbation',
  criminalSentence: 'criminalSentence',
}

export const daysInAMonth = 365 / 12

/**
 * Returns an official's eligibility data for the worst case, with the most leave possible. Leave forms may be recorded
 * after the agency reported its leave total, and it is unknown whether the total includes them. This function assumes
 * that it does not, and adds them.
 */
function withLaterLeave(now: ReturnType<typeof mergeSalaryEligibilityData>) {
  const worst = {...now}
  for (const {figure, sent, recorded} of now.laterLeave ?? [])
    if (figure !== 'daysAway') worst[figure] = sent + recorded
    else if (now.monthsServed !== null) worst.monthsServed = Math.max(0, now.monthsServed - recorded / daysInAMonth)
  return worst
}

function decideVerdict(
  now: ReturnType<typeof mergeSalaryEligibilityData>,
  judging: EligibilityContext,
  line: StoredFacts,
): [EligibilityVerdict, string[]] {
  if (now.isHere === false) return ['elsewhere', []]
  const gaps = [...(now.isHere ? [] : ['isHere']), ...(now.salary === null || now.payroll === null ? ['salary'] : [])]
  if (gaps.length === 0 && now.ends === 'left') return ['left', []]
  if (now.leaveContradictions) return ['unanswered', [...gaps, 'leaveDiffers']]
  if (listEnteredAbsencesAboveRecorded(now, parseEligibilityAnswers(line)).length > 0) gaps.push('leaveAnswered')
  const {failed, missing} = evaluateConditions(now, judging)
  if (failed.length > 0) return gaps.length > 0 ? ['unanswered', gaps] : ['not-eligible', failed]
  if (now.laterLeave && evaluateConditions(withLaterLeave(now), judging).failed.length > 0) gaps.push('leaveLater')
  const pay = findBaseAndCeiling(now, judging)
  if (now.salary !== null && !pay) gaps.push(isEmployeeRound(judging.round) ? 'groupMaximum' : 'level')
  if (pay && (now.salary ?? 0) > pay.ceiling) gaps.push('overCeiling')
  return gaps.length + missing.length > 0 ? ['unanswered', [...gaps, ...missing]] : ['eligible', []]
}

/**
 * Calculates the derived columns of one official's line in a salary round, such as eligibility, calculation base and
 * salary ceiling. The inputs are the official's records and HR's answers.
 */
export function deriveLineColumns(line: StoredFacts, judging: EligibilityContext) {
  const now = mergeSalaryEligibilityData(line, judging.round)
  const [verdict, reasons] = decideVerdict(now, judging, line)
  const pay = findBaseAndCeiling(now, judging)
  return {
    unitId: now.unitId,
    verdict,
    reasons: JSON.stringify(reasons),
    payroll: now.isHere ? (now.payroll ?? 0) : 0,
    salary: now.salary,
    positionType: isEmployeeRound(judging.round) ? judging.round.staffKind : (now.positionType ?? ''),
    grade: now.grade,
    base: pay?.base ?? null,
    ceiling: pay?.ceiling ?? null,
    retires: now.ends === 'retires' ? 1 : 0,
  }
}
