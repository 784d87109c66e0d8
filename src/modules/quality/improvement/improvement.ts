// An improvement action that an assessment recommends. It is followed up until someone other than its owner has
// verified it.
import type {Day} from '#thai'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

export const improvementSubject = 'ImprovementAction'
export const improvementsPath = '/audit/quality/improvements'
export const improvementPath = (id: string): string => `${improvementsPath}/${id}`

/**
 * Whether an improvement action still needs follow-up: it has not been closed, marked as a duplicate or carried into a
 * later plan.
 */
export const isImprovementActive = ({state}: Pick<ImprovementActionTable, 'state'>): boolean =>
  state === 'open' || state === 'done'

export const isImprovementOverdue = (
  {state, dueOn}: Pick<ImprovementActionTable, 'state' | 'dueOn'>,
  today: Day,
): boolean => state === 'open' && dueOn !== null && dueOn < today

/** Whether an improvement has both an owner and a due date. */
export const isImprovementPlanned = ({ownerId, dueOn}: Pick<ImprovementActionTable, 'ownerId' | 'dueOn'>): boolean =>
  ownerId !== null && dueOn !== null

export const findLatestImprovementPlanDate = (rows: readonly ImprovementActionTable[]): Day | null =>
  rows
    .flatMap(({plannedOn}) => plannedOn ?? [])
    .sort()
    .at(-1) ?? null

/**
 * Whether a follow-up entry marks its improvement action as a duplicate, or as carried into a later plan. In both
 * cases, progress is then tracked on another improvement action.
 */
export const isDuplicateOrCarryOverFollowUp = ({kind}: Pick<ImprovementFollowUpTable, 'kind'>): boolean =>
  kind === 'same' || kind === 'carried'
