// An audit or consulting engagement: its states in order, and how it gets from one to the next.
import type {Message} from '#lib'
import type {EngagementState, EngagementTable} from './tables.ts'

export const engagementsPath = '/audit/engagements'
export const engagementPath = (id: string): string => `${engagementsPath}/${id}`

/** The statuses of an assurance engagement, in order. Their labels have the message keys `engagement.state.<state>`. */
export const assuranceEngagementStates = [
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

export const engagementStates = [...assuranceEngagementStates, 'cancelled'] as const

/**
 * The statuses of a consulting engagement, in order. It has no work programme and no findings, so it skips those
 * stages.
 */
const consultingStates = [
  'planned',
  'notified',
  'fieldwork',
  'final-report',
  'closed',
] as const satisfies readonly EngagementState[]

export const isConsulting = ({kind}: Pick<EngagementTable, 'kind'>): boolean => kind === 'consulting'

/**
 * Returns the id that identifies an engagement's audit across plans: its plan item's lineage id, or its own id if it
 * was opened outside the plan.
 */
export const engagementLineageId = ({id, planItemId}: Pick<EngagementTable, 'id' | 'planItemId'>): string =>
  planItemId ?? id

export const engagementStateSequence = (engagement: Pick<EngagementTable, 'kind'>): readonly EngagementState[] =>
  isConsulting(engagement) ? consultingStates : assuranceEngagementStates

/** The next state, or null at the end. */
export function nextEngagementState(engagement: Pick<EngagementTable, 'kind' | 'state'>): EngagementState | null {
  const path = engagementStateSequence(engagement)
  const at = path.indexOf(engagement.state)
  return at < 0 ? null : (path[at + 1] ?? null)
}

/** The columns with the dates of an engagement's steps, in workflow order. */
export const stepDateColumns = [
  'notifiedOn',
  'programmeApprovedOn',
  'startedOn',
  'fieldworkEndedOn',
  'draftIssuedOn',
  'reportSubmittedOn',
  'reportDecidedOn',
] as const satisfies readonly (keyof EngagementTable)[]

/** Whether the engagement is closed or cancelled. After that, only the follow-up of its open findings can change. */
export const isEngagementClosedOrCancelled = ({state}: Pick<EngagementTable, 'state'>): boolean =>
  state === 'closed' || state === 'cancelled'

/** Whether the engagement is in the given status or a later status. */
export function hasReachedState(engagement: Pick<EngagementTable, 'kind' | 'state'>, state: EngagementState): boolean {
  const path = engagementStateSequence(engagement)
  return path.indexOf(engagement.state) >= path.indexOf(state) && path.includes(engagement.state)
}

/** An unmet condition that blocks an engagement's next step, with a link to the page where it can be resolved. */
export type EngagementBlocker = {message: Message; href: string}

/**
 * Turns an engagement's title into a Thai phrase meaning 'audit of …', for use within a sentence. Most titles already
 * begin with the verb (by default ตรวจสอบ, 'to audit'), and those are returned unchanged.
 */
export const formatAuditWorkPhrase = (title: string, verb = 'ตรวจสอบ'): string =>
  title.startsWith(verb) ? title : `${verb}เรื่อง ${title}`

/** Returns the real period of fieldwork once it has ended. It then replaces the scheduled dates. */
export const findFieldworkSpan = ({
  startedOn,
  fieldworkEndedOn,
}: Pick<EngagementTable, 'startedOn' | 'fieldworkEndedOn'>) =>
  startedOn && fieldworkEndedOn ? {fromDay: startedOn, toDay: fieldworkEndedOn} : null
