// Hides the names of files that were encrypted after their audit events were written. The trail is immutable, so the
// names are removed when it is read.
import {type SqlBool, sql} from 'kysely'
import type {Ability, Deps, Payload, RecordKind} from '#core'
import {readJson} from '#lib'

/** An SQL condition that is true if the files of an event's record were encrypted after the event. */
export const filesEncryptedAfterEventCondition = sql<SqlBool>`exists (select 1 from event as later
  where later.subject = event.subject and later.subject_id = event.subject_id
  and coalesce(later.type, '') = 'files.file.sealed' and later.id > event.id)`

/** An SQL column that is 1 for events about a file that was encrypted later. */
export const wasFileEncryptedLaterColumn =
  sql<number>`case when event.type not like 'files.%' then 0 when ${filesEncryptedAfterEventCondition} then 1 else 0 end`.as(
    'isSealed',
  )

function dropNames(payload: Payload | null): void {
  for (const fields of [payload?.before, payload?.after]) {
    delete fields?.file
    delete fields?.fileTitle
  }
}

/** Parses an event's payload, and removes file names if the files were encrypted later. */
export function parseEventPayload(body: string | null, isSealed: number): Payload | null {
  if (body === null) return null
  const payload = readJson<Payload>(body)
  if (Number(isSealed) === 1) dropNames(payload)
  return payload
}

/** Removes file names from the events of one record, if the reader may not see the record's files. */
export async function removeWithheldFileNames(
  deps: Pick<Deps, 'db' | 'modules'>,
  ability: Ability,
  kind: RecordKind,
  found: readonly {event: {type: string; subjectId: string}; payload: Payload | null}[],
): Promise<void> {
  const ofFile = found.find(({event}) => event.type.startsWith('files.'))
  if (!ofFile || !(await kind.hidesFiles?.(deps, ability, ofFile.event.subjectId))) return
  for (const {payload} of found) dropNames(payload)
}
