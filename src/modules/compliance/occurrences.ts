// A compliance rule checks a record either once, or once for each time that a recurring duty applies to it. This file
// splits a record into those occurrences.
import type {Occurrence, Rule, RuleRecord} from '#core/rules'
import type {BeforeRecordsAnswer} from './follow-up/tables.ts'

/**
 * A record to check against a compliance rule. For a recurring duty, `occurrence` says which instance is checked, such
 * as one year of an auditor's training. `answers` says which of its duties were done before the records begin.
 */
export type RecordToEvaluate = RuleRecord & {occurrence?: Occurrence; answers?: readonly BeforeRecordsAnswer[]}

export const maxLabelLength = 255

/**
 * A rule can apply to one record repeatedly, such as an auditor's training requirement for each year. Returns one copy
 * of the record for each such occurrence. If the list of occurrences is empty, the record is evaluated once, with no
 * start date for the deadline.
 */
export function splitByOccurrence(rule: Rule, record: RecordToEvaluate): RecordToEvaluate[] {
  const occurrences = record.occurrences?.[rule.id]
  if (record.onlyOccurrences && !occurrences?.length) return []
  if (!occurrences || record.occurrence) return [record]
  if (occurrences.length === 0) {
    const dates = Object.entries(rule.subject.facts).filter(([, fact]) => fact.ofOccurrence && fact.type === 'date')
    return [{...record, facts: {...Object.fromEntries(dates.map(([name]) => [name, null])), ...record.facts}}]
  }
  return occurrences.map((occurrence) => {
    const suffix = occurrence.name && ` (${occurrence.name})`
    const label = record.label.slice(0, maxLabelLength - suffix.length) + suffix
    return {...record, label, occurrence, facts: {...record.facts, ...occurrence.facts}}
  })
}

export const occurrenceKey = ({occurrence}: RecordToEvaluate): string => occurrence?.key ?? ''
