import type {Json} from '#lib'
import type {Recorded} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    assessor: AssessorTable
    assessmentAssessor: AssessmentAssessorTable
    assessorNote: AssessorNoteTable
  }
}

/**
 * Somebody from another office who may assess the audit unit. `workedUntil`, `kin` and `assessedByUsOn`: what he or his
 * office declared about his ties to this office. `officialId`: the official in the register who is the same person;
 * `namesakes`: officials who only have his name.
 */
export type AssessorTable = Recorded & {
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
 * An assessor's part in one assessment: why he was chosen, and for which days his account may see it. `endedOn`: he
 * left before the last day, and why. Those who work on paper have no account.
 */
export type AssessmentAssessorTable = Recorded & {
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
  /** The date of his declaration of independence for this assessment. */
  declaredOn: string | null
  /** 1 if his access was ended after the conclusion, so that the report still names him. */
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
