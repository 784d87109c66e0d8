import {read as readBook, utils} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {transact} from '#core'
import {saveLedgerResult} from '#modules/audit/analytics/analysis/analysis.actions.ts'
import type {AnalysisQuery} from '#modules/audit/analytics/analysis/analysis.ts'
import {runLedgerAnalyses} from '#modules/audit/analytics/analysis/outcome.ts'
import {createHitPacker, unpackHitLines} from '#modules/audit/analytics/analysis/packed-hits.ts'
import {type LedgerKind, ledgerPath} from '#modules/audit/analytics/ledger/ledger.ts'
import {runJobs} from '#services/jobs'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {insertTestLedger, type TestLedgerRow} from '../../../../support/modules/audit/ledgers.ts'
import {forceEngagementState} from '../../../../support/modules/audit/working-papers.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

/** Sample payments. 7 March 2026 is a Saturday. */
const payments = [
  {number: 'PV-1', day: '2026-03-02', party: 'ร้านหนึ่ง', amount: 20_000_00},
  {number: 'PV-2', day: '2026-03-03', party: 'ร้านหนึ่ง', amount: 20_000_00},
  {number: 'PV-3', day: '2026-03-07', party: 'ร้านหนึ่ง', amount: 20_000_00},
  {number: 'PV-4', day: '2026-03-07', party: 'ร้านสอง', amount: 45_00},
  {number: 'PV-7', day: '2026-03-07', party: 'ร้านสาม', amount: 99_000_00},
  {number: 'PV-8', day: '2026-03-20', party: 'ร้านหนึ่ง', amount: 20_000_00},
]
const reason = '=มีคำสั่ง <b>แล้ว</b> {{by}} $t(hit.explain)'

async function officeWith(t: ExecutionContext, rows: TestLedgerRow[] = payments, kind: LedgerKind = 'payments') {
  const office = await setUpEngagementWithLedger(t, kind, rows)
  const {deps, auditor, address, read} = office
  const offered = async (href: string): Promise<string[]> =>
    (await read(auditor, href)).form.fields.hits.options.map(({value}: {value: string}) => value)
  const explain = async (href: string) =>
    t.is((await auditor.client.post(href, {reason, hits: await offered(href)})).status, 303)
  const ranked = async () =>
    (await read(auditor, `${address}/ranking`)).items
      .map(({line, tests}: {line: number; tests: []}) => `${line}:${tests.length}`)
      .join(' ')
  async function sheetOf(page: string) {
    let {href, byJob} = (await read(auditor, page)).workbook
    if (byJob) {
      t.is((await auditor.client.get(href)).status, 409)
      const job = (await auditor.client.post(href)).location ?? ''
      await runJobs(deps)
      href = (await read(auditor, job)).location
    }
    const answer = await fetch(`${auditor.client.url}${href}`, {headers: {cookie: auditor.cookie}})
    const book = readBook(Buffer.from(await answer.arrayBuffer()))
    return utils.sheet_to_json<Record<string, unknown>>(Object.values(book.Sheets)[0] ?? {})
  }
  return {...office, offered, explain, ranked, sheetOf, page: (path: string) => read(auditor, path)}
}

test('the priority list sorts ledger rows by their number of unexplained flags and then by amount, and a finding drafted from a row cites all its flags', async (t) => {
  const {deps, auditor, address, page, run, explain, ranked, sheetOf} = await officeWith(t)
  const ranking = `${address}/ranking`
  t.regex(await fetchPageText(auditor, ranking), /ยังไม่มีผลการทดสอบ/)
  t.is((await page(await run('firstDigits', {least: '10'}))).counts, 'ข้อมูลน้อยเกินกว่าจะสรุป')
  await run('weekends')
  await run('gaps', {longest: '9'})
  await run('roundSums', {unit: '1'})
  await run('roundSums', {unit: '10000'})
  const near = await run('nearDoubles', {days: '7'})
  t.is(await ranked(), '3:3 1:2 2:2 5:1 6:1 4:1')
  await explain((await page(ranking)).items[1].explain)
  t.is(await ranked(), '3:2 5:1 2:1 6:1 4:1')
  t.regex(await fetchPageText(auditor, `${ranking}?after=x`), /รายการที่ยังไม่มีผล.*ไม่นับรายการที่อธิบายแล้ว 2 รายการ/)
  t.like(await sheetOf(ranking), {length: 5, 0: {เลขที่เอกสาร: 'PV-3', จำนวนการทดสอบที่พบข้อบ่งชี้: 2, จำนวนเงินเป็นเลขกลม: 1}})
  const statuses = await Array.fromAsync(
    ['3', '3', '1', '99', 'x'],
    async (line) => (await auditor.client.post(`${ranking}/findings`, {line})).status,
  )
  t.deepEqual(statuses, [303, 409, 409, 409, 422])
  const finding = await deps.db.selectFrom('finding').selectAll().executeTakeFirstOrThrow()
  t.regex(finding.conditionFound ?? '', /PV-3.*2 การทดสอบ.*\n.*\nPV-3\t.*\n- รายการในวันเสาร์.*\n- จำนวนเงินเป็นเลขกลม.*$/)
  const [first] = (await page(ranking)).items
  t.true(first.finding.href.endsWith(finding.id))
  t.like(await page(first.tests[0].href), {
    papers: {length: 1},
    findingOfAll: {href: null},
    hits: [{related: [{href: first.finding.href}]}],
  })
  t.like(await page(near), {badge: {label: 'อธิบายครบแล้ว'}, papers: {length: 0}})
})

test('an auditor’s explanation of a group of flagged payments carries over when the test is rerun with other parameters, unless the group gains a payment', async (t) => {
  const {page, run, explain} = await officeWith(t)
  const within = async (days: string) => page(await run('nearDoubles', {days}))
  await explain((await within('7')).hits[0].explain.href)
  for (const days of ['7', '10', '1']) t.is((await within(days)).explained, 1, days)
  const grown = await within('30')
  t.is(grown.explained, 0)
  t.regex(grown.hits[0].said.join(), /มีแถวเพิ่มขึ้นหลังจากบันทึกคำอธิบาย/)
  await explain(grown.hits[0].explain.href)
  t.is((await within('31')).explained, 1)
})

test('once an auditor explains a flagged item, totals, the Excel export and new findings treat it as resolved until the explanation is revoked', async (t) => {
  const {deps, auditor, address, page, run, explain, sheetOf} = await officeWith(t)
  const result = await run('weekends')
  await explain(`${(await page(result)).hits[0].explain.href}&tick=2`)
  const counts = 'พบ 1 แถว รวม 45 บาท (ไม่นับ 2 รายการที่อธิบายแล้ว)'
  const shown = await page(result)
  t.like(shown, {counts, hits: [{place: 3}, {place: 1, finding: null}]})
  t.true(shown.hits[1].said[1].includes(`“${reason}” โดย ${auditor.caller.actor.name} เมื่อ`), shown.hits[1].said[1])
  t.true((await fetchPageText(auditor, `${address}/tests`)).includes(counts))
  t.like(await sheetOf(result), [{สถานะ: 'ควรตรวจต่อ'}, {คำอธิบาย: reason, ผู้อธิบาย: auditor.caller.actor.name}])
  t.is((await auditor.client.post(`${result}/findings`, {hit: '1'})).status, 409)
  await auditor.client.post(`${result}/findings`, {hit: 'all'})
  const {conditionFound} = await deps.db.selectFrom('finding').selectAll().executeTakeFirstOrThrow()
  t.true(conditionFound?.includes(counts))
  t.notRegex(conditionFound ?? '', /PV-3|PV-7|รายการอื่น/)
  t.truthy((await page(`${address}/ranking`)).items[0].tests[0].finding)
  const {revoke} = shown.hits[1]
  t.is((await auditor.client.post(revoke, {})).status, 422)
  t.is((await auditor.client.post(revoke, {reason: 'ผิดแถว'})).location, result)
  t.is((await auditor.client.post(revoke, {reason: 'ผิดแถว'})).status, 409)
  t.is((await page(result)).explained, 1)
  await explain((await page(result)).ticks.all)
  await auditor.client.post((await page(result)).hits[0].revoke, {reason: 'ผิดแถว', together: 'yes'})
  t.is((await page(result)).explained, 1)
  t.regex(JSON.stringify((await page(address)).history), /ยกเลิกคำอธิบาย.*ผิดแถว.*มีคำสั่ง/)
})

test('a signed working paper keeps its snapshot of the explanations until the paper is updated', async (t) => {
  const {deps, auditor, chief, address, page, run, explain, sign, review} = await officeWith(t)
  const result = await run('weekends')
  const put = (paperId: string) =>
    auditor.client.post(`${address}/results/paper`, {paperId, results: result.slice(-26)})
  const paper = (await put('new')).location ?? ''
  const stored = () => deps.db.selectFrom('workingPaper').selectAll().executeTakeFirstOrThrow()
  await deps.db.updateTable('workingPaper').set({conclusion: 'สรุป'}).execute()
  await sign(auditor, paper)
  await explain((await page(result)).hits[0].explain.href)
  const printed = await fetchPrintedDocumentText(auditor.client, `${paper}/print`)
  t.notRegex(JSON.stringify(await page(`${paper}/print`)), /อธิบาย/)
  t.regex(printed, /ข้อควรทราบสำหรับผู้ลงนาม.*คำอธิบายเปลี่ยนไป/s)
  t.regex(await fetchPageText(auditor, paper), /คำอธิบายเปลี่ยนไป/)
  t.is((await put(paper.slice(-26))).status, 303)
  t.is((await put(paper.slice(-26))).status, 422)
  t.is((await stored()).state, 'draft')
  t.regex((await stored()).result ?? '', /พบ 2 แถว.*ไม่นับ 1 รายการ/)
  t.like((await page(paper)).results, {length: 1, 0: {stale: null}})
  await sign(auditor, paper)
  await auditor.client.post((await page(result)).hits[2].revoke, {reason: 'ผิดแถว'})
  t.regex(await fetchPageText(auditor, `${paper}/print`), /มีคำสั่ง/)
  t.is((await auditor.client.get(`${paper}/print?as=word`)).status, 200)
  t.is((await review(chief, paper)).status, 303)
})

test('explaining a flagged item is rejected if the user is not on the audit team, the item is already explained or from another ledger, or the working papers are locked', async (t) => {
  const {deps, auditor, governor, address, engagementId, unit, page, read, run, offered} = await officeWith(t)
  const result = await run('weekends')
  const {all, action} = (await page(result)).ticks
  const [hit = '', second = ''] = await offered(all)
  const send = async (path: string, hits: string, {client} = auditor) =>
    (await client.post(path, {reason, hits})).status
  const other = ledgerPath(await insertTestLedger(deps, {id: engagementId, unitId: unit}, 'payments', payments))
  t.is((await auditor.client.get(`${action}?tick=x&result=ก`)).location, `${address}/ranking`)
  t.regex((await auditor.client.post(all, {})).text, /href="#f-reason".*href="#f-hits/s)
  t.is(await send(all, hit, governor), 403)
  t.is(await send(all.replace(address, other), hit), 409)
  t.deepEqual([await send(all, 'ก'), await send(all, hit), await send(all, hit)], [409, 303, 409])
  const {revoke} = (await page(result)).hits[2]
  t.deepEqual([await send(revoke, '', governor), await send(revoke.replace(address, other), '')], [403, 404])
  t.like(await read(governor, `${address}/ranking`), {ticks: null, items: [{draft: null, explain: null}]})
  await forceEngagementState(deps, engagementId, 'final-report')
  t.deepEqual([await send(all, second), await send(revoke, '')], [409, 409])
})

const many = Array.from({length: 5100}, (_, at) => ({
  number: `${70011200 + at} - ${at % 2}`,
  day: '2026-03-07',
  amount: 700_00 + at,
}))

test('a flagged item that does not fit on the result page appears in the priority list and the export, and can be explained', async (t) => {
  const {address, page, run, explain, ranked, sheetOf} = await officeWith(t, many)
  const result = await run('weekends')
  await run('roundSums', {unit: '100'})
  t.regex(await ranked(), /^1:2 5100:1/)
  await explain((await page(`${address}/ranking`)).items[0].explain)
  t.regex((await page(result)).counts, /^พบ 5,099 แถว/)
  t.is((await sheetOf(`${address}/ranking`)).length, 5099)
  const {beyond} = await page(result)
  t.like(beyond, {length: 1})
  t.regex((await page(beyond[0].revoke)).lead, /แถวที่ 2 /)
  await explain((await page(result)).ticks.all)
  t.like(await page(result), {explained: 501, hits: [{place: 501}], toExplained: `${result}?after=4500#hits`})
})

test('exporting a truncated ledger test result from an older release either reproduces all its flagged items or states that the export is incomplete', async (t) => {
  const {deps, auditor, ledger, address, page, sheetOf} = await officeWith(t, many.slice(0, 2600))
  async function earlier(query: AnalysisQuery, changes = {}) {
    const [outcome] = await runLedgerAnalyses(deps.db, ledger, [{...query, isEarlier: true}])
    const id = await transact(deps, auditor.caller, (tx) =>
      saveLedgerResult(tx, ledger, query, {...outcome!, packedHits: null, ...changes}),
    )
    return `${address}/results/${id}`
  }
  t.is((await sheetOf(await earlier({kind: 'gaps', parameters: {longest: 100}}))).length, 2 * 2598)
  const query = {kind: 'firstDigits', parameters: {least: 10_00}} as const
  const digits = await earlier(query)
  t.notRegex(await fetchPageText(auditor, digits), /สองหลักแรก/)
  t.is((await sheetOf(digits)).length, 2600)
  t.regex((await page(`${address}/ranking`)).basis, /รุ่นก่อน/)
  const changed = await sheetOf(await earlier(query, {rowCount: 2599}))
  t.is(changed.length, 500)
  t.regex(String(changed[0]?.ที่มาของข้อมูล), /^ไฟล์นี้มีข้อมูลไม่ครบ/)
})

test('the row numbers of flagged items are unchanged after being encoded for storage and decoded again', async (t) => {
  const holds = fc.property(fc.array(fc.array(fc.integer({min: 1, max: 500_000}), {minLength: 1})), async (hits) => {
    const packer = createHitPacker()
    for (const lines of hits) packer.add(lines)
    t.deepEqual([...unpackHitLines(await packer.packed())], hits)
  })
  await fc.assert(holds, {numRuns: 30, seed: 46})
})

test('a contract above its reference price stays on the priority list until an auditor explains it, and does not return when the test is rerun', async (t) => {
  const rows = [90_00, 110_00, 120_00].map((amount) => ({party: 'ร้าน', amount, referencePrice: 100_00}))
  const {address, page, run, explain, ranked} = await officeWith(t, rows, 'contracts')
  await run('aboveReference')
  t.is(await ranked(), '3:1 2:1')
  await explain((await page(`${address}/ranking`)).items[0].explain)
  t.is(await ranked(), '2:1')
  await run('aboveReference')
  t.is(await ranked(), '2:1')
})
