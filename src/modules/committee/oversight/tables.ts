// The tables of a committee of good governance: projects, visits and letters.
import type {CommitteeRecordMetadataColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    oversightProject: OversightProjectTable
    oversightVisit: OversightVisitTable
    oversightLetter: OversightLetterTable
  }
}

/** A project under oversight. `agency` and `budgetSource` are free text, and `budget` is in satang. */
export type OversightProjectTable = CommitteeRecordMetadataColumns & {
  id: string
  committeeId: string
  unitId: string
  fiscalYear: number
  name: string
  agency: string
  budgetSource: string | null
  budget: number | null
  reason: string | null
  /** The date on which the project was removed from the plan, because it was added by mistake. */
  removedOn: string | null
  version: number
}

/** A site visit to a project. `visitors` holds one name on each line. */
export type OversightVisitTable = CommitteeRecordMetadataColumns & {
  id: string
  projectId: string
  committeeId: string
  unitId: string
  visitedOn: string
  visitors: string
  observations: string
  found: 'nothing' | 'neglect' | 'corruption'
  version: number
}

/**
 * A committee's letter about a project. `visitId` is the visit whose findings it reports, or null for advice. `letter`
 * is the letter's number. `ownerUnitId` is the unit that must answer, which is the province for a letter to the
 * governor. `answeredByName` is null if the secretary entered the answer. A draft has an empty `letter`, and its
 * `sentOn` is the date on which it was first written.
 */
export type OversightLetterTable = CommitteeRecordMetadataColumns & {
  id: string
  projectId: string
  visitId: string | null
  addressee: 'governor' | 'agency'
  letter: string
  sentOn: string
  text: string
  ownerUnitId: string | null
  dueOn: string | null
  answeredByName: string | null
  answeredOn: string | null
  answerLetter: string | null
  answer: string | null
  version: number
}
