// Decides which slots of the schedule count. Every query that shows or adds up slots has this condition.
// Being superseded is not stored, because hours and the start of fieldwork can be recorded afterwards.
import {sql} from 'kysely'
import {type Reader, sqlBangkokDay} from '#core'
import type {Day} from '#thai'

/**
 * Builds the condition that a slot counts, which means that it is not superseded. A slot is superseded if it ended
 * before fieldwork began, has no recorded hours, and has been replaced. Either the audit was given later days after the
 * slot should have begun, or the agency was notified of the remaining days after the slot had ended. A missed slot that
 * nobody has replaced still counts, so the start stays overdue. So does a slot that was entered after its end, because
 * it records work that took place.
 * @param table the name of `engagementSlot` in the query
 * @param today null if the caller has no clock. A slot must then have ended before it was replaced.
 * @param notifiedOn the date of a draft notice, which is not stored yet
 */
export function slotCounts(db: Reader, table: string, today: Day | null, notifiedOn: Day | null = null) {
  const slot = (column: string) => sql.ref(`${table}.${column}`)
  const enteredOn = sqlBangkokDay(db, sql.ref<string>(`${table}.recordedAt`))
  const replacedOn = sql`coalesce(later.scheduled_on, ${sqlBangkokDay(db, sql.ref<string>('later.recordedAt'))})`
  const noticeOn = notifiedOn ?? sql`its_audit.notified_on`
  return sql<boolean>`not exists (
    select 1 from engagement its_audit join engagement_slot later on later.engagement_id = its_audit.id
    where its_audit.id = ${slot('engagementId')}
      and ${slot('toDay')} < coalesce(its_audit.started_on, ${today ?? replacedOn})
      and (${slot('scheduledOn')} <= ${slot('toDay')} or ${enteredOn} <= ${slot('toDay')})
      and (
        (later.from_day > ${slot('toDay')} and ${replacedOn} > ${slot('fromDay')})
        or (${slot('toDay')} < ${noticeOn} and later.to_day >= ${noticeOn})
      )
      and not exists (
        select 1 from work_hours worked
        where worked.engagement_id = ${slot('engagementId')} and worked.official_id = ${slot('officialId')}
          and worked.worked_on between ${slot('fromDay')} and ${slot('toDay')}
      )
  )`
}
