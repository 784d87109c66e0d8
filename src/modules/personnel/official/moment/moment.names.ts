import type {Reader} from '#core'
import {type Day, fullName} from '#thai'
import {nameEntriesOf} from '../../entry/entry.store.ts'
import {entriesOn} from '../../entry/entry.ts'
import {formerName, type Name, nameOn} from '../../entry/name-borne.ts'
import {officialRows} from '../official-records.store.ts'

/** The full names that these officials had on a day, by id. */
export async function namesBorneOn(db: Reader, ids: string[], on: Day): Promise<Map<string, string>> {
  const entries = await nameEntriesOf(db, ids)
  const rows = await officialRows(db, ids)
  return new Map(
    [...rows].map(([id, row]) => [id, fullName(nameOn(entries.get(id) ?? [], {asOf: on, knownOn: null}, row))]),
  )
}

/** Loads the names that officials had on a date, only for officials who changed their name afterwards. */
export async function formerNameParts(db: Reader, ids: string[], on: Day): Promise<Map<string, Name>> {
  const names = new Map<string, Name>()
  for (const [id, entries] of await nameEntriesOf(db, ids)) {
    const shown = entriesOn(entries, {shape: 'succession'}, {asOf: on, knownOn: null}, true)
    const next = shown.findLast(({state}) => state === 'coming')
    if (next) names.set(id, formerName(next.entry))
  }
  return names
}

export const formerOfficialNames = async (db: Reader, ids: string[], on: Day): Promise<Map<string, string>> =>
  new Map([...(await formerNameParts(db, ids, on))].map(([id, name]) => [id, fullName(name)]))

/** Loads the date on which each official took their current name, only for officials who have changed their name. */
export async function officialsNamedSince(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>> {
  const since = new Map<string, Day>()
  for (const [id, entries] of await nameEntriesOf(db, ids)) {
    const shown = entriesOn(entries, {shape: 'succession'}, {asOf: today, knownOn: null})
    const day = shown.find(({state}) => state === 'holds')?.entry.validFrom
    if (day) since.set(id, day)
  }
  return since
}
