// Tests the error for an uploaded file with too many rows. The parser reads up to `extraRowAllowance` rows beyond the
// limit shown on the upload form. The error must quote the form's limit, without that allowance.
import test from 'ava'
import {translator} from '#core'
import {fixedDateClock, type Refusal} from '#lib'
import {extraRowAllowance, runInWorker} from '#lib/sheets'
import {maxLedgerRows} from '#modules/audit/analytics/ledger/ledger.ts'
import {buildLedgerImportDefinition} from '#modules/audit/analytics/ledger/ledger-form.ts'
import {parseTableFile} from '#services/imports'

const today = '2027-01-15'
const csvOver = (maxRows: number) => new TextEncoder().encode('1,500\n'.repeat(maxRows + extraRowAllowance + 1))

function messageOf({reason}: Refusal): string {
  return translator('en')(reason.key, reason.values)
}

test('a file with far too many rows is rejected with a message that names the table’s row limit', async (t) => {
  const form = {...buildLedgerImportDefinition('payments'), maxRows: 100}
  const refusal = await t.throwsAsync<Refusal>(parseTableFile({clock: fixedDateClock(today)}, csvOver(100), form, {}))
  t.regex(messageOf(refusal), /more than 100 rows/)
})

test('a ledger with far too many rows is rejected with a message that names the ledger row limit', async (t) => {
  const worker = new URL(import.meta.resolve('#modules/audit/analytics/ledger/read-rows.worker.ts'))
  const task = {bytes: csvOver(maxLedgerRows), kind: 'payments', answers: {}, today}
  const refusal = await t.throwsAsync<Refusal>(runInWorker(worker, task))
  t.regex(messageOf(refusal), /more than 500,000 rows/)
})
