import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {wordMediaType} from '#services/documents'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {
  insertTestAgreement,
  insertTestIndicator,
  insertTestIndicatorResult,
} from '../../../support/modules/performance/agreement-rows.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

/**
 * Sets up a provincial agreement with four indicators. The first is cascaded to the treasury, and the second to the
 * agriculture office, which has reported nothing.
 */
async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const provinceId = id('จังหวัดมุกดาหาร')
  const top = await insertTestAgreement(deps, provinceId)
  const indicators: string[] = []
  for (const number of [1, 2, 3, 4]) indicators.push(await insertTestIndicator(deps, top, {number}))
  const [first = '', second = '', third = ''] = indicators
  const result = (indicatorId: string, period: number, value: number | null, score: number) =>
    insertTestIndicatorResult(deps, {indicatorId, agreementId: top, period, value, score})
  await result(first, 3, 1_000_000, 500_000)
  await result(second, 3, 650_000, 150_000)
  await result(third, 3, null, 100_000)
  const below = {framework: 'governor', level: 'agency'} as const
  const treasury = await insertTestAgreement(deps, id('สำนักงานคลังจังหวัดมุกดาหาร'), below)
  const carried = await insertTestIndicator(deps, treasury, {number: 1, weight: 10_000, parentId: first})
  await insertTestIndicatorResult(deps, {
    indicatorId: carried,
    agreementId: treasury,
    period: 3,
    value: 800_000,
    score: 300_000,
  })
  const farming = await insertTestAgreement(deps, id('สำนักงานเกษตรจังหวัดมุกดาหาร'), below)
  await insertTestIndicator(deps, farming, {number: 1, weight: 10_000, parentId: second})
  const client = await serve(t, deps)
  const as = async (more: Parameters<typeof createTestPerson>[1]): Promise<Reader> => {
    const {cookie} = await createTestPerson(deps, {unitId: provinceId, ...more})
    return {...client.as(cookie), cookie}
  }
  return {deps, id, top, indicators, treasury, farming, as}
}

type Reader = Client & {cookie: string}

const rowsAt = async ({url, cookie}: Reader, address: string) => {
  const response = await fetch(url + address, {headers: {cookie}})
  return (await parseSheet(new Uint8Array(await response.arrayBuffer()))).rows
}

test('the governor sees each indicator’s status, the largest risks to the score, and who has not reported', async (t) => {
  const {as} = await house(t)
  const governor = await as({roles: ['governor']})
  const page = (await governor.getJson('/agreements/dashboard')).json()
  t.deepEqual(
    page.items.map(({standing}: {standing: string}) => standing),
    ['full', 'behind', 'no-data', 'awaited'],
  )
  t.deepEqual(
    page.shown.endangering.map(({place, atStake}: {place: number; atStake: string}) => [place, atStake]),
    [
      [3, '1.00'],
      [4, '1.00'],
      [2, '0.88'],
    ],
  )
  t.deepEqual(
    page.shown.agencies.map(({name, late, score}: {name: string; late: boolean; score: string}) => [name, late, score]),
    [
      ['สำนักงานเกษตรจังหวัดมุกดาหาร', true, null],
      ['สำนักงานคลังจังหวัดมุกดาหาร', false, '3.00'],
    ],
  )
  for (const path of ['/agreements/dashboard', '/agreements/dashboard?lang=en']) {
    const {status, text} = await governor.get(path)
    t.is(status, 200)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  t.is((await governor.get('/agreements/dashboard?year=2565')).status, 200, 'a year without agreements says so')
})

type Tile = {value: string; tone: string; note: string | null}

const tilesFor = async (reader: Client, query = ''): Promise<Tile[]> =>
  (await reader.getJson(`/agreements/dashboard${query}`)).json().shown.tiles

test('an underperforming indicator is still shown as underperforming when its next report is overdue', async (t) => {
  const {as, deps} = await house(t)
  const governor = await as({roles: ['governor']})
  t.like(await tilesFor(governor), [{tone: 'neutral'}, {value: '1'}, {value: '2', tone: 'attention'}])
  deps.clock.today = () => '2027-04-20'
  t.like(await tilesFor(governor), [
    {tone: 'neutral'},
    {value: '4', tone: 'attention'},
    {value: '2', tone: 'attention', note: 'ตามผลล่าสุดของ 3 จาก 4 ตัวชี้วัด'},
  ])
  const page = (await governor.getJson('/agreements/dashboard')).json()
  t.regex((await governor.get('/overview')).text, /ยังไม่รายงานรอบ 6 เดือน/)
  const both = 'ยังไม่รายงานรอบ 6 เดือน · ผลล่าสุด: ต่ำกว่าระดับกลาง'
  t.like(page.items, [{weakness: null}, {standing: 'awaited', weakness: 'behind'}, {weakness: 'no-data'}])
  t.regex((await governor.get('/agreements/dashboard')).text, /ผลล่าสุด: ต่ำกว่าระดับกลาง/)
  t.true((await governor.get(page.print)).text.includes(both))
  t.true((await rowsAt(governor, page.export.href)).some(({cells}) => cells.includes(both)))
})

test('no tile is green for results that are unreported or not yet due', async (t) => {
  const {as, deps, id} = await house(t)
  const governor = await as({roles: ['governor']})
  const next = await insertTestAgreement(deps, id('จังหวัดมุกดาหาร'), {fiscalYear: 2571})
  const indicatorId = await insertTestIndicator(deps, next, {number: 1})
  await insertTestAgreement(deps, id('สำนักงานคลังจังหวัดมุกดาหาร'), {fiscalYear: 2571, level: 'agency', state: 'draft'})
  const tones = async () => (await tilesFor(governor, '?year=2571')).slice(1, 4).map(({tone}) => tone)
  t.deepEqual(await tones(), ['neutral', 'neutral', 'neutral'])
  await insertTestIndicatorResult(deps, {indicatorId, agreementId: next, period: 3, value: 1_000_000, score: 500_000})
  deps.clock.today = () => '2028-01-10'
  t.deepEqual(await tones(), ['good', 'good', 'neutral'])
  deps.clock.today = () => '2028-04-10'
  t.deepEqual(await tones(), ['attention', 'neutral', 'neutral'])
})

test('the Monday briefing has one list for overdue reports and another for underperforming indicators', async (t) => {
  const {as, deps, farming} = await house(t)
  const report = {period: 3, endsOn: '2026-12-31', recordedAt: deps.clock.now(), recordedByName: '-', version: 1}
  await deps.db
    .insertInto('agreementReport')
    .values({id: newId(), agreementId: farming, ...report})
    .execute()
  const governor = await as({roles: ['governor']})
  t.like((await governor.getJson('/monday')).json().parts, [
    {count: 0},
    {count: 1, items: [{label: 'รายงานผลตามคำรับรอง: สำนักงานเกษตรจังหวัดมุกดาหาร'}]},
    {count: 2, items: [{label: 'ตัวชี้วัดที่ต่ำกว่าระดับกลางหรือไม่มีข้อมูล', note: '2 ตัวชี้วัด ตามรายงานรอบ 3 เดือน'}]},
  ])
})

test('the dashboard is available in print, in Word and as a workbook, whose export is recorded in the audit trail', async (t) => {
  const {deps, as} = await house(t)
  const governor = await as({roles: ['governor']})
  const {print, export: workbook} = (await governor.getJson('/agreements/dashboard')).json()
  const paper = await governor.get(print)
  t.is(paper.status, 200)
  t.regex(paper.text, /ตัวชี้วัดที่กระทบคะแนนมากที่สุด/)
  t.deepEqual(await listHtmlValidationErrors(paper.text), [])
  t.is((await governor.get(`${print}&as=word`)).headers.get('content-type'), wordMediaType)
  const rows = await rowsAt(governor, workbook.href)
  t.is(rows.length, 7, 'the headings and six indicators')
  t.deepEqual(rows[1]?.cells.slice(3, 11), [1, 'ร้อยละของงานที่ 1', 25, 'ร้อยละ', 100, 3, 100, 5])
  const told = await deps.db.selectFrom('event').select('type').where('type', 'like', 'performance.%').execute()
  t.deepEqual(told, [{type: 'performance.agreements.exported'}])
})

test('the province’s unassigned indicators are listed with their weight, on the page and in the workbook', async (t) => {
  const {as, treasury, indicators} = await house(t)
  const hr = await as({roles: ['hr-head']})
  const page = (await hr.getJson('/agreements/coverage')).json()
  t.is(page.uncarried.title, 'ตัวชี้วัดที่ยังไม่มีผู้รับไปดำเนินการ 2 ตัว น้ำหนักรวมร้อยละ 50')
  t.like(page.items[0], {id: indicators[0], counts: {agency: 1, group: 0, person: 0}})
  t.is(page.items[0].carriers[0].href, `/agreements/${treasury}`)
  const {status, text} = await hr.get('/agreements/coverage')
  t.is(status, 200)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  const rows = await rowsAt(hr, page.export.href)
  t.deepEqual(
    rows.slice(1).map(({cells}) => cells[4] ?? null),
    ['สำนักงานคลังจังหวัดมุกดาหาร', 'สำนักงานเกษตรจังหวัดมุกดาหาร', null, null],
  )
})

test('an agreement is compared with earlier years’ agreements even if their scales differ', async (t) => {
  const {deps, id, as, top} = await house(t)
  const before = await insertTestAgreement(deps, id('จังหวัดมุกดาหาร'), {fiscalYear: 2569, scale: '50-75-100'})
  const same = await insertTestIndicator(deps, before, {number: 3, name: 'ร้อยละของ งานที่ 1', weight: 10_000})
  await insertTestIndicatorResult(deps, {
    indicatorId: same,
    agreementId: before,
    period: 12,
    value: 700_000,
    score: 7_500_000,
  })
  const governor = await as({roles: ['governor']})
  const page = (await governor.getJson(`/agreements/${top}/years`)).json()
  t.deepEqual(
    page.years.map(({year, shareSaid}: {year: number; shareSaid: string}) => [year, shareSaid]),
    [
      [2569, '75%'],
      [2570, '50%'],
    ],
  )
  t.deepEqual(
    page.items[0].cells.map(({value}: {value: string}) => value),
    ['70', '100'],
  )
  const {status, text} = await governor.get(`/agreements/${top}/years`)
  t.is(status, 200)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  const other = await as({roles: ['unit-head'], unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  t.is((await other.get(`/agreements/${id('จังหวัดมุกดาหาร')}/years`)).status, 404)
})

test('a user who may read no agreement gets 404 for the dashboard', async (t) => {
  const {as} = await house(t)
  t.is((await (await as({roles: ['administrator']})).get('/agreements/dashboard')).status, 404)
})

test('the dashboard runs the same number of queries however many agreements there are', async (t) => {
  const {deps, id, as} = await house(t)
  const governor = await as({roles: ['governor']})
  const queries = countQueries(deps)
  await governor.getJson('/agreements/dashboard')
  async function costAfterAdding(count: number) {
    for (let at = 0; at < count; at++) {
      const more = await insertTestAgreement(deps, id('สำนักงานแรงงานจังหวัดมุกดาหาร'), {
        framework: 'governor',
        level: 'agency',
      })
      for (const number of [1, 2, 3]) await insertTestIndicator(deps, more, {number})
    }
    queries.reset()
    await governor.getJson('/agreements/dashboard')
    return queries.count()
  }
  const few = await costAfterAdding(1)
  t.is(await costAfterAdding(10), few)
  t.true(few <= 9, `${few}`)
})
