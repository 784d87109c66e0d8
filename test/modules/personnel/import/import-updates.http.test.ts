// A sheet with the national ID and only some columns updates existing files.
import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {importOfficials} from '#modules/personnel'
import {pickOfficialValues} from '#modules/personnel/official/official-row.ts'
import {type PersonnelColumnField, personnelColumnHeading} from '#modules/personnel/workbook/columns.ts'
import {runJobs} from '#services/jobs'
import {changeSetting} from '#services/settings'
import {consoleCaller} from '../../../support/console.ts'
import {
  allWorkbookFields,
  buildPersonnelWorkbook,
  fakeNationalId,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../support/modules/personnel/personnel-file.ts'
import {createTestPerson} from '../../../support/people.ts'
import {setUpTableImportOffice, uploadCsvLines} from '../../../support/services/sent-tables.ts'

const office = 'สำนักงานจังหวัดมุกดาหาร'
const group = 'กลุ่มงานบริหารทรัพยากรบุคคล'
const idHeading = 'เลขประจำตัวประชาชน'
const [first, second, stranger] = [1, 2, 99].map(fakeNationalId)

async function register(t: ExecutionContext, more: PersonnelWorkbookRow = {}) {
  const {deps, id, client, download} = await setUpTableImportOffice(t, 'hr-head')
  const people = [1, 2, 3].map((number) => personnelWorkbookRow(number, {unit: office, ...(number === 1 && more)}))
  await importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(people), {alone: true})
  async function shown({location}: {location: string | null}) {
    await runJobs(deps)
    return (await client.getJson(`${location?.split('?')[0]}?view=all`)).json()
  }
  const upload = async (bytes: Uint8Array) =>
    shown(await client.upload('/personnel/imports', {}, {field: 'file', name: 'ก.xlsx', bytes}))
  return {
    ...{deps, id, client, download, shown, upload},
    send: (...lines: string[]) => upload(Buffer.from(lines.join('\n'))),
    post: async ({href, version}: {href: string; version: number}, noun = 'application') =>
      shown(await client.post(`${href}/${noun}`, {version: String(version)})),
    files: async () =>
      (await deps.db.selectFrom('official').selectAll().orderBy('id').execute()).map((row) =>
        pickOfficialValues(row as Parameters<typeof pickOfficialValues>[0]),
      ),
  }
}

const outcomesOf = ({items}: {items: {outcome: {word: string}}[]}) => items.map(({outcome}) => outcome.word)

/** For each column: a new cell, the values that it must change, and what the official has before. */
const newCells: Record<Exclude<PersonnelColumnField, 'nationalId'>, [string, object?, PersonnelWorkbookRow?]> = {
  title: ['ว่าที่ร้อยตรี'],
  firstName: ['วีระ'],
  surname: ['ขยันยิ่ง'],
  birthDate: ['6/4/2532', {birthDate: '1989-04-06'}],
  enteredOn: ['1/11/2556', {enteredOn: '2013-11-01'}],
  personnelType: ['พนักงานราชการ', {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null}],
  positionNumber: ['77'],
  positionTitle: ['นิติกร'],
  positionType: ['บริหาร', {positionType: 'บริหาร'}, {positionType: 'อำนวยการ', positionLevel: 'ต้น'}],
  positionLevel: ['ชำนาญการพิเศษ'],
  unit: [treasuryOfficeName],
  group: [group],
  salary: ['26,000', {salary: 2_600_000}],
  positionSince: ['1/10/2566', {positionSince: '2023-10-01'}],
  education: ['ปริญญาโท'],
  phone: ['081-234-5678'],
  email: ['new@mukdahan.example'],
  status: ['ลาศึกษาต่อ'],
}

for (const [field, [cell, changed = {[field]: cell}, more]] of Object.entries(newCells))
  test(`a sheet with only the ID and ${field} changes nothing else, and can be undone`, async (t) => {
    const {id, upload, post, files} = await register(t, more)
    const before = await files()
    const bytes = await buildPersonnelWorkbook(
      [{nationalId: first, [field]: cell}],
      ['nationalId', field as PersonnelColumnField],
    )
    const preview = await upload(bytes)
    t.like(preview, {missing: null, reading: {questions: {length: 0}}, items: {length: 1}})
    t.deepEqual(outcomesOf(preview), ['changed'])
    t.true(preview.items[0].name.includes(before[0]?.surname))
    t.deepEqual(await files(), before)
    const applied = await post(preview)
    const expected = field === 'unit' || field === 'group' ? {unitId: id(cell)} : changed
    t.deepEqual(await files(), before.with(0, {...before[0]!, ...expected}))
    t.deepEqual(outcomesOf(await upload(bytes)), ['unchanged'])
    await post(applied, 'reversal')
    t.deepEqual(await files(), before)
  })

test('the preview shows old and new values, and an unknown ID or a bad cell refuses only its row', async (t) => {
  const {client, send, download} = await register(t)
  const preview = await send(
    'เลขบัตรประชาชน,ระดับ,วันที่ดำรงตำแหน่ง',
    `${first},ชพ.,1/10/2569`,
    `${stranger},ชพ.,1/10/2569`,
    `${second},ชพ.,31/2/2569`,
    '12345,ชพ.,1/10/2569',
  )
  t.deepEqual(outcomesOf(preview), ['changed', 'refused', 'refused', 'refused'])
  t.regex(JSON.stringify(preview.items[0]), /"ชำนาญการ".*"ชำนาญการพิเศษ".*1 เม\.ย\. 2565.*1 ต\.ค\. 2569/)
  t.regex(JSON.stringify(preview.items[1]), /ไม่พบเลขประจำตัวประชาชนนี้.*วันเกิด, วันบรรจุ, หน่วยงาน/)
  t.regex((await client.get(`${preview.href}?view=all&lang=en`)).text, /No personnel file has this national ID/)
  t.deepEqual(
    (await download(preview.refusedBook.href)).rows.map(([nationalId]) => nationalId),
    [stranger, second, '12345'],
  )
  t.deepEqual(outcomesOf(await send(`${idHeading},โทรศัพท์`, `${stranger},0812345678`)), ['refused'])
})

test('a title or subheading that names an office or a staff category changes nothing', async (t) => {
  const {send, post, files} = await register(t)
  const before = await files()
  const title = `พนักงานราชการ ${treasuryOfficeName}`
  await post(await send(title, `${idHeading},อีเมล`, treasuryOfficeName, 'ลูกจ้างประจำ', `${first},a@b.example`))
  t.deepEqual(await files(), before.with(0, {...before[0]!, email: 'a@b.example'}))
})

test('a name beside the ID leaves the parts that it lacks, also if it begins like a title', async (t) => {
  const {send} = await register(t, {title: 'นางสาว', firstName: 'นางนวล', surname: 'ใจดี'})
  t.deepEqual(outcomesOf(await send(`${idHeading},ชื่อ`, `${first},นางนวล`)), ['unchanged'])
  t.deepEqual(outcomesOf(await send(`${idHeading},ชื่อ-สกุล`, `${first},นางนวล ใจดี`)), ['unchanged'])
  t.deepEqual(outcomesOf(await send(`${idHeading},ชื่อ-สกุล`, `${first},นางนวล ใจงาม`)), ['changed'])
})

test('a cell that contradicts the rest of the file, or clears a required value, is refused', async (t) => {
  const {send} = await register(t, {unit: treasuryOfficeName})
  for (const [heading, cell] of [
    ['กลุ่มงาน', group],
    ['ประเภทตำแหน่ง', 'ทั่วไป'],
    ['วันบรรจุ', '1/10/2540'],
    ['วันเกิด', '1/10/2550'],
    ['นามสกุล', '-'],
    ['หน่วยงาน', '-'],
    ['ระดับ', '-'],
  ])
    t.deepEqual(outcomesOf(await send(`${idHeading},${heading}`, `${first},${cell}`)), ['refused'], heading)
})

test('a sheet with no recognised column but the ID is unreadable until its other column is explained', async (t) => {
  const {client, send, shown} = await register(t)
  const sent = await send(`${idHeading},ของใหม่`, `${first},ปริญญาโท`)
  t.is(sent.state.word, 'unreadable')
  const {action, form, columns} = sent.reading
  const answer = {version: String(form.version), [columns[1].field.name]: 'education'}
  t.deepEqual(outcomesOf(await shown(await client.post(action, answer))), ['changed'])
})

test('a workbook without its office updates known officials, and adds the others once the office is chosen', async (t) => {
  const {id, client, upload, shown} = await register(t)
  const fields = allWorkbookFields.filter((field) => field !== 'unit' && field !== 'group')
  const known = personnelWorkbookRow(1, {phone: '081-234-5678'})
  t.like(await upload(await buildPersonnelWorkbook([known], fields)), {reading: {questions: {length: 0}}})
  const preview = await upload(await buildPersonnelWorkbook([known, personnelWorkbookRow(99)], fields))
  t.deepEqual(outcomesOf(preview), ['changed', 'refused'])
  const {action, form, questions} = preview.reading
  const answer = {version: String(form.version), [questions[0].field.name]: id(office)}
  t.deepEqual(outcomesOf(await shown(await client.post(action, answer))), ['changed', 'created'])
})

test('the limit of imports.movedRows applies to a sheet of updates', async (t) => {
  const {deps, send} = await register(t)
  await transact(deps, await consoleCaller(deps), (tx) =>
    changeSetting(tx, 'imports.movedRows', {value: 1, from: null, to: null, reason: 'ทดสอบ', version: 0}),
  )
  const lines = [`${idHeading},เงินเดือน`, `${first},26000`]
  t.true((await send(...lines)).can.apply)
  t.like(await send(...lines, `${second},26000`), {can: {apply: false}, orderNeeded: {items: {length: 1}}})
})

test('a sheet of updates gives no position a second holder, but lets two officials swap', async (t) => {
  const {deps, client, send, post, files} = await register(t)
  const {location} = await uploadCsvLines(client, '/personnel/positions/imports', [
    'ประเภทบุคลากร,เลขที่ตำแหน่ง,ชื่อตำแหน่ง,หน่วยงาน,กระทรวง,กรม,ระดับต่ำสุด,ระดับสูงสุด',
    ...[1001, 1002].map(
      (number) =>
        `ข้าราชการ,${number},นักวิชาการเงินและบัญชี,${office},กระทรวงมหาดไทย,สำนักงานปลัดกระทรวงมหาดไทย,ปฏิบัติการ,ชำนาญการ`,
    ),
  ])
  await client.post((await client.getJson(location ?? '')).json().apply.action)
  await runJobs(deps)
  const heading = `${idHeading},เลขที่ตำแหน่ง`
  t.deepEqual(outcomesOf(await send(heading, `${first},1002`)), ['refused'])
  t.deepEqual(outcomesOf(await send(heading, `${second},1002`, `${first},1002`)), ['unchanged', 'refused'])
  t.deepEqual(outcomesOf(await send(heading, `${first},1002`, `${second},1002`)), ['refused', 'unchanged'])
  await post(await send(heading, `${first},1002`, `${second},1001`))
  t.like(await files(), [{positionNumber: '1002'}, {positionNumber: '1001'}])
})

test('a clerk updates only the officials of the own agency, and learns no other name', async (t) => {
  const {deps, id} = await register(t, {unit: treasuryOfficeName})
  const {caller} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: id(treasuryOfficeName)})
  const bytes = Buffer.from(`${idHeading},โทรศัพท์\n${first},0812345678\n${second},0812345678`)
  const report = await importOfficials(deps, caller, bytes)
  t.like(report, {changed: 1, refused: 1, missing: undefined, problems: [{row: 3}]})
  t.notRegex(JSON.stringify(report), /ใจดี/)
})

test('an empty cell changes nothing in any column, and a dash clears a value', async (t) => {
  const employee = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: '', status: 'ลาศึกษาต่อ', group}
  const {send, post, files} = await register(t, employee)
  const before = await files()
  const others = allWorkbookFields.filter((field) => !['nationalId', 'phone', 'birthDate'].includes(field))
  const headings = [idHeading, 'โทรศัพท์', ...others.map(personnelColumnHeading)]
  const empty = ','.repeat(others.length)
  await post(await send(headings.join(), `${first},081-234-5678${empty}`, `${second},-${empty}`))
  t.deepEqual(
    await files(),
    before.with(0, {...before[0]!, phone: '081-234-5678'}).with(1, {...before[1]!, phone: null}),
  )
})

test('the preview of updates says that only a dash deletes, and the result offers no unrelated work', async (t) => {
  const {client, send, upload, post} = await register(t, {phone: '081-234-5678'})
  const page = await send(`${idHeading},โทรศัพท์,ระดับตำแหน่ง`, `${first},-,ชำนาญการพิเศษ`, `${second},,`)
  t.regex(page.cleared.title, /ใส่ขีด/)
  t.regex(page.cleared.items[0].text, /^มี 1 แถวที่ใส่ขีด.*เว้นว่างจะคงค่าเดิม/)
  t.regex(page.apply.follows.join(), /ใส่ขีด/)
  t.regex((await client.get(`${page.href}?lang=en`)).text, /<ins>Senior professional/)
  await client.get(`${page.href}?lang=th`)
  t.like(await post(page), {isOver: true, posts: null})
  const people = [personnelWorkbookRow(4, {unit: office}), personnelWorkbookRow(1, {unit: office, phone: ''})]
  t.not((await post(await upload(await buildPersonnelWorkbook(people)))).posts, null)
})
