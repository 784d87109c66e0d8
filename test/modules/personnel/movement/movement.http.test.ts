import test, {type ExecutionContext} from 'ava'
import {listServiceChanges} from '#modules/personnel/movement/movement.ts'
import type {Client} from '../../../support/app.ts'
import {downloadWorkbookAsCsv} from '../../../support/modules/integrity/traces.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {setUpStaffListOffice} from '../../../support/modules/personnel/roster.ts'

const staff = '/personnel/officials'
const movements = `${staff}/movements`
const [atWork, gone, elsewhere] = ['ปฏิบัติราชการ', 'พ้นจากราชการ', 'รับราชการที่อื่น']

const json = async (client: Client, address: string) => (await client.getJson(address)).json()

async function listValues(client: Client, address: string, ...names: string[]) {
  const items: Record<string, string>[] = (await json(client, address)).items
  return items.map((item) => [item.name?.slice(3, -5), ...names.map((name) => item[name])].join(' '))
}

async function setUp(t: ExecutionContext) {
  const office = await setUpStaffListOffice(t)
  async function change(id: string, status: string, statusSince: string) {
    t.is((await postOfficialCorrection(office.hr, id, {status, statusManner: 'change', statusSince})).status, 303)
  }
  return {...office, change}
}

test('a departure that is undone from its own day, or that has no date, is no movement', (t) => {
  const daysOf = (...rows: [string | null, string, number?][]) =>
    listServiceChanges(
      '2010-05-01',
      rows.map(([validFrom, status, isElsewhere]) => ({validFrom, status, isElsewhere})),
    ).map(({day, reason}) => `${day} ${reason}`)
  t.deepEqual(daysOf([null, atWork], ['2020-01-01', gone], ['2020-01-01', atWork]), ['2010-05-01 instate'])
  t.deepEqual(daysOf([null, gone]), [])
  t.deepEqual(daysOf([null, gone, 1], ['2020-01-01', atWork]), ['2020-01-01 move-in'])
  t.deepEqual(daysOf([null, gone, 0], ['2010-05-03', atWork]), ['2010-05-03 instate'])
})

test('a filter or a table by the date of leaving finds those who have left, although the list shows those in service', async (t) => {
  const {hr, add, change} = await setUp(t)
  await add('กมล')
  await change((await add('ขจร')).id, gone, '1/11/2569')
  await change((await add('คมสัน')).id, elsewhere, '1/12/2569')
  await change((await add('งาม')).id, gone, '1/9/2569')
  const leavers = ['ขจร 2026-11-01 ', 'คมสัน 2026-12-01 ย้ายหรือโอนออกจากจังหวัด']
  for (const query of ['from.leftOn=1/10/2569', 'date.column=leftOn&date.period=thisFiscalYear'])
    t.deepEqual(await listValues(hr, `${staff}?${query}`, 'leftOn', 'leavingReason'), leavers, query)
  const {summary, chips} = await json(hr, `${staff}?countBy=leftOn`)
  t.like(summary.lines, [{count: 1}, {count: 2}, {label: 'ยังไม่พ้น', count: 1}])
  t.regex(chips[1].label, /รวมผู้พ้นจากราชการ/)
  t.is((await json(hr, summary.total.href)).total, 4)
  t.regex(JSON.stringify((await json(hr, `${staff}?from.age=1`)).chips), /ทุกคนที่ยังรับราชการ/)
  t.deepEqual(await listValues(hr, `${staff}?status=in-service&from.leftOn=1/10/2569`), [])
})

test('movements include transfers and returns, and a retirement on 1 October belongs to the year that has ended', async (t) => {
  const {hr, add, change} = await setUp(t)
  await add('กมล', {enteredOn: '2/11/2569', positionSince: '2/11/2569'})
  const [away, back, retired] = [await add('ขจร'), await add('คมสัน'), await add('งาม', {birthDate: '5/3/2509'})]
  await add('จรัล', {status: gone})
  await change(away.id, elsewhere, '1/12/2569')
  await change(away.id, atWork, '5/1/2570')
  await change(back.id, gone, '1/5/2568')
  await change(back.id, atWork, '1/10/2569')
  await change(retired.id, gone, '1/10/2569')
  t.deepEqual(await listValues(hr, `${movements}?in.servedOn=thisFiscalYear`, 'servedOn', 'reason'), [
    'ขจร 2027-01-05 ย้ายหรือโอนเข้าจังหวัด',
    'ขจร 2026-11-30 ย้ายหรือโอนออกจากจังหวัด',
    'กมล 2026-11-02 บรรจุครั้งแรก',
    'คมสัน 2026-10-01 กลับเข้ารับราชการ',
  ])
  const lastYear = `${movements}?in.servedOn=lastFiscalYear`
  t.deepEqual(await listValues(hr, lastYear, 'effectiveOn', 'reason'), ['งาม 2026-10-01 เกษียณอายุราชการ'])
  t.regex((await json(hr, movements)).notes[1], /ไม่ได้ระบุวันที่พ้น 1 คน/)
  t.deepEqual(await listValues(hr, `${staff}?from.retiresOn=1/10/2569&to.retiresOn=1/10/2569`), ['งาม'])
})

test('a move between agencies is listed on request, and each agency sees only its own side of it', async (t) => {
  const {hr, as, add, own, other} = await setUp(t)
  const {id} = await add('กมล')
  await postOfficialCorrection(hr, id, {unitId: other, postingManner: 'change', postingSince: '1/12/2569'})
  const address = `${movements}?in.servedOn=thisFiscalYear`
  t.deepEqual(await listValues(hr, address), [])
  t.deepEqual(await listValues(hr, `${address}&moves=all`, 'direction'), ['กมล ออก', 'กมล เข้า'])
  const clerk = await as('agency-hr-clerk', own)
  const page = await json(clerk, `${address}&moves=all`)
  t.like(page, {total: 1, items: [{direction: 'ออก', href: null}]})
  t.is((await downloadWorkbookAsCsv(clerk, page.export.href)).text.match(/กมล/g)?.length, 1)
  t.is((await (await as('unit-head', own)).get(movements)).status, 404)
})

test('the reason for leaving comes from an order that the reader may see, and a secret order looks like none', async (t) => {
  const {deps, treasury, inForce, hr, as} = await setUpPersonnelOrderOffice(t)
  for (const [at, firstName] of ['กมล', 'ขจร'].entries()) {
    const {id} = await insertOfficialFromForm(deps, at + 2, treasury, {firstName})
    await inForce(
      {kind: 'resign', effectiveOn: '10/1/2570', number: `8${at}`, secret: at ? 'yes' : ''},
      {officialId: id},
    )
  }
  const head = await as({roles: ['head-of-office']})
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: treasury})
  for (const address of [
    `${movements}?is.direction=left&countBy=reason`,
    `${staff}?in.leftOn=past&countBy=leavingReason`,
  ]) {
    const reasons = async (client: Client) =>
      (await json(client, address)).summary.lines.map(({label, count}: Record<string, string>) => `${label} ${count}`)
    t.deepEqual(await reasons(hr), ['ลาออก 2'])
    t.deepEqual(await reasons(head), ['ลาออก 1', 'ไม่ปรากฏเหตุ 1'])
    t.deepEqual(await reasons(clerk), ['ไม่มีสิทธิ์ดู 2'])
  }
})
