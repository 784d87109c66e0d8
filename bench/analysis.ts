// All tests of a ledger and one sample, as an auditor has them run.
import {askAllTests, sampleLedger} from '../src/audit/analysis/analysis.actions.ts'
import type {LedgerTable} from '../src/audit/ledger/tables.ts'
import {runJobs} from '../src/platform/jobs/index.ts'
import type {Parts} from '../src/platform/slice.ts'
import {type Caller, inWork} from '../src/platform/work.ts'

/** `caller` is of the team of the ledger's engagement. Runs the job in this process. @returns how many tests ran */
export async function testAndSample(parts: Parts, caller: Caller, ledger: LedgerTable): Promise<number> {
  const ids = await inWork(parts, caller, (work) => askAllTests(work, ledger))
  await runJobs(parts)
  const left = await parts.db
    .selectFrom('ledgerResult')
    .select('kind')
    .where('id', 'in', ids)
    .where('hitCount', 'is', null)
    .execute()
  if (left.length > 0) throw new Error(`tests did not end: ${left.map(({kind}) => kind).join(', ')}`)
  const size = Math.min(200, ledger.rowCount ?? 0)
  await sampleLedger(parts, caller, ledger, {kind: 'monetary', parameters: {size, seed: '2569'}})
  return ids.length
}
