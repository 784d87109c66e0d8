// The rows whose officials were changed meanwhile, with who did it and when, if the reader may know.
import {type Ability, latestEvents, type Reader} from '#core'
import {rowsNamed} from '#lib/tables'
import {visibleOfficials} from '../official/official-records.store.ts'
import type {TouchedRowView} from './import.page.ts'
import {sheetsOf, type TouchedRow} from './import.ts'
import {nameOf} from './import-plan.ts'
import type {ImportTable} from './tables.ts'

const mostShown = 20

export async function touchedRowViews(
  {db}: {db: Reader},
  ability: Ability,
  {touched, sheets}: Pick<ImportTable, 'touched' | 'sheets'>,
): Promise<{count: number; rows: TouchedRowView[]} | null> {
  if (touched === null) return null
  const {count, rows} = JSON.parse(touched) as {count: number; rows: TouchedRow[]}
  const shown = rows.slice(0, mostShown)
  const ids = shown.map(({officialId}) => officialId).filter((id) => id !== '')
  const officials = await visibleOfficials(db, ability, ids)
  const events = await latestEvents(db, 'Official', [...officials.keys()])
  return {
    count,
    rows: shown.map(({row, officialId}) => {
      const official = officials.get(officialId)
      const event = events.get(officialId)
      return {
        row: rowsNamed([row], sheetsOf({sheets})),
        officialId: official?.id ?? null,
        name: official ? nameOf(official) : null,
        by: official ? (event?.actor ?? null) : null,
        at: official ? (event?.at ?? null) : null,
      }
    }),
  }
}
