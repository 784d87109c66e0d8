import {type AnyDatabase, createIndex} from './columns.ts'

/** Indexes that keep everyday pages from reading the records of all earlier years. */
export async function up(db: AnyDatabase) {
  await createIndex(db, 'appraisal', 'appraisal_to_review_by_office', ['reviewer_office', 'state'])
  await createIndex(db, 'appraisal', 'appraisal_to_review_above_by_office', ['upper_office', 'state'])
  await createIndex(db, 'appraisal', 'appraisal_by_state', ['round_id', 'state'])
  await createIndex(db, 'paper_record', 'paper_record_by_time', ['recorded_at', 'id'])
  await createIndex(db, 'paper_record', 'paper_record_by_signer', ['signer_id', 'signer'])
  await createIndex(db, 'personnel_order_line', 'personnel_order_line_by_action', ['action', 'until_on'])
  await createIndex(db, 'official_posting', 'official_posting_by_title', [
    'unit_id',
    'superseded_at',
    'position_id',
    'position_title',
    'position_type',
    'position_level',
    'official_id',
  ])
}
