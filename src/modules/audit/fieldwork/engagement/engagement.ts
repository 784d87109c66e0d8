// An audit or consulting engagement: its states in order, and how it gets from one to the next.
import type {Message} from '#lib'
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

/** What a plan knows it by. One from outside the plan is carried into the next under its own id. */
export const planLineageOf = ({id, planItemId}: Pick<EngagementTable, 'id' | 'planItemId'>): string => planItemId ?? id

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

/** Names the work of an engagement within a Thai sentence. Most titles already begin with the verb, which is not repeated. */
export const workPhrase = (title: string, verb = 'ตรวจสอบ'): string =>
  title.startsWith(verb) ? title : `${verb}เรื่อง ${title}`
