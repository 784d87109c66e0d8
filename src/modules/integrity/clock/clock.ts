// A clock is one deadline in a docket: what it counts from, whose it is, and which step meets it.
import type {Facts} from '#core/rules'
import {addDays, type Calendar, type Day, firstWorkingDay, isWorkingDay} from '#thai'
import type {StepName} from '../docket/details.ts'
import {hasRule, type Law, type LawNumber} from '../law.ts'

export const clocksPath = '/integrity/clocks'

/** `person`: the accused, or whoever files a grievance. `other`: another body. */
export const owners = ['office', 'committee', 'person', 'other'] as const
export type Owner = (typeof owners)[number]

type ClockKind = {
  whose: Owner
  /** Null: the paper that starts it says how long it runs. */
  number: LawNumber | null
  /** The steps that meet it, or lead there. */
  steps: StepName[]
  /** One for all who are accused together. */
  joint?: true
  /** `lapses`: once its day has passed there is nothing left to do. */
  after?: 'lapses'
}

const office = (number: LawNumber, ...steps: StepName[]): ClockKind => ({whose: 'office', number, steps})
const committee = (number: LawNumber, ...steps: StepName[]): ClockKind => ({
  whose: 'committee',
  number,
  steps,
  joint: true,
})
const person = (number: LawNumber | null, ...steps: StepName[]): ClockKind => ({
  whose: 'person',
  number,
  steps,
  after: 'lapses',
})

const deciding: StepName[] = ['penalty-ordered', 'discharged']

export const clockKinds = {
  tellComplainant: office('tellComplainantDays', 'told'),
  screen: office('screeningDays', 'screened'),
  findFacts: office('factFindingDays', 'fact-finding-reported', 'fact-finding-ordered', 'grounds-decided'),
  decideMinor: office('minorDays', ...deciding),
  minorInquiry: committee('minorInquiryDays', 'inquiry-reported'),
  decideOnReport: office('minorDecisionDays', ...deciding),
  tellNacc: {...office('tellNaccDays', 'nacc-told'), joint: true},
  object: person('objectDays', 'objection'),
  answerObjection: {...committee('answerObjectionDays', 'objection-answered'), after: 'lapses'},
  decideObjection: {...office('decideObjectionDays', 'objection-decided'), joint: true, after: 'lapses'},
  answerCharge: person(null, 'heard'),
  firstMeeting: committee('firstMeetingDays', 'meeting'),
  inquiry: committee('inquiryDays', 'inquiry-reported'),
  reportDelay: {...office('reportDelayDays', 'delay-reported'), joint: true},
  sendToCommittee: office('sendToCommitteeDays', 'sent-to-committee'),
  askReview: {...office('askReviewDays', 'review-asked'), after: 'lapses'},
  actOnFinding: office('naccDays', 'sent-to-committee', 'penalty-ordered'),
  endSuspension: office('suspensionYears', 'brought-back', 'suspension-reviewed'),
  inquireAfterLeaving: office('inquiryAfterLeavingYears', 'inquiry-ordered'),
  punishAfterLeaving: office('penaltyAfterLeavingYears', 'penalty-ordered'),
  reportUp: office('reportUpDays', 'reported-up'),
  appeal: person('appealDays', 'appealed'),
  sueOnFinding: person('findingCourtDays'),
  ruleOnAppeal: {whose: 'other', number: 'appealDecisionDays', steps: ['appeal-decided']},
  carryOut: office('carryOutDays', 'penalty-cancelled', 'penalty-ordered'),
  sue: person('courtDays'),
  finishAnew: office('anewYears', 'anew', ...deciding),
  fileGrievance: person('grievanceDays'),
} satisfies Record<string, ClockKind>

export type ClockName = keyof typeof clockKinds

export const clockKindOf = (name: ClockName): ClockKind => clockKinds[name]

/** `dueOn` is the day that the count gives, before any holiday is minded. */
export type Clock = {
  name: ClockName
  whose: Owner
  accusedId: string | null
  from: Day
  number: LawNumber | null
  count: number
  addedDays: number
  dueOn: Day
  metOn: Day | null
}

export const isInYears = (number: LawNumber | null): boolean => number?.endsWith('Years') ?? false

/**
 * `lawOn`: the day whose law counts, where it is not the day counted from. `facts`: what its rule is told besides, or
 * instead; a rule with several stages gives the last day of an earlier one when the later have not begun.
 */
type Other = Partial<Pick<Clock, 'whose' | 'number' | 'count' | 'addedDays'>> & {lawOn?: Day | null; facts?: Facts}

/** Starts a clock; none while there is nothing to count from. */
export type Start = (name: ClockName, from: Day | null | undefined, metOn: Day | null, other?: Other) => Clock[]

/** The first day is not counted (s.64 of the Administrative Procedure Act). */
export const starting =
  (law: Law, today: Day, accusedId: string | null, facts: Facts): Start =>
  (name, from, metOn, other = {}) => {
    if (!from) return []
    const kind = clockKindOf(name)
    const {whose = kind.whose, number = kind.number, addedDays = 0, lawOn} = other
    const count = number === null ? (other.count ?? 0) : law(number, lawOn ?? from)
    const dueOn = hasRule(name) ? law.dueOn(name, {...facts, ...other.facts}) : addDays(from, count)
    if (dueOn === null) return []
    const met = metOn !== null && metOn <= today ? metOn : null
    return [{name, whose, accusedId: kind.joint ? null : accusedId, from, number, count, addedDays, dueOn, metOn: met}]
  }

export type ClockState = 'running' | 'overdue' | 'met' | 'late' | 'lapsed'

export function clockState({name, metOn}: Clock, lastDay: Day, today: Day): ClockState {
  const {after} = clockKindOf(name)
  if (metOn !== null) return metOn <= lastDay ? 'met' : 'late'
  return today <= lastDay ? 'running' : after === 'lapses' ? 'lapsed' : 'overdue'
}

/** `holiday`: what becomes of a last day on which offices are closed. `unknown`: its year has no table of holidays. */
export type Timing = {lastDay: Day; holiday: 'stays' | 'rolls' | 'unknown' | null; state: ClockState}

/** An office's last day stays on a holiday; a person's moves to the next working day. */
export function timingOf(clock: Clock, calendar: Calendar, today: Day): Timing {
  const {whose, dueOn} = clock
  const on = (lastDay: Day, holiday: Timing['holiday']) => ({
    lastDay,
    holiday,
    state: clockState(clock, lastDay, today),
  })
  if (whose !== 'person') return on(dueOn, isWorkingDay(dueOn, calendar) === false ? 'stays' : null)
  const rolled = firstWorkingDay(dueOn, calendar)
  if (rolled === null) return on(firstWorkingDay(dueOn, {...calendar, covers: () => true}) ?? dueOn, 'unknown')
  return on(rolled, rolled === dueOn ? null : 'rolls')
}

export const isOpen = (state: ClockState): boolean => state === 'running' || state === 'overdue'
