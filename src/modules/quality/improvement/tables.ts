import type {Recorded} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    improvementAction: ImprovementActionTable
    improvementFollowUp: ImprovementFollowUpTable
  }
}

/**
 * What an assessment asks to be improved. What is still open at the next assessment is `carried` into its plan, where a
 * new row refers to it by `carriedFromId`.
 */
export type ImprovementActionTable = Recorded & {
  id: string
  unitId: string
  assessmentId: string
  standard: string
  practice: string
  gap: string
  remedy: string
  ownerId: string | null
  ownerName: string | null
  dueOn: string | null
  state: 'open' | 'done' | 'closed' | 'carried'
  doneOn: string | null
  closedOn: string | null
  carriedFromId: string | null
  version: number
}

/**
 * When an improvement is carried into a later plan, `words` is that plan's fiscal year.
 */
export type ImprovementFollowUpTable = Recorded & {
  id: string
  actionId: string
  unitId: string
  kind: 'progress' | 'done' | 'not-done' | 'closed' | 'carried'
  onDay: string
  words: string
}
