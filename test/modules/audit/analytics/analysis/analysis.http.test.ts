import test from 'ava'
import {runQueuedLedgerTests} from '#modules/audit/analytics/analysis/analysis.actions.ts'
import {listLedgerResults} from '#modules/audit/analytics/analysis/result.store.ts'
import {ledgerPath} from '#modules/audit/analytics/ledger/ledger.ts'
import {runJobs} from '#services/jobs'
import {downloadSheetRows, setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {insertTestLedger} from '../../../../support/modules/audit/ledgers.ts'
import {
  createEngagementInState,
  createExternalPeer,
  forceEngagementState,
} from '../../../../support/modules/audit/working-papers.ts'

const payments = [
  {number: 'PV-1', day: '2026-03-02', party: '=ร้าน <b>หนึ่ง</b>', amount: 1_200_50},
  {number: 'PV-2', day: '2026-03-02', party: '=ร้าน <b>หนึ่ง</b>', amount: 1_200_50},
  {number: 'PV-3', day: '2026-03-03', party: 'ร้านสอง', amount: 99_000_00},
  {number: 'PV-4', day: '2026-03-03', party: 'ร้านสอง', amount: 99_000_00},
  {number: 'PV-7', day: '2026-03-07', party: 'ร้านสาม', amount: 45_00},
]
const idOf = (address: string) => address.slice(-26)
type Line = {kind: string; hits: number | null}
type Cell = {text: string}

test('one click runs all tests that the ledger’s columns allow, shows progress, and is recorded in the history', async (t) => {
  const {deps, auditor, chief, address: path, read} = await setUpEngagementWithLedger(t, 'payments', payments)
  const tests = `${path}/tests`
  const hits = async () =>
    Object.fromEntries(
      (await read(auditor, tests)).groups.flatMap(({tests}: {tests: Line[]}) =>
        tests.map(({kind, hits}) => [kind, hits]),
      ),
    )
  t.deepEqual(
    (await read(auditor, tests)).lacking.map(({kind}: Line) => kind),
    ['sameReference', 'otherParty', 'paidLate'],
  )
  t.is((await auditor.client.get(`${tests}/sameReference`)).status, 404)
  t.is((await auditor.client.post(tests)).location, tests)
  t.regex((await auditor.client.get(tests)).text, /<progress/)
  t.is((await chief.client.post(tests)).status, 409)
  t.like(await hits(), {doubles: null})
  await runJobs(deps)
  t.like(await hits(), {doubles: 2, gaps: 1, weekends: 1, outsidePeriod: 0, firstDigits: 0, roundSums: 0})
  const page = (await auditor.client.get(tests)).text
  t.notRegex(page, /<progress/)
  t.regex(page, /ก่อน 1 ต\.ค\. 2568 หรือหลัง 30 ก\.ย\. 2569/)
  t.regex(page, /ข้อมูลน้อยเกินกว่าจะสรุป/)
  t.regex((await auditor.client.get(`/trail?subject=Ledger`)).text, /ทดสอบชุดข้อมูลเสร็จ/)
})

test('a cancelled ledger test run stores no results, and a failed run is reported and can be restarted', async (t) => {
  const {deps, auditor, address: path, ledger, read} = await setUpEngagementWithLedger(t, 'payments', payments)
  await auditor.client.post(`${path}/tests`)
  const ids = (await listLedgerResults(deps.db, ledger.id)).map(({id}) => id)
  const run = {id: '', payload: {ledgerId: ledger.id, ids}, caller: auditor.caller, signal: AbortSignal.abort()}
  t.is(await runQueuedLedgerTests(deps, {...run, progress() {}, conclude: async () => t.fail()}), null)
  t.true((await listLedgerResults(deps.db, ledger.id)).every(({hitCount}) => hitCount === null))
  await deps.db.updateTable('job').set({state: 'failed'}).execute()
  t.like(await read(auditor, `${path}/tests`), {running: null, failed: {tone: 'attention'}})
  t.is((await auditor.client.get(`${path}/results/${ids[0]}`)).status, 200)
  t.is((await auditor.client.post(`${path}/results/paper`, {paperId: 'new', results: ids})).status, 422)
  t.is((await auditor.client.post(`${path}/tests`)).status, 303)
})

test('a ledger test run stores its parameters, and invalid parameters are all reported at their fields', async (t) => {
  const {auditor, address: path, read, run} = await setUpEngagementWithLedger(t, 'payments', payments)
  const wrong = await auditor.client.post(`${path}/tests/splitting`, {limit: '100', least: '200', days: 'เจ็ด'})
  t.is(wrong.status, 422)
  for (const part of [/href="#f-least"/, /href="#f-days"/, /value="เจ็ด"/]) t.regex(wrong.text, part)
  const backwards = {from: '1/10/2569', to: '30/9/2569'}
  t.is((await auditor.client.post(`${path}/tests/outsidePeriod`, backwards)).status, 422)
  const first = await run('splitting', {limit: '๑๐๐,๐๐๐', least: '1', days: '0'})
  const second = await run('splitting', {limit: '500,000', least: '1', days: '0'})
  t.like(await read(auditor, first), {
    parameters: {limit: 100_000_00, days: 0},
    counts: 'พบ 1 กลุ่ม 2 แถว รวม 198,000 บาท',
  })
  t.like(await read(auditor, second), {counts: 'ไม่พบรายการ', others: [{href: first}]})
  const again = await read(auditor, (await read(auditor, first)).again.href)
  t.is(again.form.fields.limit.value, '100,000')
})

test('items flagged in a ledger are listed largest first with their rows, and markup or formulas in their text are escaped in HTML and Excel', async (t) => {
  const {auditor, read, run} = await setUpEngagementWithLedger(t, 'payments', payments)
  const result = await run('doubles')
  const {hits} = await read(auditor, result)
  t.deepEqual(
    hits[0].later[0].map(({text}: Cell) => text),
    ['5', 'PV-4', '3 มี.ค. 2569', 'ร้านสอง', '99,000.00'],
  )
  t.regex((await auditor.client.get(`${result}?after=x&hit=99`)).text, /&lt;b&gt;หนึ่ง/)
  const rows = await downloadSheetRows(auditor, `${result}/hits.xlsx`)
  t.deepEqual(rows.map((row) => [row[0], row[2], row[4], row[5]]).slice(1, 3), [
    [1, 'PV-4', 'ร้านสอง', 99_000],
    [2, 'PV-1', '=ร้าน <b>หนึ่ง</b>', 1200.5],
  ])
})

test('the same seed reproduces a sample, and impossible sampling parameters are reported at their fields', async (t) => {
  const {auditor, address: path, read} = await setUpEngagementWithLedger(t, 'payments', payments)
  const draw = (fields: Record<string, string>) =>
    auditor.client.post(`${path}/samples`, {
      size: fields.kind === 'strata' ? '5' : '3',
      bounds: '100\n10,000',
      ...fields,
    })
  for (const kind of ['random', 'strata', 'monetary']) {
    const first = await read(auditor, (await draw({kind})).location ?? '')
    t.regex(first.parameters.seed, /^\d{10}$/)
    const {fields} = (await read(auditor, first.again.href)).form
    const again = await read(auditor, (await draw({kind, seed: fields.seed.value})).location ?? '')
    t.deepEqual(
      again.hits.map(({first}: {first: Cell[]}) => first),
      first.hits.map(({first}: {first: Cell[]}) => first),
    )
  }
  t.is((await read(auditor, `${path}/samples`)).items.length, 6)
  const wrong = await draw({kind: 'strata', size: '6', bounds: 'หมื่น'})
  for (const part of [/href="#f-size"/, /href="#f-bounds"/, /หมื่น/]) t.regex(wrong.text, part)
  t.regex((await draw({kind: 'strata', size: '2'})).text, /โปรดระบุอย่างน้อย 5/)
})

test('a ledger test result added to a working paper shows its source and is covered by the sign-off', async (t) => {
  const {
    auditor,
    chief,
    address: path,
    read,
    run,
    paper,
    sign,
    review,
  } = await setUpEngagementWithLedger(t, 'payments', payments)
  const result = await run('doubles')
  const held = await paper()
  await sign(auditor, held)
  const put = () => auditor.client.post(`${path}/results/paper`, {paperId: idOf(held), results: idOf(result)})
  t.is((await put()).location, held)
  t.is((await put()).status, 422)
  t.is((await review(chief, held)).status, 409)
  t.not((await read(auditor, held)).signatures[0].content, null)
  await sign(auditor, held)
  t.is((await review(chief, held)).status, 303)
  for (const page of [held, `${held}/print`]) {
    const {text} = await auditor.client.get(page)
    for (const part of ['ทะเบียนคุม.xlsx', 'a'.repeat(16), 'b'.repeat(16), 'PV-4', 'จำนวนเงิน และวันที่ตรงกัน'])
      t.true(text.includes(part), `${page} ${part}`)
  }
  t.is((await auditor.client.get(`${held}/print?as=word`)).status, 200)
  const removal = `${held}/results/${idOf(result)}/removal`
  t.is((await auditor.client.post(removal)).status, 303)
  t.is((await auditor.client.post(removal)).status, 409)
  const after = await read(auditor, held)
  t.deepEqual(after.results, [])
  t.is(after.signatures[0].content.results[0].title, 'รายการซ้ำ · ทะเบียนคุม')
})

test('a flagged item becomes a draft finding with a supporting working paper in one step, and only once', async (t) => {
  const {deps, auditor, chief, read, run} = await setUpEngagementWithLedger(t, 'payments', payments)
  const result = await run('doubles')
  const made = await auditor.client.post(`${result}/findings`, {hit: '1'})
  t.is((await chief.client.post(`${result}/findings`, {hit: '1'})).status, 409)
  t.is((await chief.client.post(`${result}/findings`, {hit: '3'})).status, 404)
  t.is((await chief.client.post(`${result}/findings`, {hit: ['1', 'x']})).status, 422)
  t.is((await chief.client.post(`${result}/findings`, {hit: 'all'})).status, 303)
  const [one, all] = await deps.db.selectFrom('finding').selectAll().orderBy('number').execute()
  t.like(one, {id: idOf(made.location ?? ''), state: 'draft', title: 'รายการซ้ำ (PV-3)', severity: 'ปานกลาง'})
  t.regex(one?.conditionFound ?? '', /\tPV-4\t3 มี\.ค\. 2569 \/ ร้านสอง\t99,000\.00\t/)
  t.regex(all?.conditionFound ?? '', /พบ 2 กลุ่ม 4 แถว ส่วนที่อาจซ้ำรวม 100,200\.50 บาท.*PV-3.*PV-1/s)
  const {papers, hits} = await read(auditor, result)
  t.is(papers.length, 1)
  t.is(hits[0].finding.href, made.location)
  const held = await read(auditor, papers[0].href)
  t.is(held.references.length, 2)
  t.is(held.results[0].href, result)
})

test('anyone who can read a ledger can read its results; only the team can run tests, and only while working papers are editable', async (t) => {
  const office = await setUpEngagementWithLedger(t, 'payments', payments)
  const {deps, auditor, governor, address, engagementId, unit, id, read, run} = office
  const result = await run('doubles')
  const changes = async ({client}: TestPersonWithClient, at = address) => [
    (await client.post(`${at}/tests`)).status,
    (await client.post(`${at}/tests/doubles`)).status,
    (await client.post(`${at}/samples`, {kind: 'random', size: '1'})).status,
    (await client.post(`${at}/results/paper`, {paperId: 'new', results: idOf(result)})).status,
  ]
  for (const reader of [governor, await createExternalPeer(deps, engagementId, auditor.client)]) {
    t.like(await read(reader, result), {toPaper: null, again: null, hits: [{finding: null}]})
    t.is((await downloadSheetRows(reader, `${result}/hits.xlsx`)).length, 4)
    t.deepEqual(await changes(reader), [403, 403, 403, 403])
    t.is((await reader.client.post(`${result}/findings`, {hit: '1'})).status, 403)
  }
  const otherId = await createEngagementInState(deps, unit, id('สำนักงานคลังจังหวัดมุกดาหาร'), 'fieldwork')
  const other = ledgerPath(await insertTestLedger(deps, {id: otherId, unitId: unit}, 'payments', payments))
  t.deepEqual(await changes(auditor, other), [403, 403, 403, 403])
  t.deepEqual(await changes(office.chief, other), [303, 303, 303, 422])
  t.is((await auditor.client.get(`${other}/results/${idOf(result)}`)).status, 404)
  t.is((await auditor.client.get(result.replace(engagementId, otherId))).status, 404)
  await deps.db.updateTable('ledger').set({state: 'read'}).where('id', '=', idOf(other)).execute()
  t.deepEqual(await changes(office.chief, other), [409, 409, 409, 409])
  const declared = {what: 'เคยเป็นกรรมการตรวจรับ', declaredOn: '15/1/2570'}
  t.is((await auditor.client.post(`/audit/engagements/${engagementId}/team/impairments`, declared)).status, 303)
  t.deepEqual(await changes(auditor), [403, 403, 403, 403])
  t.is((await auditor.client.post(`${result}/findings`, {hit: '1'})).status, 403)
  await forceEngagementState(deps, engagementId, 'final-report')
  t.deepEqual(await changes(office.chief), [409, 409, 409, 409])
})

test('each kind of ledger has its own tests, and every result can be read in both languages', async (t) => {
  const {deps, auditor, engagementId, unit, read} = await setUpEngagementWithLedger(t, 'payments', payments)
  const line = {number: 'JV1', day: '2026-03-02', account: '1101010101', description: 'เงินสดในมือ'}
  const books = [
    [
      'trialBalance',
      [{account: line.account, opening: 10_00, debit: 5_00, credit: 20_00, amount: -6_00}],
      ['abnormalBalances', 'unfooted'],
    ],
    [
      'advances',
      [{number: 'ย1', day: '2026-03-02', dueOn: '2026-04-01', party: 'นายยืม', amount: 4_500_00}],
      ['ageing'],
    ],
    [
      'vouchers',
      [
        {...line, debit: 700_00, credit: null, amount: 700_00},
        {...line, day: '2026-03-04', debit: null, credit: 70_00, amount: -70_00},
      ],
      ['reusedNumbers', 'unbalanced'],
    ],
  ] as const
  for (const [kind, rows, expected] of books) {
    const tests = `${ledgerPath(await insertTestLedger(deps, {id: engagementId, unitId: unit}, kind, rows))}/tests`
    await auditor.client.post(tests)
    await runJobs(deps)
    const lines: (Line & {href: string})[] = (await read(auditor, tests)).groups.flatMap(
      ({tests}: {tests: Line[]}) => tests,
    )
    const found = lines.filter(({hits}) => hits)
    t.deepEqual(
      found.map(({kind}) => kind),
      [...expected],
    )
    for (const lang of ['th', 'en'] as const) {
      await deps.db.updateTable('account').set({lang}).where('id', '=', auditor.accountId).execute()
      for (const path of [tests, ...found.flatMap(({href, kind}) => [href, `${tests}/${kind}`])])
        t.is((await auditor.client.get(path)).status, 200, `${lang} ${path}`)
    }
  }
})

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
