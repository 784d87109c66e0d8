import type {Reader} from '#core'
import {unitDirectory} from '#modules/personnel'
import {type Day, fiscalYearOf} from '#thai'
import type {AuditUnit} from '../auditor/auditor.store.ts'
import {countWholeYears, coverageYears, listDistinctAudits, type OfficeAudit} from './coverage.ts'

export const officeKinds = ['provincial-office', 'agency', 'district-office']

/** Lists the agencies of the unit's engagements, except of consulting and of audits that did not take place there. */
const listEngagementVisits = (db: Reader, unitId: string) =>
  db
    .selectFrom('engagement')
    .innerJoin('engagementAgency as part', 'part.engagementId', 'engagement.id')
    .select(['engagement.id', 'planItemId', 'startedOn', 'fieldworkEndedOn', 'part.agencyId', 'part.toDay'])
    .where('unitId', '=', unitId)
    .where('state', '<>', 'cancelled')
    .where('kind', '<>', 'consulting')
    .where('part.isAudited', '=', 1)
    .where('part.withdrawnOn', 'is', null)
    .orderBy('engagement.id')
    .execute()

const listEnteredAuditDates = (db: Reader, unitId: string) =>
  db
    .selectFrom('auditable')
    .select(['agencyId', 'lastAuditedOn as day'])
    .distinct()
    .where('unitId', '=', unitId)
    .where('lastAuditedOn', 'is not', null)
    .execute()

const listImportedFindingDates = (db: Reader, unitId: string) =>
  db
    .selectFrom('finding')
    .select(['agencyId', 'issuedOn as day'])
    .distinct()
    .where('unitId', '=', unitId)
    .where('source', '=', 'own')
    .where('engagementId', 'is', null)
    .where('state', 'not in', ['draft', 'withdrawn'])
    .execute()

const listUniverseAgencies = (db: Reader, unitId: string, year: number) =>
  db
    .selectFrom('auditable')
    .select('agencyId')
    .distinct()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .execute()

/** Lists the open offices of the province with their audits. The audit of a work group counts for its office. */
export async function listOfficeCoverage(db: Reader, {id: unitId, provinceId}: AuditUnit, today: Day) {
  const directory = await unitDirectory(db)
  const officeOf = ({agencyId}: {agencyId: string}) => directory.get(agencyId)?.officeId ?? agencyId
  const toAudits = (rows: {agencyId: string; day: Day | null}[], source: OfficeAudit['source']) =>
    rows.flatMap(({day, ...row}) =>
      day && day <= today ? {officeId: officeOf(row), day, source, engagementId: null} : [],
    )
  const visitsOf = Map.groupBy(await listEngagementVisits(db, unitId), officeOf)
  const earlierOf = Map.groupBy(
    [
      ...toAudits(await listEnteredAuditDates(db, unitId), 'universe'),
      ...toAudits(await listImportedFindingDates(db, unitId), 'findings'),
    ],
    ({officeId}) => officeId,
  )
  const inUniverse = new Set((await listUniverseAgencies(db, unitId, fiscalYearOf(today))).map(officeOf))
  const offices = [...directory.values()].filter(
    (unit) =>
      unit.provinceId === provinceId &&
      officeKinds.includes(unit.kind) &&
      (unit.closedOn === null || unit.closedOn > today),
  )
  return offices.map(({id, kind}) => {
    const visits = visitsOf.get(id) ?? []
    const ended = visits.flatMap(({id: engagementId, planItemId, fieldworkEndedOn, toDay}): OfficeAudit[] =>
      fieldworkEndedOn
        ? [{officeId: id, day: toDay ?? fieldworkEndedOn, source: planItemId ? 'planned' : 'ordered', engagementId}]
        : [],
    )
    // One engagement can visit several work groups of an office. Its last visit counts.
    ended.sort((one, other) => one.day.localeCompare(other.day))
    const once = new Map(ended.map((audit) => [audit.engagementId, audit])).values()
    const audits = listDistinctAudits([...once, ...(earlierOf.get(id) ?? [])])
    const [last = null] = audits
    return {
      id,
      kind,
      last,
      yearsSince: last && Math.max(0, countWholeYears(last.day, today)),
      recentAudits: audits.filter(({day}) => countWholeYears(day, today) < coverageYears).length,
      isUnderWay: visits.some(({startedOn, fieldworkEndedOn}) => startedOn && !fieldworkEndedOn),
      isInUniverse: inUniverse.has(id),
    }
  })
}

export type OfficeCoverage = Awaited<ReturnType<typeof listOfficeCoverage>>[number]
