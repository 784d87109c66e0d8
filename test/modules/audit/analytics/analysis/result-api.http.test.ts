import test from 'ava'
import {runJobs} from '#services/jobs'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

test('a program reads the coverage of a ledger test once it has ended, if its account may read the ledger', async (t) => {
  const rows = [{day: '2026-10-03'}, {day: '2026-10-05'}, {day: null}].map((row) => ({...row, amount: 100}))
  const {deps, auditor, staff, address} = await setUpEngagementWithLedger(t, 'payments', rows)
  const path = (await auditor.client.post(`${address}/tests/weekends`, {})).location ?? ''
  const program = await createApiClient(auditor.client)
  t.like((await program.get(path)).json(), {kind: 'weekends', hitCount: null, coverage: null})
  await runJobs(deps)
  t.like((await program.get(path)).json(), {
    hitCount: 1,
    coverage: {rows: 3, tested: 2, untested: [{reason: 'day', rows: 1}]},
  })
  t.is((await (await createApiClient((await staff('hr-head', 'ฝ่ายบุคคล')).client)).get(path)).status, 404)
})
