import type {Recorded} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    improvementAction: ImprovementActionTable
    improvementFollowUp: ImprovementFollowUpTable
  }
}

/**
 * One recommendation of an assessment, with its follow-up. `practice` and `gap` may be empty. It is `carried` when it is
 * followed up under the one that `sameAsId` names. Earlier versions also carried a row into a copy, which names that row
 * by `carriedFromId` and replaces it.
 */
export type ImprovementActionTable = Recorded & {
  id: string
  unitId: string
  assessmentId: string
  standard: string
  practice: string
  gap: string
  /** The assessor's wording. */
  recommendation: string | null
  /** What the unit will do, which begins as the recommendation. */
  remedy: string
  /** 1 if it was typed in the list of a conclusion or received report, and not beside a score. */
  isListed: number | null
  sameAsId: string | null
  plannedOn: string | null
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
  kind: 'progress' | 'done' | 'not-done' | 'closed' | 'carried' | 'same'
  onDay: string
  words: string
}

/** An improvement with the kind and year of the assessment that recommended it. */
export type EarlierAction = ImprovementActionTable & {kind: string; fiscalYear: number}
