// A clock is one deadline in a docket. It has a start date, a responsible party and the steps that meet it.
import type {Facts} from '#core/rules'
import {addDays, type Calendar, type Day, firstWorkingDay, isWorkingDay} from '#thai'
import type {StepName} from '../docket/details.ts'
import {hasRule, type Law, type LawNumber} from '../law.ts'

export const clocksPath = '/integrity/clocks'

/**
 * The parties that can be responsible for a deadline. `person` is the accused or someone filing a grievance, and
 * `other` is another body.
 */
export const owners = ['office', 'committee', 'person', 'other'] as const
export type Owner = (typeof owners)[number]

type ClockKind = {
  whose: Owner
  /** The legal parameter that sets the time limit, or null if the document that starts the deadline sets it. */
  number: LawNumber | null
  /** The steps that meet the deadline or lead towards meeting it. */
  steps: StepName[]
  /** The deadline is shared by everyone who is accused together. */
  joint?: true
  /** With `lapses`, a missed deadline expires instead of becoming overdue, because nothing remains to be done. */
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

/** A started deadline in a docket. `dueOn` is the calculated date, before any adjustment for holidays. */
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
 * Overrides for starting a deadline. `lawOn` is the date whose law applies, if not the start date. `facts` adds to or
 * replaces the facts passed to the rule; a rule with several stages returns an earlier stage's due date if the later
 * stages have not begun.
 */
type Other = Partial<Pick<Clock, 'whose' | 'number' | 'count' | 'addedDays'>> & {lawOn?: Day | null; facts?: Facts}

/** Starts a deadline, or returns an empty list if there is no start date yet. */
export type Start = (name: ClockName, from: Day | null | undefined, metOn: Day | null, other?: Other) => Clock[]

/**
 * Creates the function that starts deadlines for a docket or one accused. The first day is not counted (s.64 of the
 * Administrative Procedure Act).
 */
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

/**
 * A deadline's effective due date and status. `holiday` says whether a due date on a holiday stays or rolls forward,
 * and is `unknown` if that year's holidays are not recorded.
 */
export type Timing = {lastDay: Day; holiday: 'stays' | 'rolls' | 'unknown' | null; state: ClockState}

/**
 * Calculates a deadline's effective due date and status. A person's due date moves from a holiday to the next working
 * day, but an office's does not.
 */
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
