// Queries on `auditor_kin`, the table of auditors' relatives who work at agencies.
import {type Ability, type Reader, visible, withEvents} from '#core'
import {type Day, fullName} from '#thai'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'

export const auditorKin = withEvents('auditorKin', {
  subject: 'AuditorKin',
  event: 'audit.auditor-kin',
  as: {endedOn: 'toDay'},
  // Left out of the audit trail: the record is already named after the auditor, and the event itself records the
  // reason.
  unlogged: ['officialId', 'withdrawnReason'],
})

/** The relatives of one auditor, those who still work at the agency first. */
export async function listAuditorRelatives(db: Reader, officialId: string) {
  const rows = await db
    .selectFrom('auditorKin')
    .innerJoin('unit as agency', 'agency.id', 'auditorKin.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('auditorKin')
    .select(agencyColumns)
    .where('auditorKin.officialId', '=', officialId)
    .where('auditorKin.withdrawnReason', 'is', null)
    .orderBy('auditorKin.id')
    .execute()
  return rows.map(withAgencyName).sort((a, b) => Number(a.endedOn !== null) - Number(b.endedOn !== null))
}

export type AuditorRelativeRow = Awaited<ReturnType<typeof listAuditorRelatives>>[number]

const withUnit = (db: Reader) =>
  db
    .selectFrom('auditorKin')
    .innerJoin('official', 'official.id', 'auditorKin.officialId')
    .select(['auditorKin.id', 'auditorKin.officialId', 'official.unitId'])

/** The ids of the relatives the reader may see, as a subquery. */
export const selectVisibleRelativeIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom(withUnit(db).as('kin'))
    .select('kin.id')
    .where(visible(ability, 'read', 'AuditorKin', 'kin'))

/** Maps the id of each relative's record to the name of the auditor concerned. */
export async function loadAuditorNamesByRelativeId(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('auditorKin')
    .innerJoin('official', 'official.id', 'auditorKin.officialId')
    .select(['auditorKin.id', 'official.title', 'official.firstName', 'official.surname'])
    .where('auditorKin.id', 'in', ids)
    .execute()
  return new Map(rows.map((row) => [row.id, fullName(row)]))
}

/** Lists the relatives of an audit unit's auditors, limited to relatives who still work at an agency on `day`. */
export async function listAuditUnitRelatives(
  db: Reader,
  unitId: string,
  day: Day,
): Promise<{officialId: string; name: string}[]> {
  return db
    .selectFrom('auditorKin')
    .innerJoin('official', 'official.id', 'auditorKin.officialId')
    .select(['auditorKin.officialId', 'auditorKin.name'])
    .where('official.unitId', '=', unitId)
    .where((where) => where.or([where('auditorKin.endedOn', 'is', null), where('auditorKin.endedOn', '>=', day)]))
    .where('auditorKin.withdrawnReason', 'is', null)
    .orderBy('auditorKin.id')
    .execute()
}
