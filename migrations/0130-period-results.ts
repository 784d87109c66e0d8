import {type AnyDatabase, addColumn, day, json, money, name, text, word} from './columns.ts'

/** Targets for each period, what a result was worked out from, and what HR made of a report. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'indicator', 'period_targets', json({nullable: true}))
  await addColumn(db, 'indicator', 'fraction', json({nullable: true}))
  // ten-thousandths, like the value
  await addColumn(db, 'indicator_result', 'numerator', money({nullable: true}))
  await addColumn(db, 'indicator_result', 'denominator', money({nullable: true}))
  await addColumn(db, 'indicator_result', 'roll_up', word({nullable: true}))
  await addColumn(db, 'agreement_report', 'verified_on', day({nullable: true}))
  await addColumn(db, 'agreement_report', 'verified_by_name', name({nullable: true}))
  await addColumn(db, 'agreement_report', 'return_reason', text({nullable: true}))
}
