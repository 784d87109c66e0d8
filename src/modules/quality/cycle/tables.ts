import type {RecordedByColumns} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    cycleStep: CycleStepTable
  }
}

/** One step in preparing an external assessment. `documents`: what has to be ready, one item a line. */
export type CycleStepTable = RecordedByColumns & {
  id: string
  assessmentId: string
  unitId: string
  place: number
  name: string
  documents: string | null
  dueOn: string
  ownerId: string | null
  ownerName: string | null
  doneOn: string | null
  reference: string | null
  note: string | null
  version: number
}
