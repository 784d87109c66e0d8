import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {universeColumns} from '#modules/audit/planning/universe/universe-columns.ts'
import {buildRawWorkbook} from '../../../../lib/sheets/parse/raw-workbook.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput, insertManyAuditables} from '../../../../support/modules/audit/auditables.ts'

const list = '/audit/universe'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const headings = universeColumns.map(({heading}) => heading)

type Row = Partial<Record<(typeof universeColumns)[number]['field'], ExportCellValue>>

/** A row as it is typed in a workbook. `more` replaces single values. */
const row = (name: string, more: Row = {}): Row => ({
  agencyId: treasury,
  kind: 'โครงการ',
  name,
  budgetSource: 'งบจังหวัด',
  budget: 1_500_000,
  ...more,
})

const fileOf = (rows: readonly Row[]) =>
  writeWorkbook({
    sheet: 'ขอบเขต',
    headings,
    rows: rows.map((each) => universeColumns.map(({field}) => each[field] ?? null)),
  })

const upload = (
  {client}: TestPersonWithClient,
  bytes: Uint8Array,
  name = 'ขอบเขต.xlsx',
  fields: Record<string, string> = {},
) => client.upload(`${list}/import`, {year: '2571', ...fields}, {field: 'file', name, bytes})

type Shown = {row: number; name: string; badge: {label: string}; problems: string[]}

async function preview(t: ExecutionContext, who: TestPersonWithClient, bytes: Uint8Array, name?: string) {
  const sent = await upload(who, bytes, name)
  t.is(sent.status, 303, extractFormErrors(sent.text))
  const path = sent.location ?? ''
  const {items, ...page} = await readPageJson(who, path)
  return {address: path, items: items as Shown[], ...page}
}

const outcomes = (items: Shown[]) =>
  [...items].sort((a, b) => a.row - b.row).map(({badge, problems}) => [badge.label, ...problems])

test('the preview marks each row as new, existing, or rejected with all its errors, and adds nothing', async (t) => {
  const {auditor, id} = await setUpAuditOffice(t)
  await postAndAssertAccepted(t, auditor, list, auditableInput(id(treasury), {name: 'โครงการ ถนน'}))
  const bad = {kind: 'ปราสาท', budgetSource: 'ธนาคาร', budget: 'มาก', lastAuditedOn: '31/2/2568', openFindings: 'สอง'}
  const {items, total, apply} = await preview(
    t,
    auditor,
    await fileOf([
      row('โครงการถนน'),
      row('โครงการใหม่', {lastAuditedOn: {date: '2025-03-15'}, openFindings: 2, disbursed: 0}),
      row('โครงการ ใหม่'),
      row('', {agencyId: 'กรมที่ไม่มี', ...bad}),
      row('งานของฝ่าย', {agencyId: 'ฝ่ายบริหารทั่วไป'}),
      row('กองทุนไร้ที่มา', {kind: 'กองทุน/เงินนอกงบประมาณ', budgetSource: null, disbursed: 2_000_000}),
    ]),
  )
  t.is(total, 6)
  t.is(apply.label, 'นำเข้า 1 เรื่อง')
  const found = outcomes(items)
  t.deepEqual(found.slice(0, 3), [['มีอยู่แล้ว'], ['ใหม่'], ['ไม่รับ', 'ชื่อโครงการ/กิจกรรม: ซ้ำกับแถวก่อนหน้าในไฟล์เดียวกัน']])
  const columns = found.slice(3).map(([, ...problems]) => problems.map((problem) => problem?.split(':')[0]).sort())
  t.deepEqual(columns, [
    ['ข้อตรวจพบค้าง', 'งบประมาณ (บาท)', 'ชื่อโครงการ/กิจกรรม', 'ตรวจครั้งล่าสุด', 'ประเภท', 'หน่วยรับตรวจ', 'แหล่งเงิน'],
    ['หน่วยรับตรวจ'],
    ['เบิกจ่ายแล้ว (บาท)', 'แหล่งเงิน'],
  ])
  t.regex(found[4]?.[1] ?? '', /มีหน่วยงานชื่อ “ฝ่ายบริหารทั่วไป” หลายแห่ง/)
  t.is((await readPageJson(auditor, `${list}?year=2571`)).total, 1, 'nothing has happened yet')
})

test('applying an import adds each new row once and skips the rejected rows', async (t) => {
  const {auditor, governor} = await setUpAuditOffice(t)
  const {address} = await preview(t, auditor, await fileOf([row('หนึ่ง'), row('สอง', {kind: 'ปราสาท'}), row('สาม')]))
  t.is((await governor.client.post(`${address}/application`)).status, 403, 'the governor reads, and drafts nothing')
  const submission = newId()
  for (let twice = 0; twice < 2; twice += 1)
    await postAndAssertAccepted(t, auditor, `${address}/application`, {submission})
  const {items} = await readPageJson(auditor, `${list}?year=2571`)
  t.deepEqual(items.map(({name}: {name: string}) => name).sort(), ['สาม', 'หนึ่ง'].sort())
  t.is((await auditor.client.post(`${address}/application`)).status, 409)
  t.is((await auditor.client.post(`${address}/removal`)).status, 409)
  const after = await auditor.client.get(address)
  t.regex(after.text, /นำเข้าข้อมูลปีงบประมาณ 2571 แล้ว/)
  t.notRegex(after.text, /application"/)
})

test('discarding an import deletes its preview and adds no auditable areas, and users outside the audit unit cannot access the import', async (t) => {
  const {auditor, staff} = await setUpAuditOffice(t)
  const {address} = await preview(t, auditor, await fileOf([row('หนึ่ง')]))
  const outsider = await staff('hr-head', 'ฝ่ายบุคคล')
  for (const path of [address, `${list}/import`, `${list}/import/example.xlsx`])
    t.true([403, 404].includes((await outsider.client.get(path)).status), path)
  t.true([403, 404].includes((await upload(outsider, await fileOf([row('หนึ่ง')]))).status))
  t.is((await outsider.client.post(`${address}/removal`)).status, 404)
  await postAndAssertAccepted(t, auditor, `${address}/removal`)
  t.is((await auditor.client.get(address)).status, 404)
  t.is((await readPageJson(auditor, `${list}?year=2571`)).total, 0)
})

test('an unreadable or empty file, or one that lacks a column, is rejected with an error at the file field', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const lacking = writeWorkbook({sheet: 'x', headings: ['หน่วยรับตรวจ', 'งบประมาณ'], rows: [['ก', 1]]})
  const refused = await upload(auditor, await lacking)
  t.is(refused.status, 422)
  t.regex(refused.text, /ประเภท, ชื่อโครงการ\/กิจกรรม/)
  const told: [Uint8Array, RegExp][] = [
    [await fileOf([]), /ไม่มี/],
    [Buffer.from('%PDF-1.7 แผน'), /./],
    [Buffer.from([0x50, 0x4b, 3, 4, 1, 2, 3]), /./],
    [Buffer.from(''), /./],
  ]
  for (const [bytes, labels] of told) {
    const sent = await upload(auditor, bytes)
    t.true(sent.status >= 400 && sent.status < 500, String(sent.status))
    t.regex(extractFormErrors(sent.text), labels)
    t.regex(sent.text, /href="#f-file"/)
  }
  t.is((await auditor.client.post(`${list}/import`, {year: '2571'})).status, 422, 'no file at all')
  t.is((await upload(auditor, await fileOf([row('ก')]), 'x.xlsx', {year: 'ปีหน้า'})).status, 422)
})

test('the import accepts title rows above the headings, alternative headings and CSV files', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const titled = await writeWorkbook({
    sheet: 'x',
    headings: ['ขอบเขตงานตรวจสอบทั้งหมด'],
    rows: [['ปีงบประมาณ 2571'], ['ส่วนราชการ', 'ประเภท', 'โครงการ', 'วงเงิน'], [treasury, 'การเงินและบัญชี', 'งานบัญชี', 100]],
  })
  t.deepEqual(outcomes((await preview(t, auditor, titled)).items), [['ใหม่']])
  const csv = Buffer.from(`หน่วยงาน;ประเภท;ชื่อ;วงเงิน\n${treasury};การใช้ยานพาหนะ;รถ;"1,200.50"\n`)
  t.deepEqual(outcomes((await preview(t, auditor, csv, 'ขอบเขต.csv')).items), [['ใหม่']])
})

test('an uncalculated formula and an error cell are reported as row errors', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const text = (value: string) => `<c t="inlineStr"><is><t>${value}</t></is></c>`
  const heads = ['หน่วยรับตรวจ', 'ประเภท', 'ชื่อโครงการ/กิจกรรม', 'งบประมาณ (บาท)'].map(text).join('')
  const start = [treasury, 'การเงินและบัญชี'].map(text).join('')
  const rows = [
    `<row>${heads}</row>`,
    `<row>${start}${text('สูตร')}<c><f>1+1</f></c></row>`,
    `<row>${start}${text('ผิดพลาด')}<c t="e"><v>#REF!</v></c></row>`,
    `<row>${start}${text('คำนวณแล้ว')}<c><f>1+1</f><v>2</v></c></row>`,
  ]
  const {items} = await preview(t, auditor, await buildRawWorkbook({sheets: [{name: 'ก', rows: rows.join('')}]}))
  const [formula, error, calculated] = outcomes(items)
  t.deepEqual([formula?.length, error?.length, calculated], [2, 2, ['ใหม่']])
  for (const told of [formula?.[1], error?.[1]]) t.regex(told ?? '', /^งบประมาณ \(บาท\): /)
})

test('re-importing an export marks every row as existing, in either language', async (t) => {
  const {deps, unit, auditor, id} = await setUpAuditOffice(t)
  const {cookie, client} = auditor
  const kinds = [
    'project',
    'fund',
    'finance',
    'procurement',
    'assets',
    'vehicles',
    'advances',
    'information-system',
    'duty',
  ]
  const sources = ['province', 'cluster', 'interior', 'department', 'advance', 'off-budget']
  await insertManyAuditables(deps, unit, 60, (at, agencies) => ({
    agencyId: agencies[at % agencies.length] ?? '',
    kind: kinds[at % kinds.length] ?? '',
    budgetSource: sources[at % sources.length] ?? '',
    name: ['=1+1', `โครงการ ${at}`, `"งาน", ${at}`][at % 3] ?? '',
    budget: at === 0 ? 0 : at * 12_345,
    disbursed: at,
    lastAuditedOn: at % 2 ? '2025-03-31' : null,
    openFindings: at,
    detail: 'บรรทัดหนึ่ง\nบรรทัดสอง',
  }))
  await postAndAssertAccepted(t, auditor, list, auditableInput(id(treasury)))
  for (const lang of ['th', 'en']) {
    const response = await fetch(`${client.url}${list}/export.xlsx?year=2571&lang=${lang}`, {headers: {cookie}})
    const {items, total, apply} = await preview(t, auditor, Buffer.from(await response.arrayBuffer()))
    t.is(total, 61)
    t.deepEqual([...new Set(outcomes(items).map((each) => each.join(' ')))], ['มีอยู่แล้ว'], lang)
    t.is(apply, null)
  }
})

test('five thousand rows can be previewed and imported', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const rows = Array.from({length: 5000}, (_, at) => row(`โครงการที่ ${at}`, {detail: 'รายละเอียด'.repeat(20)}))
  const {address, total} = await preview(t, auditor, await fileOf(rows))
  t.is(total, 5000)
  const page = await auditor.client.get(address)
  t.regex(page.text, /4,500/, 'the page shows the first of them and says how many more')
  await postAndAssertAccepted(t, auditor, `${address}/application`)
  t.is((await readPageJson(auditor, `${list}?year=2571`)).total, 5000)
})

test('a file with more than the 20,000 items allowed per year is rejected', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const rows = Array.from({length: 20_001}, (_, at) => row(`โครงการที่ ${at}`))
  const sent = await upload(auditor, await fileOf(rows))
  t.is(sent.status, 422)
  t.regex(extractFormErrors(sent.text), /20,000/)
})

test('the preview names the differing column when an existing item has another budget', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const {address} = await preview(t, chief, await fileOf([row('ฝาย'), row('ถนน')]))
  await postAndAssertAccepted(t, chief, `${address}/application`)
  const {reading} = await preview(t, chief, await fileOf([row('ฝาย'), row('ถนน', {budget: 9000})]))
  t.like(reading.notes, [{kind: 'differs', rows: [{name: 'ถนน', text: 'ต่างกันที่ งบประมาณ (บาท)'}]}, {kind: 'known'}])
})
