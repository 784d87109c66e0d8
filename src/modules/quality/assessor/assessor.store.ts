import {type Ability, awaitAll, entity, type Reader} from '#core'
import {listAuditUnitRelatives} from '#modules/audit'
import {
  findOfficialsByName,
  listOfficialRelatives,
  listUnitStaff,
  loadOfficialTenures,
  provinceOfUnit,
} from '#modules/personnel'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {assessorPath, assessorSubject} from './assessor.ts'
import {
  type AssessorConflict,
  type AssessorConflictRecords,
  findAssessorConflicts,
  officeNameComparisonKey,
} from './conflict-of-interest.ts'
import type {AssessorTable} from './tables.ts'

export const assessors = entity('assessor', {
  subject: assessorSubject,
  event: 'quality.assessor',
  name: 'name',
  page: {label: 'assessor.record.assessor', messages: 'assessor', href: assessorPath},
  lists: ['qualifications'],
  // The assessor's relatives and namesakes are third parties, so they are kept out of the audit trail.
  unlogged: ['kin', 'namesakes'],
})

/**
 * Lists the assessors that the user may read, by name. The list is not paged, because an office has only a few dozen.
 */
export const visibleAssessors = (db: Reader, ability: Ability): Promise<AssessorTable[]> =>
  assessors.all(db, ability).orderBy('name').orderBy('id').execute()

export const assessorsById = async (db: Reader, ids: readonly string[]): Promise<AssessorTable[]> =>
  ids.length === 0 ? [] : db.selectFrom('assessor').selectAll().where('id', 'in', ids).orderBy('id').execute()

/** Finds the conflicts of interest of a unit's assessors on a date, keyed by assessor ID. */
export async function loadAssessorConflicts(
  db: Reader,
  unitId: string,
  assessors: readonly AssessorTable[],
  day: Day,
): Promise<Map<string, AssessorConflict[]>> {
  if (assessors.length === 0) return new Map()
  const records = await loadAssessorConflictRecords(db, unitId, assessors, day)
  return new Map(assessors.map((assessor) => [assessor.id, findAssessorConflicts(assessor, records, day)]))
}

/**
 * Loads the records needed to check assessors' independence, in a constant number of queries. `findAssessorConflicts`
 * decides which records count on a given date.
 */
export async function loadAssessorConflictRecords(
  db: Reader,
  unitId: string,
  assessors: readonly AssessorTable[],
  day: Day,
): Promise<AssessorConflictRecords> {
  const names = assessors.map(({name}) => name)
  const called = provinceOfUnit(db, unitId).then((province) => findOfficialsByName(db, province, names))
  const officials = called.then((found) => [
    ...[...found.values()].flat().map(({id}) => id),
    ...assessors.flatMap(({officialId}) => officialId ?? []),
  ])
  const auditors = listUnitStaff(db, [unitId], day).then((rows) => rows.map(({id}) => id))
  const {relatives, kin, ...records} = await awaitAll({
    called,
    tenure: officials.then((ids) => loadOfficialTenures(db, [...new Set(ids)])),
    relatives: auditors.then((ids) => listOfficialRelatives(db, ids, day)),
    kin: listAuditUnitRelatives(db, unitId, day),
    assessedByUs: loadReciprocalAssessmentDates(db, unitId),
    years: readSetting(db, 'quality.independenceYears', day),
  })
  return {...records, auditKin: [...relatives, ...kin].map(({name}) => name)}
}

async function loadReciprocalAssessmentDates(db: Reader, unitId: string): Promise<Map<string, Day>> {
  const rows = await db
    .selectFrom('assessor')
    .select(['office', 'assessedByUsOn'])
    .where('unitId', '=', unitId)
    .where('assessedByUsOn', 'is not', null)
    .orderBy('assessedByUsOn')
    .execute()
  return new Map(rows.map(({office, assessedByUsOn}) => [officeNameComparisonKey(office), assessedByUsOn ?? '']))
}
