import {encodeTime} from 'ulid'
import {isReadAccessEvent, type Reader} from '#core'

/**
 * Lists the records of these subjects that have changed since an instant, by the audit trail. A record has one row for
 * each type of event and each unit that it belonged to.
 */
export async function listChangedRecords(db: Reader, subjects: readonly string[], since: string) {
  const rows = await db
    .selectFrom('event')
    .select(['subject', 'subjectId as id', 'unitId', 'type'])
    .distinct()
    .where('event.id', '>=', encodeTime(Date.parse(since)))
    .where('subject', 'in', subjects)
    .execute()
  return rows.filter(({type}) => !isReadAccessEvent(type))
}
