// A salary line is one official in a round: the facts from the records, HR's answers for missing facts, and the
// resulting eligibility.

import type {Evaluation, Facts} from '#core/rules'
import {readJson} from '#lib'
import type {HalfYearLeave} from '#modules/personnel'
import {type Band, daysOf, gradesOf, isOfEmployees} from '../round/round.ts'
import {type Bases, baseOf} from '../table/salary-table.ts'
import type {SalaryLineTable, SalaryRoundTable, Verdict} from '../tables.ts'

/** The facts that the eligibility conditions need. Null means 'not recorded'. The score is in hundredths. */
type Standing = {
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
export type Recorded = Standing & {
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
 * HR's answers for facts that the records lack. For a government employee (พนักงานราชการ), `firstScore` is the score of
 * the first half-year and `score` that of the second.
 */
export type Answers = Partial<Standing & {firstScore: number | null}>

type Stored = Pick<SalaryLineTable, 'recorded' | 'answers'>

export const recordedOf = ({recorded}: Stored): Recorded => readJson<Recorded>(recorded)
export const answersOf = ({answers}: Stored): Answers => readJson<Answers>(answers)
export const reasonsOf = ({reasons}: Pick<SalaryLineTable, 'reasons'>): string[] => readJson(reasons)

const gradeOf = (score: number | null, bands: readonly Band[]) =>
  score === null ? null : (bands.find(({from}) => score >= from)?.grade ?? null)

const halvesOf = ({firstScore = null, score = null}: Answers) => [firstScore, score].filter((each) => each !== null)

export function meanScore(answers: Answers): number | null {
  const halves = halvesOf(answers)
  return halves.length === 0 ? null : Math.floor(halves.reduce((sum, each) => sum + each) / halves.length)
}

/**
 * Lists the leave and absence figures for which HR's answer exceeds the record. One late leave form, or a statement
 * that the record is complete, must not silently replace HR's higher figure.
 */
export const answersOverRecord = (recorded: Recorded, answers: Answers): (keyof Answers)[] =>
  (['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedAbsenceDays'] as const).filter(
    (name) => (answers[name] ?? 0) > (recorded[name] ?? Infinity),
  )

/**
 * Merges the facts of a line. A record takes precedence over HR's answer, and an answer over HR's declaration for the
 * whole round. The exception is an answer of `isHere: false`, which always applies.
 */
export function standingOf(line: Stored, round: SalaryRoundTable): Recorded & {halfYearsScored: number | null} {
  const recorded = recordedOf(line)
  const answers = answersOf(line)
  const known = <Name extends keyof Standing>(name: Name) => recorded[name] ?? answers[name] ?? null
  const score = recorded.score ?? meanScore(answers)
  const declared = round.conductDeclared ? false : null
  return {
    ...recorded,
    isHere: answers.isHere === false ? false : (known('isHere') ?? (round.postsDeclared ? true : null)),
    score,
    grade: recorded.grade ?? gradeOf(score, gradesOf(round)),
    // A government employee's appraisal covers the whole year, so a recorded score counts for both half-years.
    halfYearsScored: recorded.score === null ? halvesOf(answers).length || null : 2,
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

/** An unreachable limit, used when the head of the office has limited only leave or only lateness. */
const noLimit = 999

/** Converts a line's facts to the names and units that the eligibility rules use. */
export function conditionFacts(now: ReturnType<typeof standingOf>, round: SalaryRoundTable): Facts {
  const score = now.score === null ? null : now.score / 100
  if (isOfEmployees(round))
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
    halfYearStartsOn: daysOf(round).from,
  }
}

export type Judging = {round: SalaryRoundTable; bases: Bases; judge(facts: Facts): Evaluation[]}

function payOf(now: Recorded, {round, bases}: Judging) {
  if (now.salary === null) return null
  if (!isOfEmployees(round)) return baseOf(bases, now, now.salary)
  const ceiling = bases.groupMaxima[now.payGroup ?? '']
  return ceiling === undefined ? null : {base: now.salary, ceiling}
}

/**
 * Evaluates the eligibility rules for a hypothetical increase. Returns the conditions that fail and those whose facts
 * are missing.
 */
function conditionsOf(now: ReturnType<typeof standingOf>, {round, judge}: Judging) {
  const reasons = judge({...conditionFacts(now, round), percent: 1})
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
 * Returns the worst-case facts, assuming that the agency's leave total includes none of the leave forms recorded after
 * that total.
 */
function withLaterLeave(now: ReturnType<typeof standingOf>) {
  const worst = {...now}
  for (const {figure, sent, recorded} of now.laterLeave ?? [])
    if (figure !== 'daysAway') worst[figure] = sent + recorded
    else if (now.monthsServed !== null) worst.monthsServed = Math.max(0, now.monthsServed - recorded / daysInAMonth)
  return worst
}

function verdictOf(now: ReturnType<typeof standingOf>, judging: Judging, line: Stored): [Verdict, string[]] {
  if (now.isHere === false) return ['elsewhere', []]
  const gaps = [...(now.isHere ? [] : ['isHere']), ...(now.salary === null || now.payroll === null ? ['salary'] : [])]
  if (gaps.length === 0 && now.ends === 'left') return ['left', []]
  if (now.leaveContradictions) return ['unanswered', [...gaps, 'leaveDiffers']]
  if (answersOverRecord(now, answersOf(line)).length > 0) gaps.push('leaveAnswered')
  const {failed, missing} = conditionsOf(now, judging)
  if (failed.length > 0) return gaps.length > 0 ? ['unanswered', gaps] : ['not-eligible', failed]
  if (now.laterLeave && conditionsOf(withLaterLeave(now), judging).failed.length > 0) gaps.push('leaveLater')
  const pay = payOf(now, judging)
  if (now.salary !== null && !pay) gaps.push(isOfEmployees(judging.round) ? 'groupMaximum' : 'level')
  if (pay && (now.salary ?? 0) > pay.ceiling) gaps.push('overCeiling')
  return gaps.length + missing.length > 0 ? ['unanswered', [...gaps, ...missing]] : ['eligible', []]
}

/** Calculates a line's derived columns, such as verdict, base and ceiling, from its records and answers. */
export function judged(line: Stored, judging: Judging) {
  const now = standingOf(line, judging.round)
  const [verdict, reasons] = verdictOf(now, judging, line)
  const pay = payOf(now, judging)
  return {
    unitId: now.unitId,
    verdict,
    reasons: JSON.stringify(reasons),
    payroll: now.isHere ? (now.payroll ?? 0) : 0,
    salary: now.salary,
    positionType: isOfEmployees(judging.round) ? judging.round.staffKind : (now.positionType ?? ''),
    grade: now.grade,
    base: pay?.base ?? null,
    ceiling: pay?.ceiling ?? null,
    retires: now.ends === 'retires' ? 1 : 0,
  }
}
