// What an assessment asks to be improved. It is followed up until somebody other than its owner has verified it.
import {z} from 'zod'
import type {Day} from '#thai'
import {choice, requiredText, thaiDate} from '#web/fields'
import type {ImprovementActionTable} from './tables.ts'

export const improvementSubject = 'ImprovementAction'
export const improvementsPath = '/audit/quality/improvements'
export const improvementPath = (id: string): string => `${improvementsPath}/${id}`

/** Whether it is neither closed nor carried into a later plan. */
export const isStanding = ({state}: Pick<ImprovementActionTable, 'state'>): boolean =>
  state === 'open' || state === 'done'

export const isLate = ({state, dueOn}: Pick<ImprovementActionTable, 'state' | 'dueOn'>, today: Day): boolean =>
  state === 'open' && dueOn !== null && dueOn < today

/** Whether it has an owner and a day. Without both it is not a plan. */
export const isPlanned = ({ownerId, dueOn}: Pick<ImprovementActionTable, 'ownerId' | 'dueOn'>): boolean =>
  ownerId !== null && dueOn !== null

const version = z.coerce.number().int().catch(0)

export const planText = z.object({
  remedy: requiredText(8000),
  ownerId: requiredText(26),
  dueOn: thaiDate(),
  version,
})

export const followUpText = z.object({
  outcome: choice(['progress', 'done']),
  onDay: thaiDate(),
  words: requiredText(8000),
  version,
})

export const verificationText = z.object({
  outcome: choice(['closed', 'not-done']),
  onDay: thaiDate(),
  words: requiredText(8000),
  version,
})

export type PlanText = z.output<typeof planText>
export type FollowUpText = z.output<typeof followUpText>
export type VerificationText = z.output<typeof verificationText>
