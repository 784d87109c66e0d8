import test, {type ExecutionContext} from 'ava'
import {complaintCategories} from '#modules/integrity'
import type {NewDocket} from '#modules/integrity/docket/docket.actions.ts'
import {wordMediaType} from '#services/documents'
import {type Client, serve} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {readGeneratedReportLines, setRecordsBeginDate} from '../../../support/services/live.ts'

const at = '/integrity/statistics'
const order = {
  serious: true,
  section: 'มาตรา 85 (1)',
  salary: null,
  cutPercent: null,
  cutMonths: null,
  cutAMonth: null,
  replacesStepId: null,
  orderId: null,
}

/** Returns the rows of each statistics table as text, omitting rows whose count is 'ไม่มี' (none). */
async function tablesFor(who: Client, query: string): Promise<Record<string, string[]>> {
  const {tables} = (await who.getJson(`${at}?${query}`)).json() as {tables: {name: string; rows: {text: string}[][]}[]}
  const told = (rows: {text: string}[][]) =>
    rows.filter((row) => row[1]?.text !== 'ไม่มี').map((row) => row.map(({text}) => text).join(' '))
  return Object.fromEntries(tables.map(({name, rows}) => [name, told(rows)]))
}

const sheetFor = async ({url, cookie}: Client, address: string) =>
  (
    await parseSheet(
      new Uint8Array(await (await fetch(url + address, {headers: {cookie: cookie ?? ''}})).arrayBuffer()),
    )
  ).rows.map(({cells}) => cells)

/** Sets up dockets in and around fiscal year 2569, which has ended. */
async function year(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {docket, accused, colleague} = office
  const other = await colleague('ร่วม กระทำ')
  const came = async (
    receivedOn: string,
    entry: Partial<NewDocket> = {},
    against = [accused],
    end: 'ours' | 'closed' = 'ours',
  ) => {
    const made = await docket({receivedOn, ...entry}, against)
    await made.put('screened', {end, proposedOn: receivedOn}, receivedOn)
    return made
  }
  const pair = await came('2025-10-01', {title: '=1+1'}, [accused, other])
  const [one = '', two = ''] = pair.accusedIds
  const replaced = await pair.put('penalty-ordered', {...order, penalty: 'ไล่ออก'}, '2026-01-09', one)
  await pair.put('appealed', {}, '2026-02-01', one)
  await pair.put('appeal-decided', {outcome: 'reduced'}, '2026-06-01', one)
  await pair.put('penalty-ordered', {...order, penalty: 'ปลดออก', replacesStepId: replaced}, '2026-06-10', one)
  await pair.put('discharged', {outcome: 'no-guilt'}, '2026-10-01', two)
  const won = await came('2026-09-30', {category: 'duty', channel: 'web'})
  await won.put('penalty-ordered', {...order, penalty: 'ไล่ออก'}, '2026-10-20', won.accusedIds[0])
  await won.put('appeal-decided', {outcome: 'quashed'}, '2026-12-01', won.accusedIds[0])
  await came('2025-10-31', {}, [], 'closed')
  await came('2026-03-03')
  await (await docket({receivedOn: '2025-11-01'})).put('joined', {docketId: pair.id})
  await came('2025-09-30')
  await docket({receivedOn: '2026-10-01'})
  await docket({receivedOn: '2026-01-01', kind: 'grievance'}, [])
  return {...office, came, pair, auditor: await colleague('ตรวจ ภายใน', ['auditor'])}
}

test('a year’s statistics match an independent count', async (t) => {
  const {head} = await year(t)
  t.deepEqual(await tablesFor(head, 'year=2569'), {
    category: ['ทุจริตหรือเรียกรับผลประโยชน์ 3', 'ละเลยหรือปฏิบัติหน้าที่โดยมิชอบ 1', 'รวม 4'],
    channel: ['หนังสือหรือจดหมาย 3', 'หน้ารับเรื่องของจังหวัด 1', 'รวม 4'],
    outcome: ['อยู่ระหว่างดำเนินการ 1', 'ไม่รับไว้พิจารณา 1', 'ยุติเรื่องหรืองดโทษ 1', 'ลงโทษ 1', 'คำสั่งลงโทษถูกยกเลิก 1', 'รวม 5'],
    penalty: ['ปลดออก 1', 'รวม 1'],
    times: ['รับเรื่องถึงกลั่นกรอง 4 0 0', 'รับเรื่องถึงสั่งลงโทษหรือยุติเรื่อง 2 60 100'],
  })
  t.deepEqual(await tablesFor(head, 'year=2569&report=ita'), {
    corruption: ['ตุลาคม 2568 2 2 ไม่มี', 'มีนาคม 2569 1 ไม่มี 1', 'กันยายน 2569 1 1 ไม่มี', 'รวม 4 3 1'],
  })
  t.regex((await head.get(`${at}/print?year=2566&report=ita&edition=public`)).text, /รวม(<\/td><td[^>]*>ไม่ได้บันทึก){3}/)
  t.regex((await head.get(`${at}/print?year=2569`)).text, /class="secrecy"/)
  t.is((await head.get(`${at}/print?year=2569&as=word`)).headers.get('content-type'), wordMediaType)
  t.regex(JSON.stringify(await sheetFor(head, `${at}/export.xlsx?year=2569&report=ita`)), /"รวม",4,3,1/)
  for (const query of ['year=x&report=y&edition=z', 'year=99999', 'year=2569.5'])
    for (const end of ['', '/print', '/export.xlsx']) t.is((await head.get(`${at}${end}?${query}`)).status, 422, query)
  t.is((await head.get(`${at}?lang=en`)).status, 200)
})

test('the complaint statistics that a user sees do not change when a case that is hidden from that user is added', async (t) => {
  const {head, governor, auditor, came, colleague} = await year(t)
  for (const _ of 'abcde') await came('2026-03-09')
  const queries = [
    'year=2569',
    'year=2569&report=ita',
    'year=2569&edition=public',
    'year=2569&edition=public&report=ita',
  ]
  const seenBy = (who: Client) => Promise.all(queries.map((query) => tablesFor(who, query)))
  const before = [await seenBy(head), await seenBy(auditor)]
  const published = (await seenBy(governor)).slice(2)
  await came('2026-03-10', {}, [head, auditor])
  t.deepEqual([await seenBy(head), await seenBy(auditor)], before)
  t.deepEqual((await seenBy(governor)).slice(2), published, 'or he would find it in what the governor publishes')
  t.is((await tablesFor(governor, 'year=2569')).category?.at(-1), 'รวม 10')
  const idle = await colleague('อื่น ไกลเรื่อง', ['hr-officer'])
  for (const end of ['', '/print', '/export.xlsx', '/ministry.xlsx']) t.is((await idle.get(at + end)).status, 404)
})

test('auditors see complaint statistics only for completed years, as of each year’s last day, without small counts or names', async (t) => {
  const {auditor, came} = await year(t)
  t.deepEqual(await tablesFor(auditor, 'report=ita'), {corruption: ['รวม 4 * *']})
  for (const path of [at, `${at}/print`]) {
    const {text} = await auditor.get(path)
    t.regex(text, /ไม่แสดงตาราง .*“ตามโทษ”/)
    t.notRegex(text, />ตามโทษ</)
  }
  t.is((await tablesFor(auditor, '')).penalty?.at(-1), 'รวม *')
  const later = []
  for (const _ of 'abcdef') later.push(await came('2026-03-09'))
  const ita = await tablesFor(auditor, 'report=ita&edition=own')
  t.deepEqual(ita.corruption, ['รวม 10 * *'], 'a single complaint was finished')
  for (const {put, accusedIds} of later) await put('discharged', {outcome: 'no-guilt'}, '2026-10-05', accusedIds[0])
  t.deepEqual(await tablesFor(auditor, 'report=ita'), ita)
  t.is((await tablesFor(auditor, '')).times?.[0], 'รับเรื่องถึงกลั่นกรอง 0')
  for (const end of ['', '?year=2570', '/print', '/export.xlsx']) t.is((await auditor.get(at + end)).status, 200, end)
  t.like((await auditor.getJson(`${at}?year=2570`)).json(), {figures: null, print: null})
  t.deepEqual(
    [(await auditor.get(`${at}/print?year=2570`)).status, (await auditor.get(`${at}/ministry.xlsx`)).status],
    [404, 404],
  )
})

test('the generated disclosure page shows only the figures of the public version', async (t) => {
  const office = await year(t)
  const {head, auditor, came} = office
  for (const _ of 'abcdef') await came('2026-03-09')
  const live = (await readGeneratedReportLines(office, 'complaint-statistics', 2569)) ?? []
  t.deepEqual(
    live.filter((line) => line.includes('|')).map((line) => line.replaceAll(' |', '')),
    (await tablesFor(auditor, 'report=ita')).corruption,
  )
  t.true(live.includes('รวม | 10 | * | *'))
  await came('2026-03-10', {}, [head])
  t.deepEqual(
    await readGeneratedReportLines(office, 'complaint-statistics', 2569),
    live,
    'the head of HR would find his own docket',
  )
  t.is(await readGeneratedReportLines(office, 'complaint-statistics', 2570), null, 'a year that has not ended')
  await setRecordsBeginDate(office.deps, 'records.complaints', '2022-10-01')
  t.true((await readGeneratedReportLines(office, 'complaint-statistics', 2566))?.includes('รวม | ไม่มี | ไม่มี | ไม่มี'))
})

test('the ministry’s workbook has a row for each accused in readable cases, and each docket’s audit trail records the export', async (t) => {
  const {head, came, pair, deps} = await year(t)
  await came('2026-03-10', {}, [head])
  const [headings = [], ...rows] = await sheetFor(head, `${at}/ministry.xlsx?year=2569`)
  const column = (name: string) => rows.map((row) => row[headings.indexOf(name)] ?? null)
  t.is(rows.length, 4)
  t.deepEqual(column('เรื่อง').slice(0, 2), ['=1+1', '=1+1'])
  t.deepEqual(column('เลขที่เรื่อง').slice(0, 2), [pair.reference, pair.reference])
  t.deepEqual(column('ผลอุทธรณ์').filter(Boolean), ['ลดโทษ', 'ยกเลิกคำสั่งลงโทษ'])
  t.true(column('อุทธรณ์').includes('ไม่มีบันทึกการอุทธรณ์'))
  const told = await deps.db
    .selectFrom('event')
    .select('subjectId')
    .where('type', '=', 'integrity.docket.exported')
    .execute()
  t.is(new Set(told.map(({subjectId}) => subjectId)).size, 3)
})

test('the query count does not grow with the number of dockets', async (t) => {
  const {head, came, deps} = await year(t)
  const queries = countQueries(deps)
  const client = (await serve(t, deps)).as(head.cookie)
  async function asked() {
    await client.get(at)
    queries.reset()
    for (const edition of ['own', 'public']) await client.get(`${at}?year=2569&edition=${edition}`)
    return queries.count()
  }
  const few = await asked()
  for (const _ of 'abc') await came('2026-03-09')
  t.true(few > 5)
  t.is(await asked(), few)
})

test('the public complaint statistics count only corruption and abuse of duty, and name the categories that are excluded', async (t) => {
  const office = await setUpComplaintCaseOffice(t)
  await setRecordsBeginDate(office.deps, 'records.complaints', '2019-10-01')
  const totals: Record<string, string | undefined> = {}
  for (const [index, category] of complaintCategories.entries()) {
    for (const month of '123456') await office.docket({receivedOn: `${2026 - index}-0${month}-10`, category}, [])
    const lines = await readGeneratedReportLines(office, 'complaint-statistics', 2569 - index)
    totals[category] = lines?.find((line) => line.startsWith('รวม |'))?.split(' | ')[1]
    t.regex(String(lines), /“ละเลยหรือปฏิบัติหน้าที่โดยมิชอบ” ไม่รวม.*“ละทิ้งหน้าที่ราชการ”/)
  }
  t.deepEqual(totals, {corruption: '6', duty: '6', conduct: 'ไม่มี', absence: 'ไม่มี', harassment: 'ไม่มี', other: 'ไม่มี'})
})
