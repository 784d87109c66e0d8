import {sql} from 'kysely'
import {type AnyDatabase, addColumn, flag, word} from './columns.ts'

/**
 * Stores a posting's former staff category, the assignment of an appraiser who had already left, and the decision on
 * pay during leave. A cascaded indicator without a requested weight gets one: last year's weight in a renewed draft,
 * and otherwise its own.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'official_posting', 'former_personnel_type', word({nullable: true}))
  await addColumn(db, 'appraisal_share', 'assigned_after_leaving', flag({nullable: true}))
  await addColumn(db, 'official_leave', 'is_fully_paid', flag({nullable: true}))
  await sql`insert into asked_indicator (agreement_id, parent_id, weight)
    select child.agreement_id, child.parent_id, max(coalesce(previous.weight, child.weight))
    from indicator as child
    join agreement on agreement.id = child.agreement_id
    join indicator as parent on parent.id = child.parent_id
    left join indicator as previous on previous.id = child.previous_id and agreement.state = 'draft'
    left join asked_indicator as asked on asked.agreement_id = child.agreement_id and asked.parent_id = child.parent_id
    where asked.parent_id is null and child.weight > 0
    group by child.agreement_id, child.parent_id`.execute(db)
}
