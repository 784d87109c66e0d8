// One occurrence of a duty that can fall due several times, such as one year's acknowledgement or the third follow-up.
import type {Day} from '#thai'
import type {Fact, Facts} from './subject.ts'

export type Occurrence = {
  /** Identifies the occurrence within its record and rule, in at most 60 characters: a fiscal year, a number or an id. */
  key: string
  /** The occurrence's display name, in Thai. Empty if the duty can occur only once for the record. */
  name: string
  /** The values that the rule checks for this occurrence. They override the record's values of the same names. */
  facts: Facts
  /**
   * True if the duty can no longer be performed, for example because the case was closed. A duty that was already
   * overdue remains a breach.
   */
  hasLapsed?: boolean
  /**
   * For a rule that prohibits a situation and has no deadline: the date on which the situation began. The result is
   * reported under the fiscal year of that date.
   */
  beganOn?: Day
  /** The first day on which the duty can be done. See `RuleRecord`. */
  opensOn?: Day
  /** The unit that had this duty, if that may differ from the record's unit. See `RuleRecord`. */
  owedBy?: {unitId: string | null}
}

/**
 * Declares the two dates that rules check for one occurrence of a recurring duty: when its time limit starts
 * (`countsFrom`) and when the duty was done (`doneOn`). Omit `doneOn` if the duty was done on an unknown date.
 */
export const recurringDutyDateFields = {
  countsFrom: {
    type: 'date',
    plan: true,
    ofOccurrence: true,
    label: {th: 'วันที่เริ่มนับกำหนดเวลา', en: 'day from which the time counts'},
  },
  doneOn: {type: 'date', ofOccurrence: true, label: {th: 'วันที่ดำเนินการ', en: 'day the duty was done'}},
} as const satisfies Record<string, Fact>
