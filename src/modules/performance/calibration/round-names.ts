// A round's lists show people and offices under the names that they had at the end of its fiscal year.
import type {Reader} from '#core'
import {loadFormerOfficialNames, unitDirectory, withNamesOnDate} from '#modules/personnel'
import {endOfTime, fiscalYearEnd} from '#thai'
import {loadOfficialAndUnitNames} from '../appraisal/appraisal.store.ts'

type Round = {fiscalYear: number} | null

const getNamesDate = (round: Round) => (round ? fiscalYearEnd(round.fiscalYear) : endOfTime)

export const loadRoundUnitDirectory = (db: Reader, round: Round) => unitDirectory(db, getNamesDate(round))

export const withRoundNames = <Row extends Record<'officialId' | 'title' | 'firstName' | 'surname', string>>(
  db: Reader,
  round: Round,
  rows: Row[],
) => withNamesOnDate(db, rows, getNamesDate(round), ({officialId}) => officialId)

export async function loadRoundAssessorNames(db: Reader, round: Round, ids: (string | null)[]) {
  const names = await loadOfficialAndUnitNames(db, ids, [])
  return new Map([...names, ...(await loadFormerOfficialNames(db, [...names.keys()], getNamesDate(round)))])
}
