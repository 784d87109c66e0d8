import {sql} from 'kysely'
import type {AnyDatabase} from './columns.ts'

/**
 * Auditors' vacation and sick leave move into the record of leave, under their ids. The schedule knew nothing of an
 * approval, so they wait for one.
 */
export async function up(db: AnyDatabase) {
  await sql`insert into official_leave (id, official_id, kind, from_day, to_day, reason, asked_on, state, approver,
      starts_at_noon, ends_at_noon, has_certificate, cancel_from_noon, recorded_at, recorded_by_name, version)
    select id, official_id, kind, from_day, to_day, note, substr(recorded_at, 1, 10), 'waiting', 'governor',
      0, 0, 0, 0, recorded_at, recorded_by_name, version
    from auditor_leave where kind in ('vacation', 'sick') and id not in (select id from official_leave)`.execute(db)
  await sql`delete from auditor_leave where id in (select id from official_leave)`.execute(db)
}
