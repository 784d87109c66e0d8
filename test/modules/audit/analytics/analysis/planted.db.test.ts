import test from 'ava'
import {ledgerResultsByIds, listLedgerResults} from '#modules/audit/analytics/analysis/result.store.ts'
import {parseStoredHits} from '#modules/audit/analytics/analysis/result.ts'
import {runJobs} from '#services/jobs'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {generateLedgerWithAnomalies} from '../../../../support/modules/audit/planted-ledger.ts'

test('among 20,000 payments with 21 kinds of planted error, every ledger test finds exactly the errors planted for it', async (t) => {
  const {rows, planted} = generateLedgerWithAnomalies()
  const {deps, auditor, address: path, ledger, read} = await setUpEngagementWithLedger(t, 'payments', rows)
  t.is((await auditor.client.post(`${path}/tests`)).status, 303)
  await runJobs(deps)
  const ids = (await listLedgerResults(deps.db, ledger.id)).map(({id}) => id)
  const results = await ledgerResultsByIds(deps.db, ids)
  t.deepEqual(results.map(({kind}) => kind).sort(), Object.keys(planted).sort())
  t.is(results.length, 21)
  const ascending = (lines: number[]) => lines.toSorted((a, b) => a - b)
  const inOrder = (hits: number[][]) => hits.map(ascending).sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0))
  for (const result of results) {
    const own = planted[result.kind as keyof typeof planted] ?? []
    t.deepEqual(
      inOrder(parseStoredHits(result).map(({lines}) => lines)),
      inOrder(own.map((lines) => lines.slice(0, 500))),
      result.kind,
    )
    t.is(result.rowCount, own.flat().length, result.kind)
    const page = await auditor.client.get(`${path}/results/${result.id}`)
    t.is(page.status, 200, result.kind)
    t.notRegex(page.text, /\$t\(|\{\{|undefined|NaN/, result.kind)
  }
  const digits = await read(auditor, `${path}/results/${results.find(({kind}) => kind === 'firstDigits')?.id}`)
  t.regex(digits.remarks[0], /^ค่าเบี่ยงเบนสัมบูรณ์เฉลี่ย 0\.005\d จาก 19,994 แถว: สอดคล้องมาก/)
  t.is(digits.chart.bars.length, 9)
})
