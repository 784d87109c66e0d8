// An entry in an official's file, with the days on which it is true and its corrections.
import type {Day} from '#thai'
import {officialPath} from '../official/official.ts'
import type {EntryTable} from '../tables.ts'
import type {EntryKind} from './entry-kind.ts'

/** Returns the URL path of the entries of one type in an official's file. */
export const entriesPath = (officialId: string, kind: {name: string}): string =>
  `${officialPath(officialId)}/entries/${kind.name}`

export type EntryDetails = Record<string, string | number | null>

/** An entry with its details parsed. */
export type PersonnelEntry = Omit<EntryTable, 'details'> & {details: EntryDetails}

/** The moment as of which a file is read: what was true on `asOf`, as known at the end of `knownOn`. */
export type AsOfAndKnownDates = {asOf: Day; knownOn: Day | null}

/** Returns the UTC timestamp at which a day ends in Thailand. Anything recorded before it was known on that day. */
export const endOfDay = (day: Day): string => `${day}T17:00:00.000Z`

type Recorded = {recordedAt: string; supersededAt: string | null}

/** Whether a row was known and valid at the end of a day; without a day, whether it is valid now. */
export function isRowValidAsKnownOn({recordedAt, supersededAt}: Recorded, knownOn: Day | null): boolean {
  if (knownOn === null) return supersededAt === null
  const end = endOfDay(knownOn)
  return recordedAt < end && (supersededAt === null || supersededAt >= end)
}

export type EntryValidityState = 'holds' | 'ended' | 'coming'
type EntryWithState = {entry: PersonnelEntry; state: EntryValidityState}

/**
 * The entries of one kind as of a moment: those that were known then and had begun. With `coming`, also those that begin
 * later. Latest first; entries without a day come last.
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
