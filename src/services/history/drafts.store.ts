// Keeps the drafts of a record from the readers to whom the record was released later. The trail is immutable, so the
// events of the drafts are left out when it is read.
import {type Expression, type SqlBool, sql} from 'kysely'
import type {Caller, Database, Reader, RecordKind} from '#core'

export type TrailReader = Pick<Caller, 'actor' | 'ability'>

declare module '#core' {
  interface RecordKind {
    /**
     * For a record that is drafted in private and released later: builds the SQL condition that the row `event` is from
     * before the record was released to this reader. The reader then sees neither that event nor a file version that
     * was replaced at that time. The condition may use the event's `id`, `at`, `subject_id` and `type`.
     */
    draftEvents?(reader: TrailReader): Expression<SqlBool>
    /** Removes, from the rows of an official's copy of their personal data, the drafts that released records still hold. */
    removeDraftValues?(rowsByTable: Map<string, Record<string, unknown>[]>): void
  }
}

/**
 * Builds a condition for `draftEvents` on the event's record, which is a row of `table`. The event is a draft if one of
 * the conditions in `unreleased` holds, unless the record matches `readsDrafts`.
 */
export const buildDraftCondition = (
  table: keyof Database,
  readsDrafts: Expression<SqlBool>,
  ...unreleased: Expression<SqlBool>[]
): Expression<SqlBool> =>
  sql<SqlBool>`exists (select 1 from ${sql.table(table)} where ${sql.ref(`${table}.id`)} = event.subject_id
    and case when ${readsDrafts} then 0 when ${sql.join(unreleased, sql` or `)} then 1 else 0 end = 1)`

/**
 * Builds the condition that one of the event types `releases` follows the event, in the history of the record whose ID
 * is in `column`. A record that was taken back and released again therefore counts from its latest release. `coalesce`
 * keeps the database from scanning all events of a type.
 */
export const precedesRelease = (subject: string, releases: string[], column = 'event.subjectId'): Expression<SqlBool> =>
  sql<SqlBool>`exists (select 1 from event as later
    where later.subject = ${subject} and later.subject_id = ${sql.ref(column)} and later.id > event.id
    and coalesce(later.type, '') in (${sql.join(releases)}))`

/** Builds the condition that leaves out the drafts of these record types. Everybody sees their own events. */
export function excludeDraftEvents(
  reader: TrailReader,
  kinds: readonly {subject: string; kind: RecordKind}[],
): Expression<SqlBool> {
  const cases = kinds.flatMap(({subject, kind}) =>
    kind.draftEvents ? sql`when event.subject = ${subject} and ${kind.draftEvents(reader)} then 0` : [],
  )
  if (cases.length === 0) return sql<SqlBool>`1 = 1`
  return sql<SqlBool>`(case when event.account_id = ${reader.actor.accountId} then 1
    ${sql.join(cases, sql` `)} else 1 end) = 1`
}

/** Lists the IDs of a record's files that were replaced before the record was released to the reader. */
export async function listDraftFileIds(
  db: Reader,
  reader: TrailReader,
  kind: RecordKind | undefined,
  {subject, subjectId}: {subject: string; subjectId: string},
): Promise<string[]> {
  if (!kind?.draftEvents) return []
  // IDs are ordered by time, so the ID of the replacing file can stand for the event of the replacement.
  const {rows} = await sql<{fileId: string}>`select file_id from (
      select id as file_id, replaced_by as id, null as at, subject_id, 'files.file.replaced' as type from file
      where subject = ${subject} and subject_id = ${subjectId} and replaced_by is not null
    ) as event where ${kind.draftEvents(reader)}`.execute(db)
  return rows.map(({fileId}) => fileId)
}
