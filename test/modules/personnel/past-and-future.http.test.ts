import {read as readWorkbook, utils} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {pluckIds} from '#lib'
import {
  importOfficials,
  listUnitStaff,
  loadOfficialPositionsOnDate,
  loadPositionHoldersOnDate,
} from '#modules/personnel'
import {withdrawDatedRow} from '#modules/personnel/official/dated-withdrawal.actions.ts'
import {officialsSheet} from '#modules/personnel/official/list/list.export.ts'
import {addPositions} from '#modules/personnel/position/position.actions.ts'
import {buildNewPositionRow} from '#modules/personnel/position/position.ts'
import {staffList} from '#modules/personnel/roster/roster.list.ts'
import {createListSheetLoader, exportSheetFile} from '#services/lists'
import {consoleCaller} from '../../support/console.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../support/modules/personnel/leave.ts'
import {newOfficialInput, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {positionInput} from '../../support/modules/personnel/positions.ts'
import {readReportLines} from '../../support/pages/report-lines.ts'
import {createTestPerson} from '../../support/people.ts'

const treasuryName = 'สำนักงานคลังจังหวัดมุกดาหาร'
const rosterSheet = createListSheetLoader(staffList)
const healthName = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

async function setUp(t: ExecutionContext) {
  const office = await setUpOfficeForLeaveTests(t)
  const hr = await office.as({roles: ['hr-head'], unitId: office.province})
  const health = office.named(healthName).id
  const change = async (fields: Record<string, string>) =>
    t.is((await postOfficialCorrection(hr, office.id, fields)).status, 303)
  return {
    ...office,
    hr,
    health,
    move: () => change({unitId: health, postingManner: 'change', postingSince: '1/12/2569'}),
    leave: () => change({status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '11/1/2570'}),
    read: async (path: string) => (await hr.getJson(path)).json(),
  }
}

test('sick days stay with the office where they were taken, after the official has moved and left the service', async (t) => {
  const {deps, id, hr, treasury, health, move, leave, read} = await setUp(t)
  await insertTestLeave(deps, id, ['sick', '2026-11-09', '2026-11-13'])
  await insertTestLeave(deps, id, ['sick', '2026-11-30', '2026-12-02'])
  await move()
  await leave()
  const sickDays = async (query: string) =>
    (await readReportLines(hr, `/personnel/leave/officials/export.xlsx?${query}`))
      .slice(1)
      .filter((line) => !/^(,|"?\* )/.test(line))
      .map((line) =>
        line
          .split(',')
          .filter((_, at) => at === 1 || at === 3)
          .join(' '),
      )
  t.deepEqual(await sickDays('year=2570'), [`${treasuryName} 6`, `${healthName} 2`])
  t.deepEqual(await sickDays(`year=2570&unit=${treasury}`), [`${treasuryName} 6`])
  t.deepEqual(await sickDays(`year=2570&unit=${health}`), [`${healthName} 2`])
  t.deepEqual(await sickDays('year=2569'), [`${treasuryName} `])
  t.deepEqual(await sickDays(`year=2569&unit=${health}`), [])
  t.deepEqual(await sickDays('year=2571'), [])
  t.regex((await hr.get('/personnel/leave/officials')).text, /1 ต\S+ (พ\.ศ\. )?2569 ถึง 30 พ/)
  const offices = async (half: string) =>
    (await read(`/personnel/leave/totals/${half}`)).items.map(({unit}: {unit: string}) => unit)
  t.deepEqual(await offices('2026-04-01'), [treasuryName])
  t.deepEqual(await offices('2026-10-01'), [healthName])
})

test('an agency keeps its own time of an official who has moved, and sees nothing of the other agency’s', async (t) => {
  const {deps, id, as, clerk, health, move} = await setUp(t)
  const newClerk = await as({roles: ['agency-hr-clerk'], unitId: health})
  const stranger = await insertTestOfficial(deps, health)
  await insertTestLeave(deps, id, ['sick', '2026-03-09', '2026-03-10'])
  await insertTestLeave(deps, id, ['vacation', '2026-11-09', '2026-11-10'])
  await insertTestLeave(deps, id, ['sick', '2026-12-14', '2026-12-16'])
  await move()
  const read = async (client: typeof clerk, path: string) => (await client.getJson(`/personnel/${path}`)).json()
  const ids = async (client: typeof clerk, path: string) => pluckIds((await read(client, path)).items)
  const {items} = await read(clerk, 'leave/officials?year=2570')
  t.is(items.length, 1)
  t.like(items, [{id, href: null, vacation: 2, sick: null, left: null}])
  t.like((await read(clerk, 'leave/officials?year=2569')).items, [{id, sick: 2}])
  t.false((await clerk.get('/personnel/leave/officials')).text.includes(healthName))
  for (const path of [`officials/${id}`, `leave/officials/${id}`])
    t.is((await clerk.get(`/personnel/${path}`)).status, 404)
  for (const path of ['leave/officials?year=2569', 'leave/totals/2026-04-01', 'officials?asOf=30/9/2569'])
    t.deepEqual(await ids(newClerk, path), [stranger], path)
  for (const client of [clerk, newClerk]) t.is((await read(client, 'officials?asOf=30/9/2569&countBy=agency')).total, 1)
  t.deepEqual(await ids(clerk, 'officials?asOf=30/9/2569'), [])
  t.true((await clerk.get('/personnel/officials?asOf=30/9/2569')).text.includes(`ได้แก่ ${items[0].name}`))
})

test('the leave table counts an official with two offices once, and a search finds only those who served in the year', async (t) => {
  const {move, leave, read} = await setUp(t)
  await move()
  await leave()
  const {summary} = await read('/personnel/leave/officials?countBy=agency')
  t.like(summary.lines, [{count: 1}, {count: 1}])
  t.deepEqual([summary.total.count, summary.total.cells.at(-1).value], [1, 1])
  const surname = encodeURI((await read('/personnel/leave/officials')).items[0].name.split(' ').at(-1))
  t.is((await read(`/personnel/leave/officials?year=2570&q=${surname}`)).items.length, 2)
  t.is((await read(`/personnel/leave/officials?year=2571&q=${surname}`)).items.length, 0)
})

test('a unit’s staff of a date or a period are those who served there then, up to their retirement', async (t) => {
  const {deps, id, treasury, health, move, leave} = await setUp(t)
  await move()
  await leave()
  const retiree = await insertTestOfficial(deps, health, {birthDate: '1966-03-05'})
  const staff = async (unitId: string, from: string, to = from) =>
    (await listUnitStaff(deps.db, [unitId], {from, to})).map((row) => row.id)
  t.deepEqual(await staff(treasury, '2026-11-30'), [id])
  t.deepEqual(await staff(treasury, '2026-12-01'), [])
  t.deepEqual(await staff(health, '2026-09-30'), [retiree])
  t.deepEqual(await staff(health, '2026-10-01', '2026-11-30'), [])
  t.deepEqual(await staff(health, '2026-10-01', '2027-09-30'), [id])
  t.deepEqual(await staff(health, '2027-01-10'), [id])
  t.deepEqual(await staff(health, '2027-01-11'), [])
  t.deepEqual(await staff(treasury, '2012-09-30'), [])
  t.deepEqual(await staff(treasury, '2012-10-01'), [id], 'the first posting also covers the time before it')
  t.like(await loadOfficialPositionsOnDate(deps.db, [id], '2012-10-01'), [{agencyId: treasury}])
})

test('an official with a future entry date is in no count of staff, and fills no position until that date', async (t) => {
  const {deps, hr, treasury, read} = await setUp(t)
  const post = buildNewPositionRow(positionInput(treasury, {number: '1001'}), deps.clock.now())
  await transact(deps, await consoleCaller(deps), (tx) => addPositions(tx, [post], null))
  const {id: postId} = await deps.db.selectFrom('position').select('id').executeTakeFirstOrThrow()
  const person = {firstName: 'ผู้มาใหม่', positionTitle: post.title, positionSince: '', positionNumber: '1001'}
  const id = await insertTestOfficial(deps, treasury, {...person, enteredOn: '2027-02-01', positionSince: null})
  const readCounts = async () => ({
    list: (await read('/personnel/officials?status=in-service')).total,
    rows: (await read('/personnel/officials?status=in-service')).items.length,
    atWork: (await read(`/personnel/officials?status=${encodeURI('ปฏิบัติราชการ')}`)).items.length,
    exported: (await readReportLines(hr, '/personnel/officials/workbook/export.xlsx?status=in-service')).length - 1,
    table: (await read('/personnel/officials?countBy=kind')).total,
    directory: (await read('/personnel/directory')).items.length,
    chart: (await read('/personnel/directory/chart')).provinces[0].count,
    leave: (await read('/personnel/leave/officials')).items.length,
  })
  const readFilled = async () => [
    (await read('/personnel/establishment')).total.occupied,
    (await read('/personnel/positions?state=occupied')).total,
    Number((await hr.get('/personnel/positions')).text.includes('ผู้มาใหม่')),
    Number((await loadPositionHoldersOnDate(deps.db, [postId], deps.clock.today())).get(postId)?.officialId === id),
  ]
  const differingFrom = async (count: number) => Object.entries(await readCounts()).filter(([, each]) => each !== count)
  t.deepEqual(await differingFrom(1), [])
  t.deepEqual(await readFilled(), [0, 0, 0, 0])
  t.regex((await hr.get(`/personnel/officials?q=${encodeURI('ผู้มาใหม่')}`)).text, /จะเริ่มรับราชการ 1 ก/)
  t.regex((await read(`/personnel/officials/${id}`)).state.label, /จะเริ่มรับราชการ 1 ก/)
  const rival = await hr.post('/personnel/officials', newOfficialInput(1, treasury, {...person, firstName: 'อื่น'}))
  t.is(rival.status, 422, 'the position is kept for the newcomer')

  deps.clock.today = () => '2027-02-01'
  t.deepEqual(await differingFrom(2), [])
  t.deepEqual(await readFilled(), [1, 1, 1, 1])
})

test('an agency’s workbooks of a past date name those who have moved out since', async (t) => {
  const {deps, treasury, move} = await setUp(t)
  await insertTestOfficial(deps, treasury)
  await move()
  const {caller} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: treasury})
  async function exportList(load: typeof rosterSheet, query: Record<string, string>) {
    const sheet = await load(deps, caller, {query, lang: 'th'})
    const {bytes, count} = (await exportSheetFile(deps, caller, sheet, {form: 'xlsx'}))!
    const text = utils.sheet_to_csv(Object.values(readWorkbook(bytes).Sheets)[0]!)
    return {bytes, count, hasNote: text.includes('แฟ้มประวัติย้ายไปหน่วยงานอื่นแล้ว')}
  }
  const asOf = '30/9/2569'
  for (const load of [officialsSheet, rosterSheet]) {
    t.like(await exportList(load, {asOf}), {count: 1, hasNote: true})
    t.like(await exportList(load, {}), {count: 1, hasNote: false})
  }
  const {bytes} = await exportList(officialsSheet, {asOf})
  const {read} = await importOfficials(deps, await consoleCaller(deps), bytes)
  t.is(read, 1, 'the note is not read as a row')
  t.like(await exportList(rosterSheet, {asOf, countBy: 'kind'}), {hasNote: false}, 'a table counts them')
})

test('a past staff list shows the staff category of its date, until the change is withdrawn', async (t) => {
  const {deps, id, hr, read} = await setUp(t)
  const save = async (fields: Record<string, string>) =>
    t.is((await postOfficialCorrection(hr, id, fields)).status, 303)
  const categories = () =>
    Array.fromAsync(['2026-11-30', '2026-12-01'], async (day) => {
      const {items} = await read(`/personnel/officials?asOf=${day}`)
      const listed = items.find((item: {id: string}) => item.id === id).kind
      t.like(await loadOfficialPositionsOnDate(deps.db, [id], day), [{personnelType: listed}])
      t.regex(
        (await hr.getJson(`/personnel/officials?asOf=${day}&kind=${encodeURIComponent(listed)}`)).text,
        RegExp(id),
      )
      return listed
    })
  await save({personnelType: 'ลูกจ้างประจำ', postingManner: 'change', postingSince: '1/12/2569'})
  t.deepEqual(await categories(), ['ข้าราชการ', 'ลูกจ้างประจำ'])
  await save({personnelType: 'พนักงานราชการ', postingManner: 'correction'})
  t.deepEqual(await categories(), ['ข้าราชการ', 'พนักงานราชการ'])
  const postings = deps.db.selectFrom('officialPosting').select('id').where('validFrom', '=', '2026-12-01')
  const {id: rowId} = await postings.executeTakeFirstOrThrow()
  await transact(deps, await consoleCaller(deps), (tx) => withdrawDatedRow(tx, id, rowId, 'ผิดคน'))
  t.deepEqual(await categories(), ['ข้าราชการ', 'ข้าราชการ'])
})
