import {read as readBook, utils} from '@e965/xlsx'
import type {ExecutionContext} from 'ava'
import {type LedgerKind, ledgerPath} from '#modules/audit/analytics/ledger/ledger.ts'
import {runJobs} from '#services/jobs'
import type {TestPersonWithClient} from './audit-office.ts'
import {insertTestLedger, type TestLedgerRow} from './ledgers.ts'
import {setUpWorkingPaperOffice} from './working-papers.ts'

/** An engagement in fieldwork with a confirmed ledger of these rows. */
export async function setUpEngagementWithLedger(t: ExecutionContext, kind: LedgerKind, rows: readonly TestLedgerRow[]) {
  const office = await setUpWorkingPaperOffice(t)
  const {deps, auditor, engagementId, unit} = office
  const ledger = await insertTestLedger(deps, {id: engagementId, unitId: unit}, kind, rows)
  const path = ledgerPath(ledger)
  /**
   * Runs a ledger test until its job has finished.
   * @returns The path of the result.
   */
  const run = async (test: string, terms: Record<string, string> = {}): Promise<string> => {
    const sent = await auditor.client.post(`${path}/tests/${test}`, terms)
    t.is(sent.status, 303, sent.text)
    await runJobs(deps)
    return sent.location ?? ''
  }
  return {...office, ledger, address: path, run}
}

export async function downloadSheetRows({client, cookie}: TestPersonWithClient, address: string) {
  const answer = await fetch(`${client.url}${address}`, {headers: {cookie}})
  const book = readBook(Buffer.from(await answer.arrayBuffer()))
  return utils.sheet_to_json<(string | number)[]>(book.Sheets[book.SheetNames[0] ?? ''] ?? {}, {header: 1}).slice(1)
}
