import {hash} from 'node:crypto'
import test, {type ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {onceOf} from '../../../../support/database.ts'
import {answerImportQuestions} from '../../../../support/formats/table-answers.ts'
import type {TableHeadingsAndRows} from '../../../../support/formats/table-forms.ts'
import {buildProcurementExportRow, egpHeadings2569} from '../../../../support/modules/audit/procurement.ts'
import {
  createEngagementInState,
  createExternalPeer,
  forceEngagementState,
  setUpWorkingPaperOffice,
} from '../../../../support/modules/audit/working-papers.ts'
import {replaceTableTexts, workbookWithLayouts} from '../../../../support/services/sent-tables.ts'

const once = onceOf(test)

/** Builds a test ledger with `count` payments. The first is for 1 baht, the second for 2 baht, and so on. */
const payments = (count: number): TableHeadingsAndRows => ({
  headings: ['เลขที่เอกสาร', 'วันที่', 'ผู้รับเงิน', 'จำนวนเงิน'],
  rows: Array.from({length: count}, (_, at) => [`ฎ.${at + 1}`, {date: '2026-10-05'}, '<b>ร้านริมโขง</b>', at + 1]),
})

async function desk(t: ExecutionContext) {
  const office = await setUpWorkingPaperOffice(t)
  const {deps, auditor, engagementId} = office
  const ledgers = `/audit/engagements/${engagementId}/ledgers`
  const {client} = auditor
  const page = (address: string) => office.read(auditor, address)
  const upload = (bytes: Uint8Array, more = {}) =>
    client.upload(
      `${ledgers}/new`,
      {kind: 'payments', title: 'รายการจ่าย', ...more},
      {field: 'file', name: 'ก.xlsx', bytes},
    )
  async function send(bytes: Uint8Array) {
    const {location} = await upload(bytes)
    await runJobs(deps)
    return location ?? ''
  }
  async function tie(path: string, fields: Record<string, string>) {
    const version = String((await page(`${path}/confirmation`)).form.version)
    return client.post(`${path}/confirmation`, {version, ...fields})
  }
  const stored = async () => (await deps.db.selectFrom('ledgerRow').select('line').execute()).length
  return {...office, ledgers, client, page, upload, send, tie, stored}
}

test.serial(
  'an uploaded workbook becomes a ledger, which can no longer change once it is reconciled with its control total',
  async (t) => {
    const {deps, client, page, send, tie, ledgers} = await desk(t)
    const bytes = workbookWithLayouts(payments(2100), 'title', 'repeated', 'total')
    const path = await send(bytes)
    const read = await page(path)
    t.like(read, {
      state: 'read',
      rowCount: 2100,
      total: 220_605_000,
      tests: null,
      hashes: {file: hash('sha256', bytes)},
    })
    const lines = payments(2100).rows.map(([number, , party, baht]) => `${number}\t2026-10-05\t${party}\t${baht}00\n`)
    t.is(read.hashes.rows, hash('sha256', lines.join('')))
    t.is((await page(read.rows.pager.next)).rows.items[0].line, 51)
    t.false((await client.get(path)).text.includes('<b>ร้าน'))

    const differs = await tie(path, {controlTotal: '2,206,000'})
    t.is(differs.status, 422)
    t.regex(differs.text, /ต่างจากยอดคุม 50 บาท/)
    t.regex(differs.text, /ยอดคุมมาจากเอกสารใด/)
    t.regex((await tie(path, {})).text, /เหตุใดจึงไม่มียอดคุม/)
    const control = {controlTotal: '2,206,050', controlSource: 'งบทดลอง'}
    t.regex((await tie(path, {...control, controlCount: '2099'})).text, /ไฟล์มี 2,100 รายการ/)
    t.is((await tie(path, control)).location, path)
    t.like(await page(path), {state: 'confirmed', badge: {tone: 'good'}, tests: `${path}/tests`, removal: null})
    t.like((await page(ledgers)).items, [{name: 'รายการจ่าย', count: 2100}])

    t.is((await client.post(`${path}/removal`, {})).status, 409)
    t.is((await client.post(read.reading.action, {version: String(read.reading.form.version)})).status, 409)
    t.deepEqual(await deps.db.selectFrom('file').select('expiresAt').execute(), [{expiresAt: null}])
  },
)

test.serial(
  'a ledger import with unknown columns waits until the user maps them, parses the file again with that mapping, and can be deleted with its rows and file',
  async (t) => {
    const {deps, client, page, send, stored} = await desk(t)
    const path = await send(workbookWithLayouts(replaceTableTexts(payments(3), {จำนวนเงิน: 'ที่จ่ายไป'})))
    t.like(await page(path), {state: 'reading', tie: null, progress: null})
    t.is(await stored(), 0)
    t.is((await answerImportQuestions(client, path, {ที่จ่ายไป: 'amount'})).location, path)
    t.is((await client.post(`${path}/removal`, {})).status, 409)
    await runJobs(deps)
    t.like(await page(path), {state: 'read', total: 600})

    const seen = String((await page(`${path}/confirmation`)).form.version)
    const {action, form, columns} = (await page(path)).reading
    await client.post(`${action}/draft`, {version: String(form.version), [columns[2].field.name]: 'description'})
    const early = await client.post(`${path}/confirmation`, {version: seen, differenceReason: 'ไม่มียอดคุม'})
    t.regex(early.text, /แต่ระบบยังไม่ได้อ่านไฟล์ใหม่/)
    await answerImportQuestions(client, path, {ผู้รับเงิน: 'description'})
    await runJobs(deps)
    t.is(await stored(), 3)
    const late = await client.post(`${path}/confirmation`, {version: seen, differenceReason: 'ไม่มียอดคุม'})
    t.regex(late.text, /ระบบอ่านไฟล์นี้อีกครั้ง/)

    t.is((await client.post(`${path}/removal`, {})).status, 303)
    t.is((await client.get(path)).status, 404)
    t.deepEqual([await stored(), await deps.db.selectFrom('file').select('id').execute()], [0, []])
  },
)

once(
  'a ledger that differs from its control total can be confirmed with a reason, and shows the difference',
  async (t) => {
    const {page, send, tie} = await desk(t)
    const {headings, rows} = payments(3)
    const path = await send(workbookWithLayouts({headings, rows: [...rows, ['ฎ.4', 'ต.ค.', 'ร้าน', 4]]}))
    await tie(path, {controlTotal: '12', controlSource: 'งบทดลอง', differenceReason: 'รายการปรับปรุงอยู่นอกไฟล์'})
    const {badge, facts, rows: unread} = await page(`${path}?unread=yes`)
    t.is(badge.tone, 'attention')
    t.true(facts.some(({value}: {value: string}) => value === '-2 บาท'))
    t.like(unread.items, [{line: 4, cells: [{text: '5'}, {text: 'ฎ.4'}, {text: 'อ่านไม่ได้: ต.ค.'}]}])
  },
)

once('a missing, corrupt, empty or non-spreadsheet ledger file is rejected with a reason', async (t) => {
  const {client, ledgers, page, upload, send} = await desk(t)
  const nothing = await client.post(`${ledgers}/new`, {kind: 'other', title: ''})
  t.is(nothing.status, 422)
  for (const field of ['kind', 'title', 'file']) t.regex(nothing.text, new RegExp(`id="[^"]*${field}-error"`))
  t.is((await upload(Buffer.from('%PDF-1.7 ...'))).status, 422)
  t.regex((await page(await send(workbookWithLayouts(payments(3)).subarray(0, 900)))).failed.text, /เสียหาย/)
  t.regex((await page(await send(workbookWithLayouts(payments(0))))).failed.text, /ไม่มี/)
})

once(
  'a peer reviewer reads only the assigned engagement’s ledgers, and no ledger can be uploaded in the follow-up stage',
  async (t) => {
    const {deps, unit, id, engagementId, client, send, upload} = await desk(t)
    const path = await send(workbookWithLayouts(payments(3)))
    const file = `/files/${path.split('/').at(-1)}`
    const other = await createEngagementInState(deps, unit, id('สำนักงานคลังจังหวัดมุกดาหาร'), 'fieldwork')
    const statuses = async (of: string) => {
      const {client: his} = await createExternalPeer(deps, of, client)
      return [await his.get(path), await his.get(file), await his.post(`${path}/removal`, {})].map((it) => it.status)
    }
    t.deepEqual(await statuses(engagementId), [200, 200, 403])
    t.deepEqual(await statuses(other), [404, 404, 404])
    t.is((await client.get(path.replace(engagementId, other))).status, 404)
    await forceEngagementState(deps, engagementId, 'follow-up')
    t.is((await upload(workbookWithLayouts(payments(3)))).status, 409)
  },
)

once(
  'each row of a government procurement (e-GP) export takes its date from the best column that has one, ignoring column mappings saved for another file',
  async (t) => {
    const {deps, client, page, send, tie} = await desk(t)
    const row = (at: number) => buildProcurementExportRow({name: 'ซื้อโต๊ะ', seller: 'ร้าน ก', baht: 300_000}, at)
    const [announced, entered, signed] = [8, 13, 24]
    const rows = [
      row(0).with(announced, '-'),
      row(1).with(announced, 'ไม่ประกาศ'),
      row(2).with(announced, '-').with(signed, '-'),
      row(3).with(entered, '-').with(signed, '-'),
      row(4).with(signed, '31 พ.ย. 68'),
    ]
    const file = Buffer.from([egpHeadings2569, ...rows].join('\n'))
    const daysOf = async (path: string) =>
      (await page(path)).rows.items.map(({cells}: {cells: {text: string}[]}) => cells[2]?.text)
    const first = await send(file)
    await answerImportQuestions(client, first, {วันที่ประกาศจัดซื้อจัดจ้าง: 'day', วันที่ลงนามในสัญญา: 'unread'})
    await runJobs(deps)
    t.is((await daysOf(first))[4], '1 ต.ค. 2568', 'an answer holds for its own file')
    const path = await send(file)
    t.deepEqual(await daysOf(path), ['3 พ.ย. 2568', '4 พ.ย. 2568', '2 ต.ค. 2568', '1 ต.ค. 2568', 'อ่านไม่ได้: 31 พ.ย. 68'])
    t.regex((await client.get(path)).text, /2 แถวที่ไม่มีวันที่ลงนาม/)
    await tie(path, {differenceReason: 'ไม่มียอดคุม'})
    const {location} = await client.post(`${path}/tests/splitting`, {limit: '500000', least: '50000', days: '7'})
    await runJobs(deps)
    t.regex((await page(location ?? '')).counts, /พบ 2 กลุ่ม 4 แถว/)
  },
)

test.serial('a person is asked before the same ledger is imported twice, and a program is not', async (t) => {
  const {deps, upload, tie, ledgers, page} = await desk(t)
  const bytes = workbookWithLayouts(payments(3))
  const person = {confirmed: 'none'}
  const answerTo = ({text}: {text: string}) => ({confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})
  const first = await upload(bytes, person)
  t.is(first.status, 303)
  t.is((await upload(bytes, person)).status, 409, 'also while the first file is still being read')
  await runJobs(deps)
  const asked = await upload(bytes, person)
  t.regex(asked.text, /ไฟล์นี้นำเข้าในงานตรวจสอบนี้แล้ว เป็นชุดข้อมูล “รายการจ่าย”/)
  t.is((await page(ledgers)).items.length, 1)
  t.is((await upload(bytes, answerTo(asked))).status, 303)
  t.is((await upload(bytes)).status, 303)

  const savedAgain = await upload(workbookWithLayouts(payments(3), 'total'), person)
  await runJobs(deps)
  const control = {controlTotal: '6', controlSource: 'งบทดลอง'}
  t.is((await tie(first.location ?? '', {...control, ...person})).status, 303)
  const sameRows = await tie(savedAgain.location ?? '', {...control, ...person})
  t.regex(sameRows.text, /มีรายการเหมือนกับชุดนี้ทุกรายการ/)
  t.is((await tie(savedAgain.location ?? '', {...control, ...answerTo(sameRows)})).status, 303)
})

test.serial('a long description is stored whole, and a name that is too long is marked as unreadable', async (t) => {
  const {deps, client, send} = await desk(t)
  const description = `${'จ้างก่อสร้างถนนคอนกรีตเสริมเหล็ก'.repeat(20)} หมู่ที่ 7`
  const {headings, rows} = payments(3)
  const table = {
    headings: [...headings, 'รายการ'],
    rows: rows.map((row, at) => [...row.with(2, at === 2 ? 'ร้าน'.repeat(70) : 'ร้านริมโขง'), description]),
  }
  const path = await send(workbookWithLayouts(table))
  const stored = await deps.db.selectFrom('ledgerRow').selectAll().orderBy('line').execute()
  t.like(stored, [{description, party: 'ร้านริมโขง', unread: null}, {description}, {party: null, amount: 300}])
  t.regex(stored[2]?.unread ?? '', /"party"/)
  t.true((await client.get(path)).text.includes(description))
})

test.serial(
  'a ledger with debit and credit marks reconciles with its net, and its credits are tested as negative',
  async (t) => {
    const {deps, client, page, send, tie} = await desk(t)
    const {headings, rows} = payments(4)
    const cells = [
      [1000, 'S'],
      [1000, 'H'],
      [500, 'S'],
      [70, 'X'],
    ]
    const marked = {headings: [...headings, 'S/H'], rows: rows.map((row, at) => [...row.slice(0, 3), ...cells[at]!])}
    const path = await send(workbookWithLayouts(marked))
    t.regex((await client.get(path)).text, /เป็นยอดสุทธิ 500 บาท.*แถวที่ 5\) ที่ใช้เครื่องหมาย “X”/s)
    for (const [answer, total] of [
      ['unread', 2570_00],
      ['side', 500_00],
    ] as const) {
      await answerImportQuestions(client, path, {'S/H': answer})
      await runJobs(deps)
      t.like(await page(path), {total})
    }
    t.is((await tie(path, {controlTotal: '2,500', controlSource: 'งบทดลอง'})).status, 422)
    t.is((await tie(path, {controlTotal: '500', controlSource: 'งบทดลอง'})).location, path)
    await client.post(`${path}/tests`)
    await runJobs(deps)
    const tests: {kind: string; hits: number}[] = (await page(`${path}/tests`)).groups.flatMap(
      (it: {tests: []}) => it.tests,
    )
    const hits = Object.fromEntries(tests.map(({kind, hits}) => [kind, hits]))
    t.like(hits, {notPositive: 1, unreadCells: 1})
  },
)
