// What the trail says of the entries in officials' files.
import type {Entry} from './entry.ts'
import {entryKind, subjectOf} from './entry-kind.ts'

/** An entry as its events say it. */
export const fieldsOfEntry = ({kind, validFrom, validTo, details}: Omit<EntryFields, 'entryId'>) => ({
  entryKind: kind,
  ...details,
  fromDay: validFrom,
  toDay: validTo,
})

type EntryFields = Pick<Entry, 'entryId' | 'kind' | 'validFrom' | 'validTo' | 'details'>

/** @param unitId the unit of the official */
export const entryEvent = (
  verb: string,
  {entryId, kind}: Pick<EntryFields, 'entryId' | 'kind'>,
  unitId: string | null,
) => ({
  type: `personnel.entry.${verb}`,
  subject: subjectOf(entryKind(kind) ?? {}),
  subjectId: entryId,
  unitId,
})
