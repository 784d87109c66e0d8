import test, {type ExecutionContext} from 'ava'
import type {Writer} from '#core'
import {newId} from '#lib'
import {readTable} from '#lib/tables'
import {buildUniverseImportDefinition} from '#modules/audit/planning/universe/universe-reading.ts'
import {buildUnitColumnAllowedValues, loadUnitDirectoryOnDate, toImportUnits} from '#modules/personnel'
import {onceOf} from '../../../../support/database.ts'
import {answerImportQuestions, layoutCombinations} from '../../../../support/formats/table-answers.ts'
import {
  applyTableLayouts,
  type Layout,
  readCleanTable,
  readSampleSpreadsheet,
  tableLayouts,
  writeThirdPartyWorkbook,
} from '../../../../support/formats/table-forms.ts'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'

const once = onceOf(test)
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const csv = (...lines: string[]) => Buffer.from(lines.join('\n'))

async function desk(t: ExecutionContext) {
  const office = await setUpAuditOffice(t)
  const send = async (bytes: Uint8Array, {client} = office.auditor) =>
    (await client.upload('/audit/universe/import', {year: '2570'}, {field: 'file', name: 'ก.xlsx', bytes})).location ??
    ''
  async function rowsAt(
    address: string | null,
  ): Promise<{input?: object; agency: string; problems?: {column: string}[]}[]> {
    const query = office.deps.db
      .selectFrom('universeImport')
      .select('content')
      .where('id', '=', address?.slice(-26) ?? '')
    return JSON.parse((await query.executeTakeFirstOrThrow()).content)
  }
  return {...office, send, rowsAt}
}

once('each sample audit universe workbook imports with the expected row errors', async (t) => {
  const {send, rowsAt} = await desk(t)
  const good = ['', '', '', '', '']
  const name = 'ชื่อโครงการ/กิจกรรม'
  const budget = 'งบประมาณ (บาท)'
  for (const [file, wrong] of Object.entries({
    '71-universe-control': good,
    '72-universe-title-and-total': good,
    '73-universe-everyday-words': ['', budget, 'ตรวจครั้งล่าสุด', 'หน่วยรับตรวจ', 'แหล่งเงิน'],
    '74-universe-errors': [name, budget, name, '', ''],
    '75-universe-agency-merged': good,
  })) {
    const rows = await rowsAt(await send(readSampleSpreadsheet(`${file}.xlsx`)))
    t.deepEqual(
      rows.map(({problems = []}) => problems.map(({column}) => column).join()),
      wrong,
      file,
    )
    t.like(rows[2], {agency: health})
  }
})

once('the example file yields the same items in every layout and combination of layouts', async (t) => {
  const {deps, auditor, send, rowsAt} = await desk(t)
  const example = await fetch(`${auditor.client.url}/audit/universe/import/example.xlsx`, {
    headers: {cookie: auditor.cookie},
  })
  const {headings} = await readCleanTable(await example.bytes())
  const clean = {headings, rows: (await readCleanTable(readSampleSpreadsheet('71-universe-control.xlsx'))).rows}
  const inputs = async (...forms: Layout[]) =>
    (await rowsAt(await send(writeThirdPartyWorkbook(applyTableLayouts(clean, forms))))).map(({input}) => input)
  const wanted = await inputs()
  t.like(wanted[0], {budget: 485_000_000, lastAuditedOn: '2024-05-14', contract: '12/2569'})
  for (const layout of tableLayouts) t.deepEqual(await inputs(layout), wanted, layout)
  t.like(
    (await readPageJson(auditor, await send(writeThirdPartyWorkbook(applyTableLayouts(clean, ['sheets']))))).items[3],
    {row: 2, sheet: 'ชุด 2'},
  )
  const form = buildUniverseImportDefinition(
    buildUnitColumnAllowedValues(toImportUnits((await loadUnitDirectoryOnDate(deps.db)).values(), () => true)).unit,
  )
  const values = (forms: Layout[]) =>
    readTable(applyTableLayouts(clean, forms), form, {today: '2026-12-01'}).rows.map((row) => row.values)
  for (const forms of layoutCombinations) t.deepEqual(values(forms), values([]), forms.join())
})

once('agencies are read from subheading rows or the title, and a missing type column prompts for a type', async (t) => {
  const {auditor, id, send, rowsAt} = await desk(t)
  const between = await send(csv('ชื่อ,ประเภท,วงเงิน', treasury, 'ก,Assets,1', `2. ${health}`, 'ข,Assets,2'))
  t.like(await rowsAt(between), [{input: {agencyId: id(treasury)}}, {input: {agencyId: id(health)}}])
  const titled = await send(csv(`โครงการของ${health},,`, 'โครงการ,แหล่งงบ,วงเงิน', 'ก,งบจังหวัด,1'))
  const {location} = await answerImportQuestions(auditor.client, titled, {ประเภท: 'project'})
  t.like(await rowsAt(location), [{agency: health, input: {kind: 'project'}}])
})

once('columns in millions or percentages are not read as baht', async (t) => {
  const {send, rowsAt} = await desk(t)
  const file = csv('หน่วยงาน,ประเภท,ชื่อ,งบประมาณ (ล้านบาท),เบิกจ่าย (ร้อยละ),ผลการเบิกจ่าย (%)', `${health},Assets,ก,4.85,2,2`)
  t.like(await rowsAt(await send(file)), [{input: {budget: null, disbursed: null}}])
})

test('the import asks once what an unknown heading or value means, and remembers the answer for auditors but not for other roles', async (t) => {
  const {auditor, chief, staff, id, send} = await desk(t)
  const {client} = auditor
  const file = csv('หน่วยงาน,ประเภท,สิ่งที่จะดู', 'สสจ.,Assets,ก', 'สสจ.,Assets,ข', `${treasury},Assets,ค`)
  const asking = await send(file)
  const address = (await answerImportQuestions(client, asking, {สิ่งที่จะดู: 'name'})).location ?? ''
  const {reading, apply} = await readPageJson(auditor, address)
  t.like(reading.questions, {length: 1, 0: {value: 'สสจ.', rows: 2}})
  t.is((await answerImportQuestions(client, address, {'สสจ.': id(health)})).location, address)
  t.is(
    (await client.post(apply.action, {version: String(apply.form.version)})).status,
    409,
    'he saw one item, not three',
  )
  const again = await readPageJson(chief, await send(file, chief))
  t.like(again, {apply: {label: 'นำเข้า 3 เรื่อง'}, reading: {questions: {length: 0}}})
  await chief.client.post(again.discard.action)
  t.is((await chief.client.get(again.reading.action)).status, 404)
  t.is((await client.post(apply.action, {version: '2'})).status, 303)
  t.is((await answerImportQuestions(client, asking)).status, 409, 'what was applied is not read again')
  const {items} = await readPageJson(chief, '/settings/words')
  t.is(items.length, 2)
  const hr = await staff('hr-head', 'ฝ่ายบุคคล')
  t.deepEqual((await readPageJson(hr, '/settings/words')).items, [])
  for (const path of [items[0].href, asking]) t.is((await hr.client.get(path)).status, 404)
})

once('an import preview can be opened even if the uploaded file was not stored with it', async (t) => {
  const {deps, auditor, send} = await desk(t)
  const address = await send(readSampleSpreadsheet('71-universe-control.xlsx'))
  const problems = [{column: 'ประเภท', message: {key: 'audit.import.kindUnknown', values: {kind: 'ก'}}}]
  const content = JSON.stringify([{row: 2, name: 'ก', agency: health, outcome: 'refused', problems}])
  const id = newId()
  await (deps.db as Writer).updateTable('universeImport').set({id, content}).execute()
  const old = address.slice(0, -26) + id
  t.regex((await auditor.client.get(old)).text, /ไม่พบประเภท “ก”/)
  t.is((await auditor.client.post(`${old}/removal`)).status, 303)
})
