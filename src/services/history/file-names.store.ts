// The trail cannot be changed, so the plain names of files that were encrypted later are left out when it is read.
import {type SqlBool, sql} from 'kysely'
import type {Ability, Deps, Payload, RecordKind} from '#core'
import {readJson} from '#lib'

/** Whether the files of an event's record were encrypted after it. */
export const isSealedSince = sql<SqlBool>`exists (select 1 from event as later
  where later.subject = event.subject and later.subject_id = event.subject_id
  and coalesce(later.type, '') = 'files.file.sealed' and later.id > event.id)`

/** A column that is 1 for events which name such a file. */
export const namesSealedFile =
  sql<number>`case when event.type not like 'files.%' then 0 when ${isSealedSince} then 1 else 0 end`.as('isSealed')

function dropNames(payload: Payload | null): void {
  for (const fields of [payload?.before, payload?.after]) {
    delete fields?.file
    delete fields?.fileTitle
  }
}

/** The payload of an event as its readers get it. */
export function payloadOf(body: string | null, isSealed: number): Payload | null {
  if (body === null) return null
  const payload = readJson<Payload>(body)
  if (Number(isSealed) === 1) dropNames(payload)
  return payload
}

/** Takes the names of files out of these events of one record, if its files are withheld from the reader. */
export async function dropWithheldNames(
  deps: Pick<Deps, 'db' | 'modules'>,
  ability: Ability,
  kind: RecordKind,
  found: readonly {event: {type: string; subjectId: string}; payload: Payload | null}[],
): Promise<void> {
  const ofFile = found.find(({event}) => event.type.startsWith('files.'))
  if (!ofFile || !(await kind.hidesFiles?.(deps, ability, ofFile.event.subjectId))) return
  for (const {payload} of found) dropNames(payload)
}
