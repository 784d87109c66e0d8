import type {Reader} from '#core'
import {type Day, fullName} from '#thai'
import {nameEntriesOf} from '../../entry/entry.store.ts'
import {entriesOn} from '../../entry/entry.ts'
import {nameOn} from '../../entry/name-borne.ts'
import {officialRows} from '../official-records.store.ts'

/** The full names that these officials had on a day, by id. */
export async function namesBorneOn(db: Reader, ids: string[], on: Day): Promise<Map<string, string>> {
  const entries = await nameEntriesOf(db, ids)
  const rows = await officialRows(db, ids)
  return new Map(
    [...rows].map(([id, row]) => [id, fullName(nameOn(entries.get(id) ?? [], {asOf: on, knownOn: null}, row))]),
  )
}

/** Since when officials have had their present names, for those who changed theirs. */
export async function officialsNamedSince(db: Reader, ids: string[], today: Day): Promise<Map<string, Day>> {
  const since = new Map<string, Day>()
  for (const [id, entries] of await nameEntriesOf(db, ids)) {
    const shown = entriesOn(entries, {shape: 'succession'}, {asOf: today, knownOn: null})
    const day = shown.find(({state}) => state === 'holds')?.entry.validFrom
    if (day) since.set(id, day)
  }
  return since
}
