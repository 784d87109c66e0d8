import test, {type ExecutionContext} from 'ava'
import {can, type Role} from '#core'
import {importOfficials} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {applyTableLayouts, readCleanTable, writeThirdPartyWorkbook} from '../../../support/formats/table-forms.ts'
import {
  buildPersonnelWorkbook,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const unknown = () =>
  buildPersonnelWorkbook([
    personnelWorkbookRow(1, {unit: 'ตึกสอง'}),
    personnelWorkbookRow(2, {unit: 'ตึก สอง'}),
    personnelWorkbookRow(3),
  ])

async function desk(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const nobody = await serve(t, deps)
  const as = async (role: Role, unit = 'จังหวัดมุกดาหาร') =>
    nobody.as((await createTestPerson(deps, {roles: [role], unitId: id(unit)})).cookie)
  async function page(client: Client, address: string | null) {
    await runJobs(deps)
    return (await client.getJson(address ?? '')).json()
  }
  const send = async (client: Client, bytes: Uint8Array) =>
    page(client, (await client.upload('/personnel/imports', {}, {field: 'file', name: 'ก.xlsx', bytes})).location)
  return {deps, id, as, page, send, hr: await as('hr-officer')}
}

type Seen = {reading: {action: string; form: {version: number}; questions: {field: {name: string}}[]}}

const answer = (client: Client, {reading: {action, form, questions}}: Seen, value: string, more = '') =>
  client.post(action + more, {version: String(form.version), [questions[0]?.field.name ?? '']: value})

test('the import asks once what an unknown value means; the answer is reused for colleagues’ imports and can be changed or deleted in the settings', async (t) => {
  const {id, as, page, send, hr} = await desk(t)
  const first = await send(hr, await unknown())
  t.like(first, {counts: {created: 1, refused: 2}, reading: {questions: {length: 1, 0: {value: 'ตึกสอง', rows: 2}}}})
  t.is(first.state.label, 'รอคำตอบ')
  t.regex(first.apply.follows.join(), /คำถามที่ไม่ได้ตอบ 1 ข้อ/)
  t.like((await page(hr, (await answer(hr, first, id(treasuryOfficeName))).location)).counts, {created: 3, refused: 0})
  const colleague = await as('hr-head')
  const unitRead = async () => (await send(colleague, await unknown())).items[0].facts.at(-1)
  t.is(await unitRead(), treasuryOfficeName)
  const [word] = (await page(colleague, '/settings/words')).items
  t.like(word, {name: 'ตึกสอง', answer: treasuryOfficeName})
  t.is((await colleague.post(word.href, {answer: 'x', version: '1'})).status, 422)
  await colleague.post(word.href, {answer: id(health), version: '1'})
  t.is(await unitRead(), health)
  t.is((await hr.post(word.href, {answer: 'forget', version: '1'})).status, 409)
  await hr.post(word.href, {answer: 'forget', version: '2'})
  t.is((await send(hr, await unknown())).reading.questions.length, 1)
})

test('an agency’s saved import choices apply only to that agency, and only the uploader can answer an import’s questions', async (t) => {
  const {id, as, page, send, hr} = await desk(t)
  const clerk = await as('agency-hr-clerk', treasuryOfficeName)
  const other = await as('agency-hr-clerk', health)
  const head = await as('hr-head')
  const sent = await send(clerk, await unknown())
  t.is((await answer(clerk, sent, id(health))).status, 422, 'an office beyond his reach is no choice')
  for (const client of [other, head]) {
    t.is((await client.get(sent.reading.action)).status, 404)
    for (const more of ['', '/draft']) t.is((await answer(client, sent, id(treasuryOfficeName), more)).status, 404)
    t.deepEqual((await page(client, '/tables')).items, [])
  }
  t.false((await page(head, sent.href)).reading.can.answer)
  await answer(clerk, sent, id(treasuryOfficeName))
  const [word] = (await page(clerk, '/settings/words')).items
  t.deepEqual((await page(other, '/settings/words')).items, [])
  t.is((await other.post(word.href, {answer: 'forget', version: '1'})).status, 404)
  t.is((await send(hr, await unknown())).counts.refused, 2)
})

test('a stale tab can neither overwrite an answer nor apply the import, and an applied import accepts no answers', async (t) => {
  const {id, page, send, hr} = await desk(t)
  const old = await send(
    hr,
    await buildPersonnelWorkbook([
      personnelWorkbookRow(1, {unit: 'ตึกสอง'}),
      personnelWorkbookRow(2, {unit: 'ตึกสาม'}),
      personnelWorkbookRow(3),
    ]),
  )
  await answer(hr, old, id(treasuryOfficeName))
  const now = await page(hr, old.href)
  t.is((await answer(hr, old, id(health))).status, 409)
  t.is((await hr.post(`${old.href}/application`, {version: String(old.version)})).status, 409)
  await hr.post(`${old.href}/application`, {version: String(now.version)})
  t.false((await page(hr, old.href)).reading.can.answer)
  t.is((await answer(hr, now, id(health))).status, 409)
  t.is((await page(hr, '/settings/words')).items.length, 1)
})

test('a workbook with a missing heading is read once the user maps the column, and rows are labelled with their sheet', async (t) => {
  const {deps, page, send, hr} = await desk(t)
  const {headings, rows} = await readCleanTable(
    await buildPersonnelWorkbook([personnelWorkbookRow(1), personnelWorkbookRow(2, {salary: 'x'})]),
  )
  const renamed = headings.map((each) => (each === 'วันบรรจุ' ? 'เริ่มนับอายุงาน' : each))
  const sent = await send(hr, writeThirdPartyWorkbook(applyTableLayouts({headings: renamed, rows}, ['sheets'])))
  t.like(sent, {state: {word: 'unreadable'}, reading: {questions: [{column: 'เริ่มนับอายุงาน'}]}})
  await answer(hr, sent, 'enteredOn')
  const read = await page(hr, `${sent.href}?view=all`)
  t.like(read.items, [
    {row: 2, sheet: 'ชุด 1'},
    {row: 2, sheet: 'ชุด 2'},
  ])
  t.is((await hr.get(read.refusedBook.href)).status, 200)
  await hr.post(`${sent.href}/removal`, {version: String(read.version)})
  t.deepEqual(await deps.db.selectFrom('sentTable').select('id').execute(), [])
})

test('the import preview counts the stored values that empty cells would delete', async (t) => {
  const {deps, send, hr} = await desk(t)
  const caller = await consoleCaller(deps)
  await importOfficials(deps, caller, await buildPersonnelWorkbook([personnelWorkbookRow(1), personnelWorkbookRow(2)]))
  const emptied = await buildPersonnelWorkbook([
    personnelWorkbookRow(1, {phone: null}),
    personnelWorkbookRow(2, {phone: '-'}),
    personnelWorkbookRow(3, {phone: null}),
  ])
  const sent = await send(hr, emptied)
  t.regex(sent.cleared.items[0].text, /2 แถวที่เว้นช่องโทรศัพท์ว่าง/)
  t.regex(sent.apply.follows.join(), /ลบโทรศัพท์เดิมของบุคลากร 2 คน/)
  t.like((await importOfficials(deps, caller, emptied, {dryRun: true})).warnings, [{column: 'โทรศัพท์'}])
})

test('a user can read a table that they uploaded only while their role covers its subject area, such as audit or personnel', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const {caller, accountId} = await createTestPerson(deps, {roles: ['auditor'], unitId: id('จังหวัดมุกดาหาร')})
  const reads = (area: string) =>
    can(caller.ability, 'read', 'SentTable', {area, accountId, unitId: id('หน่วยงานตรวจสอบภายใน')})
  t.deepEqual(['audit', 'personnel'].map(reads), [true, false])
})

test('skipping a recognised column applies only to that upload, and can be undone', async (t) => {
  const {page, send, hr} = await desk(t)
  const bytes = await buildPersonnelWorkbook([personnelWorkbookRow(1)])
  const sent = await send(hr, bytes)
  const birth = ({reading}: typeof sent): Seen => ({reading: {...reading, questions: [reading.columns[4]]}})
  await answer(hr, birth(sent), 'unread')
  const lacking = await page(hr, sent.href)
  t.deepEqual([lacking.counts.read, (await send(hr, bytes)).counts.read], [0, 1])
  await answer(hr, birth(lacking), 'birthDate')
  t.is((await page(hr, sent.href)).counts.read, 1)
  t.deepEqual((await page(hr, '/settings/words')).items, [])
})

test('the preview shows a new official’s salary, so that a typing error is noticed before the import', async (t) => {
  const {send, hr} = await desk(t)
  const {items} = await send(hr, await buildPersonnelWorkbook([personnelWorkbookRow(1, {salary: 28_500})]))
  t.like(items[0].figures, [{column: 'เงินเดือน', value: '28,500'}])
})
