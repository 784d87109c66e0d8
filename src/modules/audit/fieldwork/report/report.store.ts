import {type Reader, withEvents} from '#core'
import {readJson} from '#lib'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'
import {sampleKinds} from '../../analytics/analysis/analysis.ts'
import type {EngagementReportTable, ProposedAgencyOrderTable} from '../../tables.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {numberOrders} from './report.ts'

export const engagementReports = withEvents('engagementReport', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  as: {summary: 'length'},
  long: ['summary'],
  // Left out of the audit trail: the event's type shows the status, and the approval request holds the document and the
  // governor's decision.
  unlogged: ['state', 'disclosure', 'document', 'governorWords', 'decisionId'],
})

export const ordersOnAuditReports = withEvents('reportOrder', {
  subject: 'Engagement',
  of: 'reportId',
  event: 'audit.engagement',
  own: [],
  known: ['what'],
  // The event records the findings' numbers instead of their ids.
  unlogged: ['position', 'findingIds'],
})

/** Lists all versions of an engagement's report, latest first. */
export const listEngagementReports = (db: Reader, engagementId: string): Promise<EngagementReportTable[]> =>
  db
    .selectFrom('engagementReport')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .orderBy('edition', 'desc')
    .execute()

export const listWorkingPaperSamples = (db: Reader, engagementId: string) =>
  db
    .selectFrom('workingPaper')
    .select(['reference', 'title', 'sample', 'ledgerResults', 'tickSheets'])
    .where('engagementId', '=', engagementId)
    .orderBy('referenceKey')
    .execute()

export const listLedgerSamples = (db: Reader, engagementId: string) =>
  db
    .selectFrom('ledgerResult')
    .innerJoin('ledger', 'ledger.id', 'ledgerResult.ledgerId')
    .select(['ledgerResult.id', 'ledgerResult.kind', 'ledgerResult.rowCount as size', 'ledgerResult.summary'])
    .select(['ledger.title', 'ledger.rowCount as count'])
    .where('ledger.engagementId', '=', engagementId)
    .where('ledger.withdrawnOn', 'is', null)
    .where('ledgerResult.kind', 'in', sampleKinds)
    .orderBy('ledgerResult.id')
    .execute()

export type ReportOrderRow = ProposedAgencyOrderTable & {
  agencyName: string
  findings: string[]
  findingNumbers: string | null
  withdrawnFindings: {id: string; number: number}[]
  /** Set if the order concerns only one agency's part of a common finding. */
  commonId: string | null
  number: number
}

/**
 * Lists the instructions to agencies that an audit report asks the governor to issue, in the sequence in which the
 * report lists them.
 */
export async function listReportOrders(db: Reader, reportId: string): Promise<ReportOrderRow[]> {
  const rows = await db
    .selectFrom('reportOrder')
    .innerJoin('unit as agency', 'agency.id', 'reportOrder.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('reportOrder')
    .select(agencyColumns)
    .where('reportOrder.reportId', '=', reportId)
    .orderBy('reportOrder.position')
    .orderBy('reportOrder.id')
    .execute()
  const ids: string[] = rows.flatMap(({findingIds}) => readJson(findingIds ?? '[]'))
  const numbered = db.selectFrom('finding').select(['id', 'number', 'state', 'commonId']).orderBy('number')
  const named = ids.length > 0 ? await numbered.where('id', 'in', ids).execute() : []
  return numberOrders(
    rows.map((row) => {
      const {agencyClosedOn: _, ...rest} = withAgencyName(row)
      const all = named.filter(({id}) => row.findingIds?.includes(id))
      const own = all.filter(({state}) => state !== 'withdrawn')
      return {
        ...rest,
        findings: own.map(({id}) => id),
        findingNumbers: own.map(({number}) => number).join(', ') || null,
        withdrawnFindings: all.filter(({state}) => state === 'withdrawn').map(({id, number}) => ({id, number})),
        commonId: all.length === 1 ? (all[0]?.commonId ?? null) : null,
      }
    }),
  )
}

export const auditDocumentDistributions = withEvents('distribution', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  own: ['recordedAt', 'recordedByName'],
  as: {paper: 'issuedPaper', way: 'sendingWay'},
  unlogged: ['letterId'],
})

/** Lists an engagement's distribution entries in the order they were recorded. */
export const listDistributions = (db: Reader, engagementId: string): Promise<DistributionTable[]> =>
  db.selectFrom('distribution').selectAll().where('engagementId', '=', engagementId).orderBy('id').execute()

/**
 * Lists the records of who was sent the audit report or a follow-up report. Unlike other distribution entries, these
 * depend on the governor's decision on the report.
 */
export const listReportDistributions = async (db: Reader, engagementId: string): Promise<DistributionTable[]> =>
  (await listDistributions(db, engagementId)).filter(({paper}) => paper === 'report' || paper === 'follow-up-report')

/** Finds the engagement of the agency, finding or order under whose ID a letter is archived. */
export async function findLetterEngagementId(db: Reader, id: string): Promise<string | null | undefined> {
  const ofOrder = db
    .selectFrom('reportOrder')
    .innerJoin('engagementReport', 'engagementReport.id', 'reportOrder.reportId')
    .select('engagementReport.engagementId')
    .where('reportOrder.id', '=', id)
  const ofFinding = db.selectFrom('finding').select('engagementId').where('id', '=', id)
  const ofAgency = db.selectFrom('engagementAgency').select('engagementId').where('id', '=', id)
  return (await ofFinding.unionAll(ofOrder).unionAll(ofAgency).executeTakeFirst())?.engagementId
}
