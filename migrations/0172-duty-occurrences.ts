import {type AnyDatabase, addColumn, flag, replaceUnique, word} from './columns.ts'

const results = ['rule_result', 'rule_result_past', 'rule_result_of_day']
const aboutResults = ['result_follow_up', 'result_finding', 'removed_breach', 'rule_forecast']

/**
 * Lets a record have one result for each occurrence of a duty, and marks the duties that were done late. The first check
 * after the upgrade fills both columns of the current results.
 */
export async function up(db: AnyDatabase) {
  for (const table of [...results, ...aboutResults])
    await addColumn(db, table, 'occurrence', word({emptyByDefault: true}))
  for (const table of results) await addColumn(db, table, 'late', flag({nullable: true}))
  const key = ['subject', 'subject_id', 'rule_id', 'occurrence']
  await replaceUnique(db, 'rule_result', 'rule_result_by_record', key)
  await replaceUnique(db, 'rule_result_of_day', 'rule_result_of_day_by_record', ['day', ...key])
  await replaceUnique(db, 'result_follow_up', 'result_follow_up_by_record', [
    'subject_id',
    'subject',
    'rule_id',
    'occurrence',
  ])
}
