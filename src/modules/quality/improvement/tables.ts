import type {RecordedByColumns} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    improvementAction: ImprovementActionTable
    improvementFollowUp: ImprovementFollowUpTable
  }
}

/**
 * One recommendation of an assessment, with its follow-up status. `practice` and `gap` may be empty. The status is
 * `carried` when the recommendation is followed up under the improvement `sameAsId`. Older Mukda versions also replaced
 * a row with a copy, whose `carriedFromId` refers to the original.
 */
export type ImprovementActionTable = RecordedByColumns & {
  id: string
  unitId: string
  assessmentId: string
  standard: string
  practice: string
  gap: string
  /** The recommendation as the assessor wrote it. */
  recommendation: string | null
  /** What the unit will do. Initially a copy of the recommendation. */
  remedy: string
  /**
   * 1 if the recommendation was typed into a form's list of recommendations, when concluding an assessment or recording
   * an assessor's report. Other recommendations are entered while scoring an individual practice.
   */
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
 * One follow-up entry of an improvement. `words` is the comment, except for the kind `carried`, where it is the fiscal
 * year of the later plan.
 */
export type ImprovementFollowUpTable = RecordedByColumns & {
  id: string
  actionId: string
  unitId: string
  kind: 'progress' | 'done' | 'not-done' | 'closed' | 'carried' | 'same'
  onDay: string
  words: string
}

/** An improvement with the kind and year of the assessment that recommended it. */
export type EarlierImprovement = ImprovementActionTable & {kind: string; fiscalYear: number}
