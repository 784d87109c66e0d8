import {type AnyDatabase, addColumn, id, text} from './columns.ts'

/** Rows that must stay can be withdrawn: a follow-up by a later one, a relative or an impairment with a reason. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'follow_up', 'withdraws_id', id({nullable: true}))
  await addColumn(db, 'auditor_kin', 'withdrawn_reason', text({nullable: true}))
  await addColumn(db, 'impairment', 'withdrawn_reason', text({nullable: true}))
}
