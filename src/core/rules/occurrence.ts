// One occurrence of a duty that can fall due several times, such as one year's acknowledgement or the third follow-up.
import type {Day} from '#thai'
import type {Fact, Facts} from './subject.ts'

export type Occurrence = {
  /** Identifies the occurrence within its record and rule, in at most 60 characters: a fiscal year, a number or an id. */
  key: string
  /** What people call the occurrence, in Thai like the record's label. Empty if the record can have only one. */
  name: string
  /** These facts replace those of the record. */
  facts: Facts
  /** Nobody can do the act any more, for example because the matter was closed. An overdue act stays a breach. */
  hasLapsed?: boolean
  /** The first day of a forbidden state, for a rule without a deadline. The result counts in that day's fiscal year. */
  beganOn?: Day
}

/** The facts of an occurrence that is one act. `doneOn` is left out if the act was done on an unknown date. */
export const occurrenceFacts = {
  countsFrom: {
    type: 'date',
    plan: true,
    ofOccurrence: true,
    label: {th: 'วันที่เริ่มนับกำหนดเวลา', en: 'day from which the time counts'},
  },
  doneOn: {type: 'date', ofOccurrence: true, label: {th: 'วันที่ดำเนินการ', en: 'day the duty was done'}},
} as const satisfies Record<string, Fact>
