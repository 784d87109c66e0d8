import {type AnyDatabase, createIndex, dropIndex} from './columns.ts'

/** Widens two indexes, so that Today counts the open work without reading the rows of all years. */
export async function up(db: AnyDatabase) {
  await dropIndex(db, 'rule_result', 'rule_result_by_urgency')
  await createIndex(db, 'rule_result', 'rule_result_by_urgency', [
    'urgency',
    'since desc',
    'id',
    'subject_id',
    'subject',
    'rule_id',
    'unit_id',
    'missed',
    'outcome',
    'due_on',
  ])
  await dropIndex(db, 'salary_line', 'salary_line_to_amend')
  await createIndex(db, 'salary_line', 'salary_line_to_amend', ['to_amend', 'state'])
}
