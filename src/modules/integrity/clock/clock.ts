// A clock is one deadline in a docket. It has a start date, a responsible party and the steps that meet it.
import type {Facts} from '#core/rules'
import {addDays, type Calendar, type Day, isWorkingDay, workingDayOnOrAfter} from '#thai'
import type {DocketStepName} from '../docket/details.ts'
import {type DisciplineLaw, type DisciplineParameterName, disciplineParameters, isRuleBasedDeadline} from '../law.ts'

export const docketDeadlinesPath = '/integrity/clocks'

/**
 * The parties that can be responsible for meeting a deadline: the office, the inquiry committee, a `person` (the
 * accused or someone filing a grievance), or an outside body (`other`).
 */
export const deadlineOwners = ['office', 'committee', 'person', 'other'] as const
export type DeadlineOwner = (typeof deadlineOwners)[number]

type DeadlineKind = {
  whose: DeadlineOwner
  /** The legal parameter that sets the time limit, or null if the document that starts the deadline sets it. */
  number: DisciplineParameterName | null
  /** The steps that meet the deadline or lead towards meeting it. */
  steps: DocketStepName[]
  /** The deadline is shared by everyone who is accused together. */
  joint?: true
  /**
   * Set to 'lapses' if nothing remains to be done once the deadline has passed, such as when a person's time to respond
   * runs out. The deadline then expires instead of becoming overdue.
   */
  after?: 'lapses'
}

const officeDeadline = (number: DisciplineParameterName, ...steps: DocketStepName[]): DeadlineKind => ({
  whose: 'office',
  number,
  steps,
})
const committeeDeadline = (number: DisciplineParameterName, ...steps: DocketStepName[]): DeadlineKind => ({
  whose: 'committee',
  number,
  steps,
  joint: true,
})
const personDeadline = (number: DisciplineParameterName | null, ...steps: DocketStepName[]): DeadlineKind => ({
  whose: 'person',
  number,
  steps,
  after: 'lapses',
})

const decisionSteps: DocketStepName[] = ['penalty-ordered', 'discharged']

export const docketDeadlineKinds = {
  tellComplainant: officeDeadline('tellComplainantDays', 'told'),
  screen: officeDeadline('screeningDays', 'screened'),
  findFacts: officeDeadline('factFindingDays', 'fact-finding-reported', 'fact-finding-ordered', 'grounds-decided'),
  decideMinor: officeDeadline('minorDays', ...decisionSteps),
  minorInquiry: committeeDeadline('minorInquiryDays', 'inquiry-reported'),
  decideOnReport: officeDeadline('minorDecisionDays', ...decisionSteps),
  tellNacc: {...officeDeadline('tellNaccDays', 'nacc-told'), joint: true},
  object: personDeadline('objectDays', 'objection'),
  answerObjection: {...committeeDeadline('answerObjectionDays', 'objection-answered'), after: 'lapses'},
  decideObjection: {...officeDeadline('decideObjectionDays', 'objection-decided'), joint: true, after: 'lapses'},
  answerCharge: personDeadline(null, 'heard'),
  firstMeeting: committeeDeadline('firstMeetingDays', 'meeting'),
  inquiry: committeeDeadline('inquiryDays', 'inquiry-reported'),
  reportDelay: {...officeDeadline('reportDelayDays', 'delay-reported'), joint: true},
  sendToCommittee: officeDeadline('sendToCommitteeDays', 'sent-to-committee'),
  askReview: {...officeDeadline('askReviewDays', 'review-asked'), after: 'lapses'},
  actOnFinding: officeDeadline('naccDays', 'sent-to-committee', 'penalty-ordered'),
  endSuspension: officeDeadline('suspensionYears', 'brought-back', 'suspension-reviewed'),
  inquireAfterLeaving: officeDeadline('inquiryAfterLeavingYears', 'inquiry-ordered'),
  punishAfterLeaving: officeDeadline('penaltyAfterLeavingYears', 'penalty-ordered'),
  reportUp: officeDeadline('reportUpDays', 'reported-up'),
  appeal: personDeadline('appealDays', 'appealed'),
  sueOnFinding: personDeadline('findingCourtDays'),
  ruleOnAppeal: {whose: 'other', number: 'appealDecisionDays', steps: ['appeal-decided']},
  carryOut: officeDeadline('carryOutDays', 'penalty-cancelled', 'penalty-ordered'),
  sue: personDeadline('courtDays'),
  finishAnew: officeDeadline('anewYears', 'anew', ...decisionSteps),
  fileGrievance: personDeadline('grievanceDays'),
} satisfies Record<string, DeadlineKind>

export type DocketDeadlineName = keyof typeof docketDeadlineKinds

export const getDeadlineKind = (name: DocketDeadlineName): DeadlineKind => docketDeadlineKinds[name]

/** A started deadline in a docket. `dueOn` is the calculated date, before any adjustment for holidays. */
export type DocketDeadline = {
  name: DocketDeadlineName
  whose: DeadlineOwner
  accusedId: string | null
  from: Day
  number: DisciplineParameterName | null
  count: number
  addedDays: number
  dueOn: Day
  metOn: Day | null
}

/** Docket deadlines that no compliance rule checks, although their length is defined as a parameter of a rule. */
const uncheckedDeadlines: DocketDeadlineName[] = ['screen', 'object', 'answerObjection', 'askReview']

/** Returns the ID of the rule that checks a deadline, or null if no rule does. */
export const findRuleOfDeadline = ({name, number}: DocketDeadline): string | null =>
  number === null || uncheckedDeadlines.includes(name) ? null : disciplineParameters[number].rule

export const isTimeLimitParameterInYears = (number: DisciplineParameterName | null): boolean =>
  number?.endsWith('Years') ?? false

/**
 * Optional overrides for calculating a deadline. `lawOn` selects the law in force on that date instead of on the start
 * date. `facts` replaces values passed to the compliance rule. For example, if a rule has a deadline for each stage of
 * a case, clearing the later stages' dates makes it return an earlier stage's deadline.
 */
type DeadlineOverrides = Partial<Pick<DocketDeadline, 'whose' | 'number' | 'count' | 'addedDays'>> & {
  lawOn?: Day | null
  facts?: Facts
}

/**
 * A function that calculates a deadline running from the date `from`. It returns the deadline in an array, which is
 * empty if there is no start date yet.
 */
export type DocketDeadlineFactory = (
  name: DocketDeadlineName,
  from: Day | null | undefined,
  metOn: Day | null,
  other?: DeadlineOverrides,
) => DocketDeadline[]

/**
 * Creates the function that starts deadlines for a docket or one accused. The first day is not counted (s.64 of the
 * Administrative Procedure Act).
 */
export const createDocketDeadlineBuilder =
  (law: DisciplineLaw, today: Day, accusedId: string | null, facts: Facts): DocketDeadlineFactory =>
  (name, from, metOn, other = {}) => {
    if (!from) return []
    const kind = getDeadlineKind(name)
    const {whose = kind.whose, number = kind.number, addedDays = 0, lawOn} = other
    const count = number === null ? (other.count ?? 0) : law(number, lawOn ?? from)
    const dueOn = isRuleBasedDeadline(name) ? law.dueOn(name, {...facts, ...other.facts}) : addDays(from, count)
    if (dueOn === null) return []
    const met = metOn !== null && metOn <= today ? metOn : null
    return [{name, whose, accusedId: kind.joint ? null : accusedId, from, number, count, addedDays, dueOn, metOn: met}]
  }

export type DocketDeadlineState = 'running' | 'overdue' | 'met' | 'late' | 'lapsed'

export function docketDeadlineState({name, metOn}: DocketDeadline, lastDay: Day, today: Day): DocketDeadlineState {
  const {after} = getDeadlineKind(name)
  if (metOn !== null) return metOn <= lastDay ? 'met' : 'late'
  return today <= lastDay ? 'running' : after === 'lapses' ? 'lapsed' : 'overdue'
}

/**
 * A deadline's effective due date and status. `holiday` says whether a due date on a holiday stays or rolls forward,
 * and is `unknown` if that year's holidays are not recorded.
 */
export type DeadlineDueDateAndStatus = {
  lastDay: Day
  holiday: 'stays' | 'rolls' | 'unknown' | null
  state: DocketDeadlineState
}

/**
 * Calculates a deadline's effective due date and status. A person's due date moves from a holiday to the next working
 * day, but an office's does not.
 */
export function calculateDeadlineTiming(
  clock: DocketDeadline,
  calendar: Calendar,
  today: Day,
): DeadlineDueDateAndStatus {
  const {whose, dueOn} = clock
  const on = (lastDay: Day, holiday: DeadlineDueDateAndStatus['holiday']) => ({
    lastDay,
    holiday,
    state: docketDeadlineState(clock, lastDay, today),
  })
  if (whose !== 'person') return on(dueOn, isWorkingDay(dueOn, calendar) === false ? 'stays' : null)
  const rolled = workingDayOnOrAfter(dueOn, calendar)
  if (rolled === null) return on(workingDayOnOrAfter(dueOn, {...calendar, covers: () => true}) ?? dueOn, 'unknown')
  return on(rolled, rolled === dueOn ? null : 'rolls')
}

export const isDeadlineOpen = (state: DocketDeadlineState): boolean => state === 'running' || state === 'overdue'
