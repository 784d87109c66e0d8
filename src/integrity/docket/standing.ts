// Where a docket and each of its accused stand. It follows from the steps alone.
import type {Details, StepName} from './details.ts'
import {type DocketState, docketStates, isEnd} from './docket.ts'
import type {Dossier, Step} from './dossier.ts'
import type {AccusedTable, DocketTable} from './tables.ts'

/** A docket as it is for one accused; without one, as a whole. */
export type Whose = Pick<Dossier, 'steps' | 'proposed'> & {who: Pick<AccusedTable, 'id'> | null}

const afterScreening = {ours: 'investigating', closed: 'closed-no-accusation'} as const

const leadsTo: {[K in StepName]?: DocketState | ((details: Details[K]) => DocketState | null)} = {
  screened: ({end}) => (end === 'ours' || end === 'closed' ? afterScreening[end] : 'to-send-on'),
  'sent-on': 'handed-over',
  joined: 'joined',
  'grounds-decided': ({grounds}) => (grounds === 'none' ? 'no-grounds' : grounds),
  'finding-received': 'report',
  'review-answered': ({stands}) => (stands ? null : 'no-grounds'),
  manifest: 'report',
  'accused-died': 'accused-died',
  'inquiry-ordered': 'inquiry',
  'charge-served': 'charged',
  heard: 'heard',
  'inquiry-reported': 'report',
  'sent-to-committee': 'before-committee',
  resolved: 'resolved',
  discharged: 'discharged',
  'penalty-ordered': 'ordered',
  'reported-up': 'reported-up',
  'superior-answered': ({changes}) => (changes ? 'changed-by-superior' : null),
  appealed: 'appealed',
  'appeal-decided': ({outcome}) => outcome,
  anew: 'anew',
  'grievance-decided': 'final',
  closed: 'final',
}

function concerns({accusedId, details}: Step, id: string): boolean {
  if (accusedId !== null) return accusedId === id
  return !('accusedIds' in details) || (details.accusedIds as string[]).includes(id)
}

/** All that was done about him, or about anybody. */
export const stepsOf = ({steps, who}: Whose): Step[] => (who ? steps.filter((step) => concerns(step, who.id)) : steps)

const ofKind = <K extends StepName>(steps: readonly Step[], kinds: readonly K[]) =>
  steps.filter(({kind}) => kinds.includes(kind as K)) as Step<K>[]

/** The steps of these kinds, also those from before proceedings were begun anew. */
export const ever = <K extends StepName>(whose: Whose, ...kinds: K[]): Step<K>[] => ofKind(stepsOf(whose), kinds)

/** The steps of these kinds in the present proceedings. */
export function all<K extends StepName>(whose: Whose, ...kinds: K[]): Step<K>[] {
  const steps = stepsOf(whose)
  const anew = steps.findLastIndex(({kind}) => kind === 'anew')
  return ofKind(steps.slice(Math.max(0, anew)), kinds)
}

export const last = <K extends StepName>(whose: Whose, ...kinds: K[]): Step<K> | undefined =>
  all(whose, ...kinds).at(-1)

function stateAfter({kind, details}: Step): DocketState | null {
  const to = leadsTo[kind] as DocketState | ((details: unknown) => DocketState | null) | undefined
  return typeof to === 'function' ? to(details) : (to ?? null)
}

/** Whose proceedings have ended is not moved by what is done later about the docket as a whole. */
function reached(steps: readonly Step[], proposed: readonly Step[]): DocketState {
  const first = proposed.some(({kind}) => kind === 'screened') ? 'screening' : 'received'
  return steps.reduce<DocketState>(
    (state, step) => (isEnd(state) && step.accusedId === null ? state : (stateAfter(step) ?? state)),
    first,
  )
}

export const stateOf = (whose: Whose): DocketState =>
  reached(whose.who ? stepsOf(whose) : whose.steps.filter(({accusedId}) => accusedId === null), whose.proposed)

const makesCase = (step: Step) =>
  step.kind === 'finding-received' || (step.kind === 'screened' && step.details.end === 'ours')

/** The columns of a docket that follow from its steps. */
export function standingOf(dossier: Dossier): Pick<DocketTable, 'state' | 'caseOn' | 'closedOn' | 'joinedToId'> {
  const {accused, steps} = dossier
  const states = (accused.length > 0 ? accused : [null]).map((who) => stateOf({...dossier, who}))
  const state = docketStates.find((each) => states.includes(each)) ?? 'received'
  return {
    state,
    caseOn: steps.find(makesCase)?.onDay ?? null,
    closedOn: isEnd(state) ? (steps.findLast(stateAfter)?.onDay ?? null) : null,
    joinedToId: ofKind(steps, ['joined']).at(-1)?.details.docketId ?? null,
  }
}
