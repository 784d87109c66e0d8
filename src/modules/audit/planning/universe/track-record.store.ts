// Loads the audit history of a unit's auditable areas. Anyone who may read the audit universe may read this data.

import {awaitAll, cached, inBatches, type Reader, withEvents} from '#core'
import {pluckIds} from '#lib'
import {agenciesById} from '../../agencies.ts'
import {openFindingStates} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {AuditableTable} from '../../tables.ts'
import {isSameSubject} from '../plan/round-coverage.ts'
import {auditableLineageId} from './auditable.ts'
import {
  type AuditableIdentity,
  type AuditHistoryLookup,
  type AuditHistorySources,
  buildAuditHistoryLookup,
} from './track-record.ts'

/** Manual links between an auditable area and an engagement that audited it, where no plan item provides the link. */
export const auditAreaLinks = withEvents('auditTie', {
  subject: 'Auditable',
  of: 'auditableId',
  event: 'audit.auditable',
  own: [],
})

/**
 * Builds a query for the unit's engagements that count as audits, which excludes consulting and cancelled engagements.
 */
const auditsOfUnit = (db: Reader, unitId: string) =>
  db
    .selectFrom('engagement')
    .select(['engagement.id', 'engagement.title', 'engagement.fiscalYear', 'engagement.fieldworkEndedOn as auditedOn'])
    .where('engagement.unitId', '=', unitId)
    .where('engagement.state', '<>', 'cancelled')
    .where('engagement.kind', '<>', 'consulting')

/**
 * Lists the audits whose plan item names an auditable area. An audit has one row for each approved or superseded plan
 * edition that contains it, with the latest edition last.
 */
const listPlannedAudits = (db: Reader, unitId: string) =>
  auditsOfUnit(db, unitId)
    .innerJoin('planItem', 'planItem.lineageId', 'engagement.planItemId')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select(({fn}) => fn.coalesce('auditable.originId', 'auditable.id').as('line'))
    .select(['auditable.agencyId', 'auditable.name'])
    .where('planEdition.state', 'in', ['approved', 'superseded'])
    .orderBy('planEdition.number')
    .execute()

const listLinkedAudits = (db: Reader, unitId: string) =>
  auditsOfUnit(db, unitId)
    .innerJoin('auditTie', 'auditTie.engagementId', 'engagement.id')
    .innerJoin('auditable', 'auditable.id', 'auditTie.auditableId')
    .select(({fn}) => fn.coalesce('auditable.originId', 'auditable.id').as('line'))
    .select('auditable.agencyId')
    .execute()

const openFindings = (db: Reader, unitId: string) =>
  db.selectFrom('finding').where('finding.unitId', '=', unitId).where('finding.state', 'in', openFindingStates)

const openByEngagement = (db: Reader, unitId: string) =>
  openFindings(db, unitId)
    .select(({fn}) => ['engagementId', 'agencyId', fn.countAll<number>().as('count')])
    .groupBy(['engagementId', 'agencyId'])
    .execute()

async function listExternalFindings(db: Reader, unitId: string): Promise<AuditHistorySources['others']> {
  const rows = await openFindings(db, unitId)
    .leftJoin('auditable', 'auditable.id', 'finding.auditableId')
    .select(['finding.id', 'title', 'source', 'finding.agencyId', 'damage', 'wronglyPaid', 'toReturn'])
    .select(({fn}) => fn.coalesce('auditable.originId', 'auditable.id').as('line'))
    .where('engagementId', 'is', null)
    .where('source', '<>', 'own')
    .orderBy('finding.id')
    .execute()
  // Uses the largest of a finding's three amounts, because they usually describe the same money.
  return rows.map(({damage, wronglyPaid, toReturn, ...found}) => ({
    ...found,
    money: Math.max(damage ?? 0, wronglyPaid ?? 0, toReturn ?? 0),
  }))
}

/** Lists the areas that the unit's rounds cover at each agency that was really audited. */
async function listAreasOfRounds(db: Reader, unitId: string, planned: Awaited<ReturnType<typeof listPlannedAudits>>) {
  const all = await auditsOfUnit(db, unitId)
    .innerJoin('engagementAgency as part', 'part.engagementId', 'engagement.id')
    .select(['part.agencyId', 'part.withdrawnOn', 'part.toDay', 'engagement.agencyId as firstId'])
    .where('part.isAudited', '=', 1)
    .where(
      'engagement.id',
      'in',
      db.selectFrom('engagementAgency').select('engagementId').where('isAudited', '=', 1).where('position', '>', 0),
    )
    .execute()
  if (all.length === 0) return {rounds: new Set<string>(), covered: []}
  const areas = await db
    .selectFrom('auditable')
    .select(['agencyId', 'name', ({fn}) => fn.coalesce('originId', 'id').as('line')])
    .distinct()
    .where('unitId', '=', unitId)
    .where('agencyId', 'in', [...new Set(all.map(({agencyId}) => agencyId))])
    .execute()
  const agencies = await agenciesById(db)
  const areasOf = Map.groupBy(areas, ({agencyId}) => agencyId)
  const covered = all.flatMap(({withdrawnOn, toDay, firstId, ...audit}) => {
    const subject = planned.find(({id}) => id === audit.id) ?? {name: audit.title, agencyId: firstId}
    const same = withdrawnOn
      ? []
      : (areasOf.get(audit.agencyId) ?? []).filter((area) => isSameSubject(agencies, subject, area))
    return same.map(({line}) => ({...audit, auditedOn: audit.auditedOn && (toDay ?? audit.auditedOn), line}))
  })
  return {rounds: new Set(pluckIds(all)), covered}
}

async function listAreasInLineages(db: Reader, lineages: string[]): Promise<AuditableIdentity[]> {
  const kin: AuditableIdentity[] = []
  await inBatches(lineages, async (some) => {
    const rows = await db
      .selectFrom('auditable')
      .select(['id', 'originId', 'agencyId', 'kind', 'name'])
      .where((where) => where.or([where('id', 'in', some), where('originId', 'in', some)]))
      .execute()
    for (const row of rows) kin.push(row)
  })
  return kin
}

export const loadAuditHistoryLookup = cached(async (db: Reader, unitId: string): Promise<AuditHistoryLookup> => {
  const {others, ...read} = await awaitAll({
    planned: listPlannedAudits(db, unitId),
    tied: listLinkedAudits(db, unitId),
    open: openByEngagement(db, unitId),
    others: listExternalFindings(db, unitId),
  })
  const planned = [...new Map(read.planned.map((audit) => [audit.id, audit])).values()]
  const {rounds, covered} = await listAreasOfRounds(db, unitId, planned)
  const openOf = Map.groupBy(read.open, ({engagementId}) => engagementId)
  const agencies = await agenciesById(db)
  const audits = [...planned.filter(({id}) => !rounds.has(id)), ...covered, ...read.tied].map(
    ({id, title, fiscalYear, auditedOn, line, agencyId}) => {
      // In a round, an area has only the findings of its own agency.
      const own = (openOf.get(id) ?? []).filter(
        (it) => !rounds.has(id) || [it.agencyId, agencies.get(it.agencyId)?.officeId].includes(agencyId),
      )
      return {id, title, fiscalYear, auditedOn, line, open: own.reduce((sum, {count}) => sum + Number(count), 0)}
    },
  )
  const lineages = new Set([...audits, ...others].flatMap(({line}) => line ?? []))
  return buildAuditHistoryLookup({audits, others, kin: await listAreasInLineages(db, [...lineages])})
})

/**
 * Lists the records by which users manually marked engagements as audits of this auditable area, in any fiscal year.
 */
export const listAuditAreaLinks = (db: Reader, auditable: AuditableTable) =>
  db
    .selectFrom('auditTie')
    .innerJoin('auditable', 'auditable.id', 'auditTie.auditableId')
    .selectAll('auditTie')
    .where((where) =>
      where.or([
        where('auditable.id', '=', auditableLineageId(auditable)),
        where('originId', '=', auditableLineageId(auditable)),
      ]),
    )
    .execute()

/** Lists the audits at an area's agency and the audits whose IDs are in `extraIds`, latest first. */
export const listAuditsAtAreaAgency = (db: Reader, {unitId, agencyId}: AuditableTable, extraIds: readonly string[]) =>
  auditsOfUnit(db, unitId)
    .where((where) =>
      where.or([
        where(
          'id',
          'in',
          db
            .selectFrom('engagementAgency')
            .select('engagementId')
            .where('agencyId', '=', agencyId)
            .where('withdrawnOn', 'is', null),
        ),
        ...extraIds.map((id) => where('id', '=', id)),
      ]),
    )
    .orderBy('id', 'desc')
    .execute()

/**
 * Whether this year's row of an auditable area is referenced by an engagement that was manually attached to it, or by a
 * finding of an external audit body.
 */
export async function isAuditableReferenced(db: Reader, id: string): Promise<boolean> {
  const link = await db.selectFrom('auditTie').select('id').where('auditableId', '=', id).executeTakeFirst()
  return Boolean(link ?? (await db.selectFrom('finding').select('id').where('auditableId', '=', id).executeTakeFirst()))
}
