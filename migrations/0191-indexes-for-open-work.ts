import {type AnyDatabase, createIndex, dropIndex} from './columns.ts'

/** Indexes with which Today counts the open work, and a salary round finds its orders, without reading all years. */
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
  await createIndex(db, 'personnel_order', 'personnel_order_by_salary_round', ['salary_round_id'])
}
