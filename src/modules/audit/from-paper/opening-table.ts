// What the tables of opening balances share. Like the table of units, each is taken whole or not at all.
import type {Reader} from '#core'
import type {Column} from '#lib/tables'
import {unitDirectory, unitsFor, unitVocabularies} from '#modules/personnel'
import {universeForm} from '../planning/universe/universe-reading.ts'

export const mostOpeningRows = 500

/** The column of agencies, read as in the universe. */
export async function agencyColumn(db: Reader): Promise<Column[]> {
  const units = unitsFor((await unitDirectory(db)).values(), () => true)
  return universeForm(unitVocabularies(units).unit).columns.filter(({field}) => field === 'agencyId')
}
