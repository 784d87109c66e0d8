// An audit or consulting engagement: its states in order, how it gets from one to the next, and its forms.
import {z} from 'zod'
import type {Message} from '#lib'
import {choice, optionalText, requiredText, thaiDate, wholeNumber} from '#web/fields'
import {auditKinds} from '../audit-kind.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

export const engagementsPath = '/audit/engagements'
export const engagementPath = (id: string): string => `${engagementsPath}/${id}`

/** Words `engagement.state.<state>`. */
export const assurancePath = [
  'planned',
  'notified',
  'programme-approved',
  'fieldwork',
  'draft-report',
  'response',
  'final-report',
  'follow-up',
  'closed',
] as const satisfies readonly EngagementState[]

/** The states of consulting: advice is agreed, given and answered for, but there are no findings. */
const consultingPath = [
  'planned',
  'notified',
  'fieldwork',
  'final-report',
  'closed',
] as const satisfies readonly EngagementState[]

export const isConsulting = ({kind}: Pick<EngagementTable, 'kind'>): boolean => kind === 'consulting'

export const pathOf = (engagement: Pick<EngagementTable, 'kind'>): readonly EngagementState[] =>
  isConsulting(engagement) ? consultingPath : assurancePath

/** The next state, or null at the end. */
export function nextState(engagement: Pick<EngagementTable, 'kind' | 'state'>): EngagementState | null {
  const path = pathOf(engagement)
  const at = path.indexOf(engagement.state)
  return at < 0 ? null : (path[at + 1] ?? null)
}

/** The days on which it came from one state to the next, in order. */
export const stepDays = [
  'notifiedOn',
  'programmeApprovedOn',
  'startedOn',
  'fieldworkEndedOn',
  'draftIssuedOn',
  'reportSubmittedOn',
  'reportDecidedOn',
] as const satisfies readonly (keyof EngagementTable)[]

/** Whether it is over. Then nothing in it changes any more, except the follow-up of open findings. */
export const isOver = ({state}: Pick<EngagementTable, 'state'>): boolean => state === 'closed' || state === 'cancelled'

/** Whether it has reached at least this state. */
export function hasReached(engagement: Pick<EngagementTable, 'kind' | 'state'>, state: EngagementState): boolean {
  const path = pathOf(engagement)
  return path.indexOf(engagement.state) >= path.indexOf(state) && path.includes(engagement.state)
}

/** What still prevents the next state, and where to put it right. */
export type Block = {message: Message; href: string}

const version = z.coerce.number().int().catch(0)

/** Outside the plan: who ordered it, and why. */
export const specialEngagement = z.object({
  title: requiredText(240),
  agencyId: requiredText(26),
  kind: choice(auditKinds),
  specialReason: requiredText(2000),
  specialLetter: optionalText(120),
  personDays: wholeNumber(1, 2000),
})

export type SpecialEngagement = z.output<typeof specialEngagement>

/** The plan for the work itself. */
export const engagementPlan = z.object({
  scope: optionalText(8000),
  criteria: optionalText(8000),
  risks: optionalText(8000),
  version,
})

export const engagementObjective = z.object({objective: requiredText(2000), version})
export const objectiveConclusion = z.object({conclusion: requiredText(4000), version})
export const engagementConclusion = z.object({conclusion: requiredText(8000), version})
/** For consulting: who asked for it, and what was agreed. */
export const engagementAgreement = z.object({
  askedBy: requiredText(200),
  askedOn: thaiDate(),
  scope: requiredText(8000),
  version,
})

export const engagementAnswer = z.object({answer: requiredText(20000), version})
export const cancellation = z.object({reason: requiredText(4000), version})

/** The day a state is entered and, if a letter is sent with it, its number. */
export const stepTaken = z.object({onDay: thaiDate(), version})
export const noticeIssued = stepTaken.extend({letter: requiredText(120)})
export const draftIssued = noticeIssued.extend({responseDueOn: thaiDate()})
