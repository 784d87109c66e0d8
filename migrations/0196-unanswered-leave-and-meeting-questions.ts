import {type AnyDatabase, addColumn, allowNull, day, flag, json} from './columns.ts'

/** Separates a stated 'no' from an unanswered question, and sends pending leave to the regulation's approver. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'meeting', 'missing_controls', json({nullable: true}))
  await addColumn(db, 'official_leave', 'spouse_posted_on', day({nullable: true}))
  await allowNull(db, 'official_leave', 'has_certificate', flag())
  // The form had one checkbox, so 0 does not show that anybody answered.
  await db.updateTable('official_leave').set({has_certificate: null}).where('has_certificate', '=', 0).execute()
  // Leave that is decided keeps its approver, because a delegation may have covered it.
  const pending = db.updateTable('official_leave').where('state', '=', 'waiting')
  await pending.set({approver: 'governor'}).where('kind', 'in', ['paternity', 'call-up']).execute()
  await pending
    .set({approver: 'department'})
    .where('kind', 'in', ['study', 'rehabilitation', 'ordination', 'spouse', 'international'])
    .execute()
}
