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

/** Loads the names that officials had on a date, only for officials who changed their name afterwards. */
export async function loadFormerNameParts(db: Reader, ids: string[], on: Day): Promise<Map<string, OfficialNameParts>> {
  const names = new Map<string, OfficialNameParts>()
  for (const [id, entries] of await loadNameChangeEntries(db, ids)) {
    const shown = listEntriesAsOf(entries, {shape: 'succession'}, {asOf: on, knownOn: null}, true)
    const next = shown.findLast(({state}) => state === 'coming')
    if (next) names.set(id, getNameBeforeChange(next.entry))
  }
  return names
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
