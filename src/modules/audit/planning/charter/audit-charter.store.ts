import {
  type Ability,
  buildNameLookup,
  entity,
  type Reader,
  type RecordBatchSelector,
  rowById,
  type Writer,
  withEvents,
} from '#core'
import {unloggedApprovalColumns} from '../../approval.ts'
import type {AuditCharterReviewTable, AuditCharterTable} from '../../tables.ts'
import {charterPath} from './audit-charter.ts'

const eventOptions = {subject: 'AuditCharter', event: 'audit.charter'} as const

export const charters = entity('auditCharter', {
  ...eventOptions,
  // Viewing the change history requires the `inspect` permission, so that users who may read only the published charter
  // do not see its drafts.
  historyReadBy: 'inspect',
  name: buildNameLookup('auditCharter', ({edition}) => `กฎบัตรการตรวจสอบภายใน ฉบับที่ ${edition}`),
  page: {label: 'audit.record.charter', table: 'audit_charter', href: charterPath},
  as: {text: 'length'},
  long: ['text'],
  unlogged: unloggedApprovalColumns,
})

export const charterReviews = withEvents('auditCharterReview', {
  ...eventOptions,
  of: 'charterId',
  own: ['recordedAt', 'recordedByName'],
  as: {result: 'reviewResult'},
  // The review's `note` is left out of the changes logged in the audit trail, because the same text is logged as the
  // event's reason.
  unlogged: ['note'],
})

/** Lists the charter editions that the user may read, latest first. */
export const visibleCharters = (db: Reader, ability: Ability): Promise<AuditCharterTable[]> =>
  charters.all(db, ability).orderBy('edition', 'desc').orderBy('id', 'desc').execute()

export const charterById = (db: Reader, id: string) => rowById(db, 'auditCharter', id)

/** Lists all charter editions of these audit units, latest first. */
export const listUnitCharters = (db: Reader, unitIds: string[]): Promise<AuditCharterTable[]> =>
  db.selectFrom('auditCharter').selectAll().where('unitId', 'in', unitIds).orderBy('edition', 'desc').execute()

export const listCharterReviews = (db: Reader, charterId: string): Promise<AuditCharterReviewTable[]> =>
  db
    .selectFrom('auditCharterReview')
    .selectAll()
    .where('charterId', '=', charterId)
    .orderBy('reviewedOn', 'desc')
    .orderBy('id', 'desc')
    .execute()

/**
 * Lists a unit's charter editions joined with their reviews, one row per review. `requestId` is the edition's pending
 * approval request, if any.
 */
export const listChartersWithReviews = (db: Reader, unitId: string) =>
  db
    .selectFrom('auditCharter')
    .leftJoin('auditCharterReview as review', 'review.charterId', 'auditCharter.id')
    .select(['auditCharter.id', 'auditCharter.state', 'auditCharter.approvedOn'])
    .select(['review.id as reviewId', 'review.reviewedOn', 'review.fiscalYear'])
    .select(({selectFrom}) =>
      selectFrom('decision')
        .select('decision.id')
        .where('subject', '=', 'AuditCharter')
        .whereRef('subjectId', '=', 'auditCharter.id')
        .where('decision.state', '=', 'open')
        .limit(1)
        .as('requestId'),
    )
    .where('auditCharter.unitId', '=', unitId)
    .execute()

export type CharterWithReview = Awaited<ReturnType<typeof listChartersWithReviews>>[number]

type CharterAct = {id: string; reviewId: string | null; day: string | null; forYear: number | null}

/**
 * Lists the events that satisfy the duty to review the audit charter every year: the approval of each edition, and each
 * recorded review.
 */
export const listCharterApprovalsAndReviews = (rows: readonly CharterWithReview[]): CharterAct[] => [
  ...new Map(rows.map(({id, approvedOn}) => [id, {id, reviewId: null, day: approvedOn, forYear: null}])).values(),
  ...rows.map(({id, reviewId, reviewedOn, fiscalYear}) => ({id, reviewId, day: reviewedOn, forYear: fiscalYear})),
]

/** Marks the edition that was in force until now as superseded. */
export const supersedeCharters = (db: Writer, {id, unitId}: AuditCharterTable) =>
  db
    .updateTable('auditCharter')
    .set({state: 'superseded'})
    .where('unitId', '=', unitId)
    .where('state', '=', 'approved')
    .where('id', '<>', id)
    .execute()

/**
 * Loads a batch of charters for a compliance check: each audit unit's charter in force, or else its latest edition. The
 * batch is selected by ID or as the next page after an ID.
 */
export async function loadCharterBatch(
  db: Reader,
  which: RecordBatchSelector,
): Promise<(AuditCharterTable & {unitName: string})[]> {
  const rows = await db
    .selectFrom('auditCharter')
    .innerJoin('unit', 'unit.id', 'auditCharter.unitId')
    .selectAll('auditCharter')
    .select('unit.name as unitName')
    .orderBy('auditCharter.id')
    .execute()
  const toEvaluate = new Map<string, (typeof rows)[number]>()
  for (const row of rows)
    if (row.state === 'approved' || toEvaluate.get(row.unitId)?.state !== 'approved') toEvaluate.set(row.unitId, row)
  const found = [...toEvaluate.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
  if ('ids' in which) return found.filter(({id}) => which.ids.includes(id))
  return found.filter(({id}) => which.after === null || id > which.after).slice(0, which.limit)
}
