// What an audit unit has decided about an edition of the standards: from when it is used, and its score bands.
import {type Reader, withEvents} from '#core'
import type {Day} from '#thai'
import type {RecordedByColumns} from '../assessment/tables.ts'
import {parseScoreBands} from './bands.ts'
import {findStandardsInForce, type StandardsEdition} from './standard.ts'

declare module '#core' {
  interface Database {
    editionChoice: RecordedByColumns & {
      id: string
      unitId: string
      edition: string
      usedFrom: string | null
      bands: string | null
      version: number
    }
  }
}

export const standardsEditionChoices = withEvents('editionChoice', {
  subject: 'QualityProgramme',
  event: 'quality.programme',
  of: 'unitId',
  known: ['edition'],
})

export const readEditionChoices = (db: Reader, unitId: string) =>
  db.selectFrom('editionChoice').selectAll().where('unitId', '=', unitId).orderBy('recordedAt').orderBy('id').execute()

export const readEditionChoice = async (db: Reader, unitId: string, edition: string) =>
  (await readEditionChoices(db, unitId)).find((each) => each.edition === edition)

export const loadUnitStandardsEdition = async (db: Reader, unitId: string, day: Day): Promise<StandardsEdition> =>
  findStandardsInForce(day, await readEditionChoices(db, unitId))

/**
 * Returns the score ranges that map a percentage to a suggested verdict. The audit unit's own ranges take precedence
 * over those in the standards edition's JSON file. The files bundled with Mukda define no ranges.
 */
export async function readVerdictScoreBands(db: Reader, unitId: string, {edition, scale}: StandardsEdition) {
  return parseScoreBands((await readEditionChoice(db, unitId, edition))?.bands ?? '') ?? scale.conclusion.bands
}
