import {type AnyDatabase, createIndex} from './columns.ts'

/** Adds the indexes that count compliance results without sorting them, and that find the results of one year. */
export async function up(db: AnyDatabase) {
  // The unit comes first so that the embedded database, which has no statistics, does not choose this index for
  // queries that ask for the results of certain records.
  const totals = ['unit_id', 'subject', 'rule_id', 'outcome', 'missed', 'as_of']
  await createIndex(db, 'rule_result', 'rule_result_totals', totals)
  await createIndex(db, 'rule_result', 'rule_result_dated', ['counts_on', 'due_on'])
}
