// Splits a record into the units that a rule evaluates: the record itself, or each occurrence of its duty.
import type {Occurrence, Rule, RuleRecord} from '#core/rules'

/** A record with the facts and the label of one occurrence. */
export type RecordToEvaluate = RuleRecord & {occurrence?: Occurrence}

export const maxLabelLength = 255

/**
 * Returns one copy of a record for each time that a rule's duty falls on it, such as each year of an auditor's
 * training. If the list of these occurrences is empty, the record is evaluated once, without a start date for the
 * deadline.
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
