// What an assessment asks to be improved. It is followed up until somebody other than its owner has verified it.
import type {Day} from '#thai'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

export const improvementSubject = 'ImprovementAction'
export const improvementsPath = '/audit/quality/improvements'
export const improvementPath = (id: string): string => `${improvementsPath}/${id}`

/** Whether it is neither closed nor followed up under another improvement. */
export const isStanding = ({state}: Pick<ImprovementActionTable, 'state'>): boolean =>
  state === 'open' || state === 'done'

export const isLate = ({state, dueOn}: Pick<ImprovementActionTable, 'state' | 'dueOn'>, today: Day): boolean =>
  state === 'open' && dueOn !== null && dueOn < today

/** Whether it has an owner and a day. Without both it is not a plan. */
export const isPlanned = ({ownerId, dueOn}: Pick<ImprovementActionTable, 'ownerId' | 'dueOn'>): boolean =>
  ownerId !== null && dueOn !== null

export const findLastPlanDate = (rows: readonly ImprovementActionTable[]): Day | null =>
  rows
    .flatMap(({plannedOn}) => plannedOn ?? [])
    .sort()
    .at(-1) ?? null

/** Whether a follow-up says that its improvement continues under another one. */
export const isLink = ({kind}: Pick<ImprovementFollowUpTable, 'kind'>): boolean => kind === 'same' || kind === 'carried'
