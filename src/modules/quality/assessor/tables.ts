import type {Json} from '#lib'
import type {RecordedByColumns} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    assessor: AssessorTable
    assessmentAssessor: AssessmentAssessorTable
    assessorNote: AssessorNoteTable
  }
}

/**
 * A person from another office who may assess the audit unit. `workedUntil`, `kin` and `assessedByUsOn` hold the
 * declared connections to this office. `officialId` is the official in the personnel register who is the same person;
 * `namesakes` lists officials who only share the name.
 */
export type AssessorTable = RecordedByColumns & {
  id: string
  unitId: string
  name: string
  office: string
  post: string | null
  qualifications: string
  experience: string | null
  declaredOn: string | null
  workedUntil: string | null
  kin: string | null
  assessedByUsOn: string | null
  officialId: string | null
  namesakes: Json<string[]>
  version: number
}

/**
 * An assessor's selection for one assessment, with the reason and the account's access period. `endedOn` and
 * `endReason` are set if the assessor left early. Assessors who work on paper have no account.
 */
export type AssessmentAssessorTable = RecordedByColumns & {
  id: string
  assessmentId: string
  assessorId: string
  unitId: string
  role: 'lead' | 'member'
  reason: string
  accountId: string | null
  fromDay: string
  toDay: string
  endedOn: string | null
  endReason: string | null
  /** The date of the assessor's declaration of independence for this assessment. */
  declaredOn: string | null
  /**
   * 1 if the assessor's access was ended only after the assessment was concluded. The report then still names this
   * assessor.
   */
  staysAuthor: number | null
  version: number
}

/** A note that an assessor wrote for himself. Nobody else reads it. */
export type AssessorNoteTable = {
  id: string
  assessmentId: string
  accountId: string
  about: string | null
  words: string
  writtenAt: string
  version: number
}
