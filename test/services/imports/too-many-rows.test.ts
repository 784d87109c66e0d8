// A file may have `rowsBeside` rows in addition to its table, but the error must name the limit that the upload form
// shows.
import test from 'ava'
import {translator} from '#core'
import {clockOn, type Refusal} from '#lib'
import {inWorker, rowsBeside} from '#lib/sheets'
import {mostLedgerRows} from '#modules/audit/analytics/ledger/ledger.ts'
import {ledgerForm} from '#modules/audit/analytics/ledger/ledger-form.ts'
import {tableIn} from '#services/imports'

const today = '2027-01-15'
const csvOver = (mostRows: number) => new TextEncoder().encode('1,500\n'.repeat(mostRows + rowsBeside + 1))

function messageOf({reason}: Refusal): string {
  return translator('en')(reason.key, reason.values)
}

test('a file with far too many rows is rejected with a message that names the table’s row limit', async (t) => {
  const form = {...ledgerForm('payments'), mostRows: 100}
  const refusal = await t.throwsAsync<Refusal>(tableIn({clock: clockOn(today)}, csvOver(100), form, {}))
  t.regex(messageOf(refusal), /more than 100 rows/)
})

test('a ledger with far too many rows is rejected with a message that names the ledger row limit', async (t) => {
  const worker = new URL(import.meta.resolve('#modules/audit/analytics/ledger/read-rows.worker.ts'))
  const task = {bytes: csvOver(mostLedgerRows), kind: 'payments', answers: {}, today}
  const refusal = await t.throwsAsync<Refusal>(inWorker(worker, task))
  t.regex(messageOf(refusal), /more than 500,000 rows/)
})
