// Reads what a unit knows of the things it has audited. Whoever may read its universe may read all of this.
import {awaitAll, cached, inBatches, type Reader, withEvents} from '#core'
import {openStates} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {AuditableTable} from '../../tables.ts'
import {lineageOf} from './auditable.ts'
import {type Known, type Sources, type TrackOf, trackRecords} from './track-record.ts'

/** That an engagement audited a thing, where no item of a plan says so. */
export const ties = withEvents('auditTie', {subject: 'Auditable', of: 'auditableId', event: 'audit.auditable', own: []})

/** Advice is no audit, and what was cancelled is none either. */
const auditsOfUnit = (db: Reader, unitId: string) =>
  db
    .selectFrom('engagement')
    .select(['engagement.id', 'engagement.title', 'engagement.fiscalYear', 'engagement.fieldworkEndedOn as auditedOn'])
    .where('engagement.unitId', '=', unitId)
    .where('engagement.state', '<>', 'cancelled')
    .where('engagement.kind', '<>', 'consulting')

/** One row for each edition that was in force and named a thing, the latest last. */
const planned = (db: Reader, unitId: string) =>
  auditsOfUnit(db, unitId)
    .innerJoin('planItem', 'planItem.lineageId', 'engagement.planItemId')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select(({fn}) => fn.coalesce('auditable.originId', 'auditable.id').as('line'))
    .where('planEdition.state', 'in', ['approved', 'superseded'])
    .orderBy('planEdition.number')
    .execute()

const tied = (db: Reader, unitId: string) =>
  auditsOfUnit(db, unitId)
    .innerJoin('auditTie', 'auditTie.engagementId', 'engagement.id')
    .innerJoin('auditable', 'auditable.id', 'auditTie.auditableId')
    .select(({fn}) => fn.coalesce('auditable.originId', 'auditable.id').as('line'))
    .execute()

const openFindings = (db: Reader, unitId: string) =>
  db.selectFrom('finding').where('finding.unitId', '=', unitId).where('finding.state', 'in', openStates)

const openByEngagement = (db: Reader, unitId: string) =>
  openFindings(db, unitId)
    .select(({fn}) => ['engagementId', fn.countAll<number>().as('count')])
    .groupBy('engagementId')
    .execute()

async function foundByOthers(db: Reader, unitId: string): Promise<Sources['others']> {
  const rows = await openFindings(db, unitId)
    .leftJoin('auditable', 'auditable.id', 'finding.auditableId')
    .select(['finding.id', 'title', 'source', 'finding.agencyId', 'damage', 'wronglyPaid', 'toReturn'])
    .select(({fn}) => fn.coalesce('auditable.originId', 'auditable.id').as('line'))
    .where('engagementId', 'is', null)
    .where('source', '<>', 'own')
    .orderBy('finding.id')
    .execute()
  // the three amounts of a finding are mostly the same money
  return rows.map(({damage, wronglyPaid, toReturn, ...found}) => ({
    ...found,
    money: Math.max(damage ?? 0, wronglyPaid ?? 0, toReturn ?? 0),
  }))
}

async function kinOf(db: Reader, lineages: string[]): Promise<Known[]> {
  const kin: Known[] = []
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

export const readTrackRecords = cached(async (db: Reader, unitId: string): Promise<TrackOf> => {
  const {others, ...read} = await awaitAll({
    planned: planned(db, unitId),
    tied: tied(db, unitId),
    open: openByEngagement(db, unitId),
    others: foundByOthers(db, unitId),
  })
  const open = new Map(read.open.map(({engagementId, count}) => [engagementId, Number(count)]))
  const audits = [...new Map(read.planned.map((audit) => [audit.id, audit])).values(), ...read.tied].map((audit) => ({
    ...audit,
    open: open.get(audit.id) ?? 0,
  }))
  const lineages = new Set([...audits, ...others].flatMap(({line}) => line ?? []))
  return trackRecords({audits, others, kin: await kinOf(db, [...lineages])})
})

/** The ties of a thing, in whichever of its years they were made. */
export const tiesOf = (db: Reader, thing: AuditableTable) =>
  db
    .selectFrom('auditTie')
    .innerJoin('auditable', 'auditable.id', 'auditTie.auditableId')
    .selectAll('auditTie')
    .where((where) =>
      where.or([where('auditable.id', '=', lineageOf(thing)), where('originId', '=', lineageOf(thing))]),
    )
    .execute()

/** The audits at a thing's agency, and those tied to it from another; the latest first. */
export const auditsAt = (db: Reader, {unitId, agencyId}: AuditableTable, also: readonly string[]) =>
  auditsOfUnit(db, unitId)
    .where((where) => where.or([where('agencyId', '=', agencyId), ...also.map((id) => where('id', '=', id))]))
    .orderBy('id', 'desc')
    .execute()

/** Whether an engagement is tied to this very row, or another body's finding names it. */
export async function isOnRecord(db: Reader, id: string): Promise<boolean> {
  const tie = await db.selectFrom('auditTie').select('id').where('auditableId', '=', id).executeTakeFirst()
  return Boolean(tie ?? (await db.selectFrom('finding').select('id').where('auditableId', '=', id).executeTakeFirst()))
}
