import test from 'ava'
import {runJobs} from '#services/jobs'
import {downloadSheetRows, setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'

test('when a test flags 11,000 rows, the page lists the 5,000 largest and a background job exports them all', async (t) => {
  const rows = Array.from({length: 11_000}, (_, at) => ({day: '2026-03-07', amount: ((at * 7919) % 11_000) + 1}))
  const {deps, auditor, read, run} = await setUpEngagementWithLedger(t, 'fuel', rows)
  const result = await run('weekends')
  const page = await read(auditor, `${result}?after=4950`)
  t.like(page, {counts: 'พบ 11,000 แถว รวม 605,055 บาท', pager: {next: null}, workbook: {byJob: true}})
  t.deepEqual([page.hits.at(-1).place, page.hits.at(-1).first.at(-1).text], [5000, '60.01'])
  const job = (await auditor.client.post(`${result}/hits.xlsx`)).location ?? ''
  await runJobs(deps)
  const all = await downloadSheetRows(auditor, (await read(auditor, job)).location)
  t.is(new Set(all.map(([number]) => number)).size, 11_000)
  t.is(all.find(([number]) => number === 5000)?.[3], 60.01)
})
