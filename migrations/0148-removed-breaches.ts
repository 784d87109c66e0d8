import {type AnyDatabase, addColumn, createTable, day, flag, id, json, key, name, word} from './columns.ts'

/** Breaches that ceased to count, why, and through whom. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'removed_breach',
    {
      id: id({primary: true}),
      subject: word(),
      subject_id: id(),
      rule_id: key(),
      unit_id: id({nullable: true}),
      label: name(),
      missed: flag({nullable: true}),
      cause: word(),
      removed_on: day(),
      changed_by: id({nullable: true}),
      awaits_alert: flag(),
    },
    {index: {removed_breach_by_record: ['subject_id']}},
  )
  await addColumn(db, 'check_pending', 'marked_by', id({nullable: true}))
  await addColumn(db, 'rule_change', 'removes', json({nullable: true}))
}
