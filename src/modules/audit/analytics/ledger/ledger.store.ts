import {sql} from 'kysely'
import {entity, insertMany, type Reader, type Writer} from '#core'
import type {LedgerRowTable, NewLedgerRow} from './tables.ts'

/**
 * The ledger entity. Anyone who may read a ledger may read its history and download its file. Each download is
 * recorded.
 */
export const ledgers = entity('ledger', {
  subject: 'Ledger',
  event: 'audit.ledger',
  name: 'title',
  page: {
    label: 'ledger.one',
    messages: 'ledger',
    table: 'ledger',
    href: (id) => `/audit/ledgers/${id}`,
    confidential: true,
  },
  as: {total: 'totalAmount', controlTotal: 'controlAmount'},
  // These columns are not logged: they hold the parent engagement and import details, or repeat the event's own type,
  // actor, date and reason.
  unlogged: [
    'engagementId',
    'state',
    'jobId',
    'fields',
    'sheets',
    'confirmedOn',
    'confirmedByName',
    'withdrawnOn',
    'withdrawalReason',
  ],
})

/** Loads ledger rows by line number, in file order. Pass at most a few hundred lines per call. */
export const selectLedgerRows = async (
  db: Reader,
  ledgerId: string,
  lines: readonly number[],
): Promise<LedgerRowTable[]> =>
  lines.length === 0
    ? []
    : db
        .selectFrom('ledgerRow')
        .selectAll()
        .where('ledgerId', '=', ledgerId)
        .where('line', 'in', lines)
        .orderBy('line')
        .execute()

export function listLedgerRowsAfter(
  db: Reader,
  ledgerId: string,
  query: {after: number; unread: boolean},
  limit: number,
) {
  const rows = db.selectFrom('ledgerRow').selectAll().where('ledgerId', '=', ledgerId).where('line', '>', query.after)
  return (query.unread ? rows.where('unread', 'is not', null) : rows).orderBy('line').limit(sql.lit(limit)).execute()
}

export const insertLedgerRows = (db: Writer, rows: readonly NewLedgerRow[]) => insertMany(db, 'ledgerRow', rows)

/**
 * Lists the working papers that contain one of the ledger's results, and the findings drafted from its results that are
 * not withdrawn.
 */
export async function listLedgerDependants(db: Reader, {id, engagementId}: {id: string; engagementId: string}) {
  const results = db.selectFrom('ledgerResult').select('id').where('ledgerId', '=', id)
  const ids = await results.execute()
  const papers = await db
    .selectFrom('workingPaper')
    .select(['id', 'engagementId', 'reference', 'title', 'ledgerResults'])
    .where('engagementId', '=', engagementId)
    .orderBy('referenceKey')
    .execute()
  const findings = await db
    .selectFrom('ledgerFinding')
    .innerJoin('finding', 'finding.id', 'ledgerFinding.findingId')
    .select(['finding.id', 'finding.number'])
    .where('resultId', 'in', results)
    .where('finding.state', '<>', 'withdrawn')
    .orderBy('finding.number')
    .execute()
  return {papers: papers.filter(({ledgerResults}) => ids.some((each) => ledgerResults?.includes(each.id))), findings}
}

const deleteBatchSize = 5000

/**
 * Deletes one batch of a ledger's rows.
 * @returns whether any rows were deleted
 */
export async function deleteLedgerRowBatch(db: Writer, ledgerId: string): Promise<boolean> {
  const [first] = await listLedgerRowsAfter(db, ledgerId, {after: 0, unread: false}, 1)
  if (!first) return false
  await db
    .deleteFrom('ledgerRow')
    .where('ledgerId', '=', ledgerId)
    .where('line', '<', first.line + deleteBatchSize)
    .execute()
  return true
}
