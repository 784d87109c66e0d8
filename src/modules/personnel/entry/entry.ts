// Entries in a personnel file, such as degrees or contracts. Each entry applies for a period, and its earlier versions
// are kept when it is corrected.
import type {Day} from '#thai'
import {officialPath} from '../official/official.ts'
import type {PersonnelFileEntryTable} from '../tables.ts'
import type {EntryKind} from './entry-kind.ts'

/** Returns the URL path of the entries of one type in an official's file. */
export const entriesPath = (officialId: string, kind: {name: string}): string =>
  `${officialPath(officialId)}/entries/${kind.name}`

export type EntryDetails = Record<string, string | number | null>

/** An entry with its details parsed. */
export type PersonnelEntry = Omit<PersonnelFileEntryTable, 'details'> & {details: EntryDetails}

/**
 * Selects a past view of a personnel file. It shows the facts that applied on `asOf`, using only data entered by the
 * end of `knownOn`. If `knownOn` is null, all data entered so far is used.
 */
export type AsOfAndKnownDates = {asOf: Day; knownOn: Day | null}

/** Returns the UTC timestamp at which a day ends in Thailand. Anything recorded before it was known on that day. */
export const thaiEndOfDayTimestamp = (day: Day): string => `${day}T17:00:00.000Z`

type Recorded = {recordedAt: string; supersededAt: string | null}

/**
 * Whether a row had been recorded, and not yet superseded, by the end of the day `knownOn`. If `knownOn` is null,
 * whether the row is still current.
 */
export function isRowValidAsKnownOn({recordedAt, supersededAt}: Recorded, knownOn: Day | null): boolean {
  if (knownOn === null) return supersededAt === null
  const end = thaiEndOfDayTimestamp(knownOn)
  return recordedAt < end && (supersededAt === null || supersededAt >= end)
}

export type EntryValidityState = 'holds' | 'ended' | 'coming'
type EntryWithState = {entry: PersonnelEntry; state: EntryValidityState}

/**
 * Lists personnel file entries of one type as they stood at a given time. An entry is included if it had been recorded
 * by `knownOn` and had started by `asOf`. Pass `coming` to include entries that start later too. The newest entries
 * come first, and undated ones last.
 */
export function listEntriesAsOf(
  rows: readonly PersonnelEntry[],
  {shape}: Pick<EntryKind, 'shape'>,
  {asOf, knownOn}: AsOfAndKnownDates,
  coming = false,
): EntryWithState[] {
  const known = rows.filter((row) => isRowValidAsKnownOn(row, knownOn)).sort(latestFirst)
  const latest = known.find(({validFrom}) => (validFrom ?? '') <= asOf)
  return known.flatMap((entry): EntryWithState[] => {
    if ((entry.validFrom ?? '') > asOf) return coming ? [{entry, state: 'coming'}] : []
    if (shape === 'succession') return [{entry, state: entry === latest ? 'holds' : 'ended'}]
    const over = shape === 'period' && entry.validTo !== null && entry.validTo < asOf
    return [{entry, state: over ? 'ended' : 'holds'}]
  })
}

/**
 * Sorts entries by start date, latest first, and then by the most recently added. Ties use `entryId`, so that a
 * correction does not change the order.
 */
function latestFirst(a: PersonnelEntry, b: PersonnelEntry): number {
  const one = a.validFrom ?? ''
  const other = b.validFrom ?? ''
  if (one !== other) return one < other ? 1 : -1
  return a.entryId < b.entryId ? 1 : a.entryId > b.entryId ? -1 : 0
}
