// Creates ledgers directly in the database, for tests that do not cover the file import.

import {type Deps, insertMany} from '#core'
import {newId} from '#lib'
import {getLedgerReconciliationField, type LedgerKind, ledgerFields} from '#modules/audit/analytics/ledger/ledger.ts'
import type {LedgerRowTable, LedgerTable} from '#modules/audit/analytics/ledger/tables.ts'

export type TestLedgerRow = Partial<Pick<LedgerRowTable, (typeof ledgerFields)[number] | 'unread'>>

/** Inserts a confirmed ledger with these rows, numbered as if they followed one heading row. */
export async function insertTestLedger(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  engagement: {id: string; unitId: string},
  kind: LedgerKind,
  rows: readonly TestLedgerRow[],
): Promise<LedgerTable> {
  const fields = ledgerFields.filter((field) => rows.some((row) => field in row))
  const days = rows.flatMap(({day}) => day ?? []).sort()
  const total = rows.reduce((sum, row) => sum + (row[getLedgerReconciliationField(fields)] ?? 0), 0)
  const ledger: LedgerTable = {
    id: newId(),
    engagementId: engagement.id,
    unitId: engagement.unitId,
    kind,
    title: 'ทะเบียนคุม',
    fileName: 'ทะเบียนคุม.xlsx',
    state: 'confirmed',
    jobId: null,
    fileHash: 'a'.repeat(64),
    rowsHash: 'b'.repeat(64),
    fields: JSON.stringify(fields),
    sheets: '["Sheet1"]',
    rowCount: rows.length,
    unreadCount: rows.filter(({unread}) => unread).length,
    total,
    firstDay: days[0] ?? null,
    lastDay: days.at(-1) ?? null,
    controlTotal: total,
    controlCount: null,
    controlSource: 'งบทดลอง',
    differenceReason: null,
    confirmedOn: clock.today(),
    confirmedByName: 'ผู้ตรวจสอบ',
    withdrawnOn: null,
    withdrawalReason: null,
    recordedAt: clock.now(),
    recordedByName: 'ผู้ตรวจสอบ',
    version: 1,
  }
  const parties = new Map<string, number>()
  const empty = Object.fromEntries([...ledgerFields, 'unread'].map((field) => [field, null]))
  const stored = rows.map((row, at) => {
    if (row.party && !parties.has(row.party)) parties.set(row.party, parties.size + 1)
    return {
      ...empty,
      ...row,
      ledgerId: ledger.id,
      line: at + 1,
      place: at + 2,
      partyNo: parties.get(row.party ?? '') ?? null,
    }
  })
  await db.transaction().execute(async (writer) => {
    await writer.insertInto('ledger').values(ledger).execute()
    await insertMany(writer as never, 'ledgerRow', stored as LedgerRowTable[])
  })
  return ledger
}
