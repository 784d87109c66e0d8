import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {readTable} from '#lib/tables'
import {buildContractImportFormat} from '#modules/personnel/contract/contract-import.ts'
import {addDays, formatDay} from '#thai'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {fakeNationalId, treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {createTestPerson} from '../../../support/people.ts'
import {
  followToImportPreview,
  setUpTableImportOffice,
  uploadAndPreview,
  uploadCsvLines,
} from '../../../support/services/sent-tables.ts'

const list = '/personnel/officials/contracts'
const path = `${list}/import`
const heading = 'เลขประจำตัวประชาชน,เลขที่สัญญา,วันเริ่มสัญญา,วันสิ้นสุดสัญญา'
const [first, second, civilServant] = [1, 2, 3].map(fakeNationalId)
const employee = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}

async function office(t: ExecutionContext) {
  const {deps, id, client} = await setUpTableImportOffice(t, 'hr-head')
  const one = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName), {...employee, firstName: 'วีระ'})
  await insertOfficialFromForm(deps, 2, id('สำนักงานจังหวัดมุกดาหาร'), {...employee, firstName: 'มานะ'})
  await insertOfficialFromForm(deps, 3, id(treasuryOfficeName))
  const entries = () => deps.db.selectFrom('officialEntry').selectAll().orderBy('validFrom').orderBy('id').execute()
  const preview = (...lines: string[]) => uploadAndPreview(client, path, lines)
  return {
    ...{deps, id, client, one, entries, preview},
    send: async (...lines: string[]) => (await preview(...lines)).confirm(),
    contracts: async () =>
      (await entries())
        .filter(({supersededAt}) => supersededAt === null)
        .map(({details, validFrom, validTo}) => [validFrom, validTo, ...Object.values(JSON.parse(details))].join()),
  }
}

test('contracts are imported as an office lists them, and the same file again changes nothing', async (t) => {
  const {entries, preview, contracts} = await office(t)
  const lines = [
    'ที่,ชื่อ - สกุล,กลุ่มงาน,สัญญาจ้างเลขที่,ระยะเวลาจ้าง,,ประกันสังคม',
    ',,,,ตั้งแต่,ถึง,',
    '1,นายวีระ ใจดี,กลุ่มงานบริหารทั่วไป,1/2564,1 ต.ค. 2563,30 ก.ย. 2567,มี',
    ',,บริหารทั่วไป,1/2568,1 ต.ค. 2567,30 ก.ย. 2571,มี',
    '2,มานะ ใจดี,บริการ,2/2568,1 พ.ย. 2567,30 ก.ย. 2571,',
  ]
  const shown = await preview(...lines)
  t.is(shown.taken, 3)
  t.deepEqual(await entries(), [])
  await shown.confirm()
  t.deepEqual(await contracts(), [
    '2020-10-01,2024-09-30,1/2564,administration,yes',
    '2024-10-01,2028-09-30,1/2568,administration,yes',
    '2024-11-01,2028-09-30,2/2568,services,',
  ])
  const before = await entries()
  const again = await preview(...lines)
  t.like(again, {taken: 0, rows: {known: [3, 4, 5]}})
  await again.confirm()
  t.deepEqual(await entries(), before)
})

for (const [what, row, expected, note] of [
  ['number', '7/2568,1/10/2567,30/9/2571', '2024-10-01,2028-09-30,7/2568', 'จาก 1/2568 เป็น 7/2568'],
  ['start', '1/2568,1/11/2567,30/9/2571', '2024-11-01,2028-09-30,1/2568', 'จาก 1 ต.ค. 2567 เป็น 1 พ.ย. 2567'],
  ['end', '1/2568,1/10/2567,30/9/2570', '2024-10-01,2027-09-30,1/2568', 'จาก 30 ก.ย. 2571 เป็น 30 ก.ย. 2570'],
  ['period', '1/2568,1/11/2567,30/9/2570', '2024-11-01,2027-09-30,1/2568', 'เป็น 30 ก.ย. 2570'],
] as const)
  test(`a sheet with another ${what} corrects the contract, and keeps what it has no column for`, async (t) => {
    const {send, preview, entries, contracts} = await office(t)
    await send(`${heading},กลุ่มตามลักษณะงาน`, `${first},1/2568,1/10/2567,30/9/2571,เทคนิค`)
    const shown = await preview(heading, `${first},${row}`)
    t.true(shown.notes[0].rows[0].text.includes(note), shown.notes[0].rows[0].text)
    await shown.confirm()
    t.deepEqual(await contracts(), [`${expected},technical,`])
    t.deepEqual((await entries()).map(({deed}) => deed).sort(), ['added', 'corrected'])
  })

test('one sheet moves the day between two contracts, and a renewal that keeps the number is added', async (t) => {
  const {send, preview, contracts} = await office(t)
  await send(heading, `${first},1,1/10/2563,30/9/2565`, `${first},2,1/10/2565,30/9/2567`)
  await send(heading, `${first},1,1/10/2563,31/10/2565`, `${first},2,1/11/2565,30/9/2567`)
  const renewal = await preview(heading, `${first},2,1/10/2567,30/9/2571`)
  t.regex(renewal.notes[0].rows[0].text, /เลขที่ซ้ำกับสัญญา 1 พ\.ย\. 2565/)
  await renewal.confirm()
  t.deepEqual(await contracts(), [
    '2020-10-01,2022-10-31,1,,',
    '2022-11-01,2024-09-30,2,,',
    '2024-10-01,2028-09-30,2,,',
  ])
})

test('all errors of a sheet are shown at once, and nothing is saved', async (t) => {
  const {client, send, contracts} = await office(t)
  await send(heading, `${first},1/2564,1/10/2563,30/9/2567`)
  const {status, text} = await uploadCsvLines(client, path, [
    heading,
    `${first},2/2567,1/1/2567,30/9/2568`,
    `${second},,31/2/2560,30/9/2561`,
    `${second},3,1/10/2563,30/9/2562`,
    `${second},4,1/10/2564,30/9/2566`,
    `${second},5,1/10/2565,30/9/2567`,
    `${second},6,1/10/2568,30/9/2590`,
    `${first},7,1/10/2550,30/9/2551`,
  ])
  t.is(status, 422)
  const errors = new Set(
    text
      .matchAll(/แถว(?:ที่)? (\d+)[^<:]*?(เลขที่สัญญา|วันเริ่มสัญญา|วันสิ้นสุดสัญญา)/g)
      .map(([, row, column]) => `${row} ${column}`),
  )
  t.deepEqual([...errors].sort(), [
    '2 วันเริ่มสัญญา',
    '3 วันเริ่มสัญญา',
    '3 เลขที่สัญญา',
    '4 วันสิ้นสุดสัญญา',
    '5 วันเริ่มสัญญา',
    '6 วันเริ่มสัญญา',
    '7 วันสิ้นสุดสัญญา',
  ])
  t.is((await contracts()).length, 1)
})

test('a clerk’s sheet skips civil servants, strangers and the employees of other agencies', async (t) => {
  const {deps, id, client, contracts} = await office(t)
  const as = async (role: 'agency-hr-clerk' | 'unit-head') =>
    client.as((await createTestPerson(deps, {roles: [role], unitId: id(treasuryOfficeName)})).cookie)
  const rows = [first, second, civilServant, fakeNationalId(99)].map((each) => `${each},1,1/10/2567,30/9/2571`)
  const shown = await uploadAndPreview(await as('agency-hr-clerk'), path, [heading, ...rows])
  t.like(shown, {taken: 1, rows: {unmatched: [3, 4, 5]}})
  await shown.confirm()
  t.is((await contracts()).length, 1)
  const head = await as('unit-head')
  t.is((await head.get(path)).status, 403)
  t.false((await head.get(list)).text.includes(path))
  t.true((await client.get(list)).text.includes(path))
})

test('the exported list imports again in both languages, and changes nothing', async (t) => {
  const {client, send} = await office(t)
  await send(`${heading},ประกันสังคม`, `${first},๑/๒๕๖๘,1/10/2567,30/9/2571,มี`)
  for (const lang of ['th', 'en']) {
    const file = await fetch(`${client.url}${list}/export.xlsx?tab=all&lang=${lang}`, {
      headers: {cookie: client.cookie ?? ''},
    })
    const sent = await client.upload(path, {}, {field: 'file', name: 'ก.xlsx', bytes: await file.bytes()})
    t.like(await followToImportPreview(client, sent), {questions: {length: 0}, taken: 0, rows: {known: [2]}}, lang)
  }
})

test('a period in one cell is imported, and a mere length of time is refused', async (t) => {
  const {client, send, contracts} = await office(t)
  const lines = ['เลขบัตรประชาชน,เลขที่สัญญา,ระยะเวลาจ้าง', `${first},1,1 ต.ค. 2567 - 30 ก.ย. 2571`]
  t.regex((await uploadCsvLines(client, path, [...lines, `${second},2,4 ปี`])).text, /โปรดระบุวันเริ่มและวันสิ้นสุด/)
  await send(...lines)
  t.deepEqual(await contracts(), ['2024-10-01,2028-09-30,1,,'])
})

test('any period in one cell is read as its two days', async (t) => {
  const day = fc.nat(5000).map((days) => addDays('2015-01-01', days))
  const mark = fc.constantFrom(' - ', '-', ' – ', ' ถึง ')
  await fc.assert(
    fc.property(day, day, mark, (validFrom, validTo, between) => {
      const period = [validFrom, validTo].map((each) => formatDay(each, 'th', 'short')).join(between)
      const rows = [
        {row: 1, cells: ['ชื่อ-สกุล', 'เลขที่สัญญา', 'ระยะเวลาจ้าง']},
        {row: 2, cells: ['วีระ ใจดี', '1', period]},
      ]
      const table = readTable([{name: '', from1904: false, rows}], buildContractImportFormat(), {today: '2027-01-15'})
      t.like(table.rows[0]?.values, {validFrom, validTo})
    }),
    {seed: 2570, numRuns: 40},
  )
})

test('the preview names the people of a sheet of national IDs, and lists the new contracts', async (t) => {
  const {send, preview} = await office(t)
  await send(heading, `${first},1/2568,1/10/2567,30/9/2571`)
  const {notes} = await preview(heading, `${first},7/2568,1/10/2567,30/9/2571`, `${second},2/2568,1/11/2567,30/9/2571`)
  t.like(notes, [
    {kind: 'noted', rows: [{name: 'นายวีระ ใจดี'}]},
    {kind: 'added', rows: [{name: 'นายมานะ ใจดี', text: 'สัญญาเลขที่ 2/2568 ตั้งแต่ 1 พ.ย. 2567 ถึง 30 ก.ย. 2571'}]},
  ])
})
