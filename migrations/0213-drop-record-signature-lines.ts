import {type AnyDatabase, dropColumn} from './columns.ts'

/** Drops the copies of signatures' lines. Each of these records now points to its row in the table `signature`. */
export async function up(db: AnyDatabase) {
  for (const table of [
    'docket_step',
    'link',
    'gift_policy',
    'control_report',
    'control_assessment',
    'control_review',
    'risk_plan',
  ])
    await dropColumn(db, table, 'signature')
}
