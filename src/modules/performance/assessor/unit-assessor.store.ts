import {type Ability, entity, type Reader, visible} from '#core'
import {createAppraisalNameLoader} from '../appraisal/records.store.ts'
import type {UnitAssessorTable} from '../appraisal/tables.ts'
import {unitAssessorSubject} from './unit-assessor.ts'

export const unitAssessors = entity('unitAssessor', {
  subject: unitAssessorSubject,
  event: 'performance.unit-assessor',
  own: ['recordedAt', 'recordedByName'],
  name: createAppraisalNameLoader('unitId', 'unitAssessor'),
  page: {label: 'unitAssessor.one'},
  // These columns are not logged, because the event records the appraiser's name and has its own reason.
  unlogged: ['officialId', 'reason'],
})

/** The assessors named for units, the latest first. */
export const listUnitAssessors = (db: Reader, ability: Ability) =>
  db
    .selectFrom('unitAssessor')
    .innerJoin('unit', 'unit.id', 'unitAssessor.unitId')
    .innerJoin('official', 'official.id', 'unitAssessor.officialId')
    .selectAll('unitAssessor')
    .select(['unit.name as unitName', 'official.title', 'official.firstName', 'official.surname'])
    .where(visible(ability, 'read', 'UnitAssessor', 'unitAssessor'))
    .orderBy('unitAssessor.fromDay', 'desc')
    .orderBy('unitAssessor.id', 'desc')
    .execute()

export const listAssessorsOfUnit = (db: Reader, unitId: string): Promise<UnitAssessorTable[]> =>
  db.selectFrom('unitAssessor').selectAll().where('unitId', '=', unitId).orderBy('fromDay', 'desc').execute()

/** Lists all assignments of the units to which the given assignments belong. */
export const listAssessorsOfSameUnits = (db: Reader, ids: string[]): Promise<UnitAssessorTable[]> =>
  db
    .selectFrom('unitAssessor')
    .selectAll()
    .where('unitId', 'in', db.selectFrom('unitAssessor').select('unitId').where('id', 'in', ids))
    .execute()

/** The unit in which each of these officials works today, by the official's id. */
export async function loadUnitIdsByOfficial(db: Reader, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await db.selectFrom('official').select(['id', 'unitId']).where('id', 'in', ids).execute()
  return new Map(rows.map(({id, unitId}) => [id, unitId]))
}
