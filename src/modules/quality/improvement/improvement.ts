// An improvement action that an assessment recommends. It is followed up until someone other than its owner has
// verified it.
import type {Day} from '#thai'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

export const improvementSubject = 'ImprovementAction'
export const improvementsPath = '/audit/quality/improvements'
export const improvementPath = (id: string): string => `${improvementsPath}/${id}`

/** Whether an improvement is neither closed nor followed up under another improvement. */
export const isImprovementActive = ({state}: Pick<ImprovementActionTable, 'state'>): boolean =>
  state === 'open' || state === 'done'

export const isImprovementOverdue = (
  {state, dueOn}: Pick<ImprovementActionTable, 'state' | 'dueOn'>,
  today: Day,
): boolean => state === 'open' && dueOn !== null && dueOn < today

/** Whether an improvement has both an owner and a due date. */
export const isImprovementPlanned = ({ownerId, dueOn}: Pick<ImprovementActionTable, 'ownerId' | 'dueOn'>): boolean =>
  ownerId !== null && dueOn !== null

export const findLastPlanDate = (rows: readonly ImprovementActionTable[]): Day | null =>
  rows
    .flatMap(({plannedOn}) => plannedOn ?? [])
    .sort()
    .at(-1) ?? null

/** Whether a follow-up says that its improvement continues under another one. */
export const isLinkingFollowUp = ({kind}: Pick<ImprovementFollowUpTable, 'kind'>): boolean =>
  kind === 'same' || kind === 'carried'
