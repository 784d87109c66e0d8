import {read as readBook, utils} from '@e965/xlsx'
import test from 'ava'
import {runJobs} from '#services/jobs'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'

/** Forty contracts as e-GP exports them. Only the first three have a date, and those dates are working days. */
const contracts = Array.from({length: 40}, (_, at) => ({
  number: `${at + 1}/2569`,
  day: at < 3 ? `2026-03-1${at}` : null,
  party: `ผู้ขาย ${at}`,
  amount: 1_234_00 + at,
}))
const threeOfForty = /ทดสอบได้ 3 จาก 40 แถว ไม่ได้ทดสอบ 37 แถว: ช่องวันที่ว่างหรือใช้ไม่ได้ 37 แถว/

type Line = {kind: string; state: {tone: string}; coverage: {tested: number; untested: object[]}}
type Office = Awaited<ReturnType<typeof setUpEngagementWithLedger>>

async function allTests({deps, auditor, address: path, read}: Office): Promise<Record<string, Line>> {
  await auditor.client.post(`${path}/tests`)
  await runJobs(deps)
  const lines = (await read(auditor, `${path}/tests`)).groups.flatMap(({tests}: {tests: Line[]}) => tests)
  return Object.fromEntries(lines.map((line: Line) => [line.kind, line]))
}

test('a ledger test reports how many rows it tested and why it skipped the others, and is green only if it tested all', async (t) => {
  const office = await setUpEngagementWithLedger(t, 'contracts', contracts)
  const lines = await allTests(office)
  for (const kind of ['doubles', 'nearDoubles', 'nearAmounts', 'splitting', 'weekends', 'outsidePeriod', 'outOfOrder'])
    t.like(
      lines[kind],
      {state: {tone: 'neutral'}, coverage: {tested: 3, rows: 40, untested: [{reason: 'day', rows: 37}]}},
      kind,
    )
  for (const kind of ['roundSums', 'gaps', 'unreadCells'])
    t.like(lines[kind], {state: {tone: 'good'}, coverage: {tested: 40, untested: {length: 0}}}, kind)
  t.like(lines.unusual, {state: {tone: 'neutral'}, coverage: {tested: 0, untested: [{reason: 'fewOfParty'}]}})
  t.like(lines.firstDigits, {state: {tone: 'neutral'}, coverage: {tested: 0, untested: [{reason: 'tooFew'}]}})
  const page = await fetchPageText(office.auditor, `${office.address}/tests`)
  t.regex(page, threeOfForty)
  t.notRegex(page, /ครบทั้ง|ทั้งชุดข้อมูล/)
  const history = JSON.stringify((await office.read(office.auditor, office.address)).history)
  t.regex(history, threeOfForty)
  t.regex(history, /จำนวนเงินสูงผิดปกติ ไม่มีแถวที่ทดสอบได้/)
})

test('ledger rows to which a test does not apply, such as negative amounts, are left out of its number of tested rows', async (t) => {
  const row = {number: 'PV-1', day: '2026-03-02', party: 'ก', amount: 100_00}
  const rows = [row, {...row, number: 'PV-2', amount: -5_00}, {...row, number: 'X9', day: '1999-03-02', party: null}]
  const lines = await allTests(await setUpEngagementWithLedger(t, 'payments', rows))
  t.deepEqual(lines.doubles?.coverage.untested, [
    {reason: 'party', rows: 1},
    {reason: 'notPositive', rows: 1},
  ])
  t.deepEqual(lines.gaps?.coverage.untested, [{reason: 'aloneInSeries', rows: 1}])
  t.like(lines.holidays?.coverage.untested, [{reason: 'noHolidays'}])
})

test('a voucher line with an unreadable amount is not tested for balance', async (t) => {
  const line = {number: 'JV1', day: '2026-03-02', debit: null, credit: null}
  const rows = [
    {...line, debit: 5_00},
    {...line, credit: 5_00},
    {...line, unread: '{"debit":"#REF!"}'},
  ]
  const {unbalanced} = await allTests(await setUpEngagementWithLedger(t, 'vouchers', rows))
  t.like(unbalanced, {hits: 0, state: {tone: 'neutral'}, coverage: {tested: 2, untested: [{reason: 'unread'}]}})
})

test('the result page, Excel export, working paper and finding all state the same row coverage', async (t) => {
  const rows = contracts.with(0, {...contracts[0]!, day: '2026-03-07'})
  const {deps, auditor, address: path, read, run} = await setUpEngagementWithLedger(t, 'contracts', rows)
  const clean = await run('doubles')
  const hit = await run('weekends')
  for (const result of [clean, hit]) {
    t.regex(await fetchPageText(auditor, result), threeOfForty)
    const answer = await fetch(`${auditor.client.url}${result}/hits.xlsx`, {headers: {cookie: auditor.cookie}})
    const book = readBook(Buffer.from(await answer.arrayBuffer()))
    t.regex(utils.sheet_to_csv(Object.values(book.Sheets)[0] ?? {}), threeOfForty)
  }
  const paper = (await auditor.client.post(`${path}/results/paper`, {paperId: 'new', results: clean.slice(-26)}))
    .location
  t.regex((await read(auditor, paper ?? '')).results[0].counts, threeOfForty)
  t.regex(await fetchPageText(auditor, `${paper}/print`), threeOfForty)
  const written = await deps.db.selectFrom('workingPaper').selectAll().executeTakeFirstOrThrow()
  t.regex(written.result ?? '', threeOfForty)
  t.notRegex(`${written.title} ${written.purpose}`, /ทั้งชุดข้อมูล/)
  await auditor.client.post(`${hit}/findings`, {hit: '1'})
  const finding = await deps.db.selectFrom('finding').selectAll().executeTakeFirstOrThrow()
  t.regex(finding.conditionFound ?? '', threeOfForty)
})

test('a monetary unit sample reports the rows that could not be selected', async (t) => {
  const rows = [100_00, 200_00, 0, null].map((amount) => ({day: '2026-03-02', amount}))
  const {auditor, address: path, read} = await setUpEngagementWithLedger(t, 'payments', rows)
  const draw = async (kind: string) =>
    read(
      auditor,
      (await auditor.client.post(`${path}/samples`, {kind, size: kind === 'strata' ? '3' : '2', bounds: '150'}))
        .location ?? '',
    )
  const monetary = await draw('monetary')
  t.like(monetary.coverage, {tested: 2, rows: 4, untested: [{reason: 'amount'}, {reason: 'zero'}]})
  t.notRegex(monetary.lead, /4 แถว/)
  t.is((await draw('random')).coverage.text, 'แถวที่มีโอกาสถูกสุ่ม 4 จาก 4 แถว')
  t.regex((await draw('strata')).remarks.join(), /มี 1 แถวที่ไม่ทราบจำนวนเงิน/)
  t.regex(await fetchPageText(auditor, `${path}/samples`), /แถวที่มีโอกาสถูกสุ่ม 2 จาก 4 แถว/)
})

test('a ledger test’s result gets no green badge if the number of rows that it examined is unknown', async (t) => {
  const {deps, auditor, read, run} = await setUpEngagementWithLedger(t, 'contracts', contracts)
  const result = await run('unreadCells')
  await deps.db.updateTable('ledgerResult').set({coverage: null}).execute()
  t.like(await read(auditor, result), {badge: {tone: 'neutral'}, coverage: {tested: null, rows: 40}})
})
