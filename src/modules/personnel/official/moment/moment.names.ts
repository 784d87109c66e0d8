import type {Reader} from '#core'
import {type Day, fullName} from '#thai'
import {loadNameChangeEntries} from '../../entry/entry.store.ts'
import {listEntriesAsOf} from '../../entry/entry.ts'
import {deriveNameAsOf, getNameBeforeChange, type OfficialNameParts} from '../../entry/name-history.ts'
import {loadOfficialNameParts} from '../official-records.store.ts'

/** The full names that these officials had on a day, by id. */
export async function loadOfficialNamesOnDate(db: Reader, ids: string[], on: Day): Promise<Map<string, string>> {
  const entries = await loadNameChangeEntries(db, ids)
  const rows = await loadOfficialNameParts(db, ids)
  return new Map(
    [...rows].map(([id, row]) => [id, fullName(deriveNameAsOf(entries.get(id) ?? [], {asOf: on, knownOn: null}, row))]),
  )
}

/** Loads a lookup of an official's name on any date. It finds nothing if the name has not changed since. */
export async function loadFormerNameLookup(db: Reader, ids: string[]) {
  const entries = await loadNameChangeEntries(db, ids)
  return (id: string, on: Day): OfficialNameParts | undefined => {
    const own = entries.get(id)
    const shown = own && listEntriesAsOf(own, {shape: 'succession'}, {asOf: on, knownOn: null}, true)
    const next = shown?.findLast(({state}) => state === 'coming')
    return next && getNameBeforeChange(next.entry)
  }
}

/** Loads the names that officials had on a date, only for officials who changed their name afterwards. */
export async function loadFormerNameParts(db: Reader, ids: string[], on: Day): Promise<Map<string, OfficialNameParts>> {
  const nameOf = await loadFormerNameLookup(db, ids)
  const names = new Map<string, OfficialNameParts>()
  for (const id of ids) {
    const name = nameOf(id, on)
    if (name) names.set(id, name)
  }
  return names
}

/** Gives each row the name that its official had on a date. */
export async function withNamesOnDate<Row extends OfficialNameParts>(
  db: Reader,
  rows: readonly Row[],
  on: Day,
  officialIdOf: (row: Row) => string,
): Promise<Row[]> {
  const names = await loadFormerNameParts(db, [...new Set(rows.map(officialIdOf))], on)
  return rows.map((row) => ({...row, ...names.get(officialIdOf(row))}))
}

export const loadFormerOfficialNames = async (db: Reader, ids: string[], on: Day): Promise<Map<string, string>> =>
  new Map([...(await loadFormerNameParts(db, ids, on))].map(([id, name]) => [id, fullName(name)]))

/** Loads the date on which each official took their current name, only for officials who have changed their name. */
export async function loadLatestNameChangeDates(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>> {
  const since = new Map<string, Day>()
  for (const [id, entries] of await loadNameChangeEntries(db, ids)) {
    const shown = listEntriesAsOf(entries, {shape: 'succession'}, {asOf: today, knownOn: null})
    const day = shown.find(({state}) => state === 'holds')?.entry.validFrom
    if (day) since.set(id, day)
  }
  return since
}
