import {sql} from 'kysely'
import {type AnyDatabase, addColumn, day, onServer} from './columns.ts'

/** An engagement can be destroyed. Its signatures and follow-ups can be deleted only after the trail says so. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'engagement', 'ended_on', day({nullable: true}))
  await addColumn(db, 'engagement', 'destroyed_on', day({nullable: true}))
  await letGo(db, 'sign_off', 'old.engagement_id')
  await letGo(db, 'follow_up', '(select engagement_id from finding where id = old.finding_id)')
}

async function letGo(db: AnyDatabase, table: string, engagement: string) {
  const untold = `not exists (select 1 from event
    where subject = 'Engagement' and subject_id = ${engagement} and type = 'trail.record.destroyed')`
  const refuse = onServer(db)
    ? `if ${untold} then signal sqlstate '45000' set message_text = '${table} is append-only'; end if`
    : `when ${untold} begin select raise(abort, '${table} is append-only'); end`
  const trigger = `create trigger if not exists ${table}_told_delete before delete on ${table} for each row`
  await sql.raw(`${trigger} ${refuse}`).execute(db)
  await sql.raw(`drop trigger if exists ${table}_no_delete`).execute(db)
}
