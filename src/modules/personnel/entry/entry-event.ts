// Builds the audit trail events for entries in personnel files.
import type {PersonnelEntry} from './entry.ts'
import {findEntryKind, getEntryPermissionSubject} from './entry-kind.ts'

/** Converts a personnel file entry to the fields stored in its events. */
export const toEntryEventFields = ({kind, validFrom, validTo, details}: Omit<EntryFields, 'entryId'>) => ({
  entryKind: kind,
  ...details,
  fromDay: validFrom,
  toDay: validTo,
})

type EntryFields = Pick<PersonnelEntry, 'entryId' | 'kind' | 'validFrom' | 'validTo' | 'details'>

/** Builds the type and subject of an entry's audit trail event. `unitId` is the official's unit. */
export const buildEntryEvent = (
  verb: string,
  {entryId, kind}: Pick<EntryFields, 'entryId' | 'kind'>,
  unitId: string | null,
) => ({
  type: `personnel.entry.${verb}`,
  subject: getEntryPermissionSubject(findEntryKind(kind) ?? {}),
  subjectId: entryId,
  unitId,
})
