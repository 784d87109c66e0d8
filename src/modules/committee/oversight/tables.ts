// The tables of a committee of good governance: projects, visits and letters.
import type {Recorded} from '../tables.ts'

declare module '#core' {
  interface Database {
    oversightProject: OversightProjectTable
    oversightVisit: OversightVisitTable
    oversightLetter: OversightLetterTable
  }
}

/** `agency` and `budgetSource` are as the secretary typed them. `budget` is in satang. */
export type OversightProjectTable = Recorded & {
  id: string
  committeeId: string
  unitId: string
  fiscalYear: number
  name: string
  agency: string
  budgetSource: string | null
  budget: number | null
  reason: string | null
  /** The day on which it was taken out of the plan, because it was there by mistake. */
  removedOn: string | null
  version: number
}

/** `visitors`: names, one on each line. */
export type OversightVisitTable = Recorded & {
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
 * `visitId`: the visit whose findings the letter reports; null for advice. `letter`: its number. `ownerUnitId`: the unit
 * that is to answer, which for the governor is the province. `answeredByName` is null if the secretary typed the answer.
 * A draft has an empty `letter`, and its `sentOn` is the day on which it was first written.
 */
export type OversightLetterTable = Recorded & {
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
