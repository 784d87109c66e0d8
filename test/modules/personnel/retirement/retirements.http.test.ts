import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import type {Role} from '#core'
import {calculateRetirementDate, retirementAge} from '#modules/personnel/retirement/retirement.ts'
import {
  listUpcomingRetirementYears,
  retirementDateRange,
  retirementFiscalYear,
} from '#modules/personnel/retirement/retirement-filter.ts'
import {addDays} from '#thai'
import {serve, testDeps} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {downloadWorkbookAsCsv} from '../../../support/modules/integrity/traces.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const province = 'จังหวัดมุกดาหาร'

async function register(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const born = async (birthDate: string, more = {}) =>
    insertTestOfficial(deps, named(treasury).id, {birthDate, ...more})
  const ids = {
    first: await born('1967-10-01', {firstName: 'หนึ่ง'}),
    second: await born('1967-10-02', {firstName: 'สอง'}),
    gone: await born('1967-01-01', {firstName: 'สาม', status: 'พ้นจากราชการ'}),
  }
  const client = await serve(t, deps)
  const sign = async (roles: Role[], officialId: string | null = null) =>
    client.as(
      (await createTestPerson(deps, {roles, unitId: roles.length > 0 ? named(province).id : null, officialId})).cookie,
    )
  return {deps, sign, ids, treasuryId: named(treasury).id}
}

const names = (page: {items: {name: string}[]}) => page.items.map(({name}) => name)

test('a retirement belongs to the fiscal year that contains the last day of service', (t) => {
  const {from, until} = retirementDateRange(2570)
  const within = (day: string) => day >= from && day < until
  t.true(within(calculateRetirementDate('1967-10-01', retirementAge)))
  t.true(within(calculateRetirementDate('1966-10-02', retirementAge)))
  t.false(within(calculateRetirementDate('1967-10-02', retirementAge)))
  t.false(within(calculateRetirementDate('1966-10-01', retirementAge)))
  t.deepEqual(listUpcomingRetirementYears('2027-01-15'), [2570, 2571, 2572, 2573, 2574, 2575, 2576, 2577, 2578, 2579])
})

test('the printed list has the rows that the page selects by date, and names the dates', async (t) => {
  const head = await (await register(t)).sign(['hr-head'])
  const page = (await head.getJson('/personnel/officials/retirements?from.retiresOn=2028-01-01')).json()
  t.deepEqual(names(page), ['นายสอง ใจดี'])
  const {text} = await head.get(page.print)
  t.deepEqual([text.includes('นายหนึ่ง'), text.includes('นายสอง')], [false, true])
  t.regex(text, /วันเกษียณอายุราชการ · .*2571/)
  t.is((await head.get('/personnel/officials/retirements?print=all&from.retiresOn=soon')).status, 422)
})

test('a range selects by the date that it names, on the page, in print, in the export and in the staff list', async (t) => {
  const {sign, deps, treasuryId} = await register(t)
  await insertTestOfficial(deps, treasuryId, {birthDate: '1980-05-01', firstName: 'สี่'})
  const head = await sign(['hr-head'])
  for (const [column, from, to, name] of [
    ['lastDay', '1/10/2026', '30/9/2027', 'หนึ่ง'],
    ['lastDay', '1/10/2027', '30/9/2028', 'สอง'],
    ['retiresOn', '1/10/2027', '1/10/2027', 'หนึ่ง'],
    ['retiresOn', '1/10/2027', '31/12/2027', 'หนึ่ง'],
    ['retiresOn', '1/1/2040', '31/12/2041', 'สี่'],
  ]) {
    const range = `from.${column}=${from}&to.${column}=${to}`
    const page = (await head.getJson(`/personnel/officials/retirements?${range}`)).json()
    t.deepEqual(names(page), [`นาย${name} ใจดี`])
    t.notRegex(JSON.stringify(page.links), /notice/)
    t.deepEqual(names((await head.getJson(`/personnel/officials?${range}`)).json()), names(page))
    t.deepEqual(names((await head.getJson(page.print)).json()), names(page))
    t.deepEqual((await downloadWorkbookAsCsv(head, page.export.href)).text.match(/นาย\S+ ใจดี/g), names(page))
  }
})

test('the list shows an official born on 1 October retiring a year before one born on 2 October', async (t) => {
  const {sign} = await register(t)
  const head = await sign(['hr-head'])
  const first = (await head.getJson('/personnel/officials/retirements?year=2570')).json()
  t.deepEqual(names(first), ['นายหนึ่ง ใจดี'])
  t.is(first.items[0].retiresOn, '2027-10-01')
  t.is(first.total, 1)
  const second = (await head.getJson('/personnel/officials/retirements?year=2571')).json()
  t.deepEqual(names(second), ['นายสอง ใจดี'])
  t.is((await head.get('/personnel/officials/retirements?year=2571')).status, 200)
})

test('the retirement list hides officials whose retirement date the reader may not see', async (t) => {
  const {sign, ids} = await register(t)
  for (const role of ['auditor', 'unit-head'] as const) {
    const reader = await sign([role])
    t.deepEqual(names((await reader.getJson('/personnel/officials/retirements')).json()), [], role)
  }
  const own = await sign(['auditor'], ids.first)
  t.deepEqual(names((await own.getJson('/personnel/officials/retirements')).json()), ['นายหนึ่ง ใจดี'])
  const governor = await sign(['governor'])
  t.is((await governor.getJson('/personnel/officials/retirements?year=2570')).json().total, 1)
})

test('the menu links an official to their own file, which a user without a file does not have', async (t) => {
  const {sign, ids} = await register(t)
  const isLinked = async (client: Awaited<ReturnType<typeof sign>>) =>
    (await client.get('/')).text.includes('href="/personnel/officials/own"')
  t.deepEqual([await isLinked(await sign(['hr-head'])), await isLinked(await sign([], ids.second))], [false, true])
  const own = await sign([], ids.first)
  t.is((await own.get('/personnel/officials/own')).location, `/personnel/officials/${ids.first}`)
  t.is((await (await sign(['hr-head'])).get('/personnel/officials/own')).status, 404)
})

test('the retirements of ten years are counted by staff category, level or agency, and each year opens its names', async (t) => {
  const {sign} = await register(t)
  const head = await sign(['hr-head'])
  const read = async (address: string) => (await head.getJson(address)).json()
  const {total, quickFilters} = await read('/personnel/officials/retirements')
  t.deepEqual([total, quickFilters.length], [2, 3])
  for (const {href} of quickFilters) {
    const {summary, chips} = await read(href)
    t.like(summary.lines, [
      {key: '2570', count: 1},
      {key: '2571', count: 1},
    ])
    t.regex(chips[0].label, /สิบปีข้างหน้า/)
    t.deepEqual(names(await read(summary.lines[1].href)), ['นายสอง ใจดี'])
  }
  t.is((await read('/personnel/officials/retirements?unit=x')).total, 0)
  t.is((await head.get('/personnel/officials/retirements?year=2580')).status, 422)
})

test('filters apply equally to the list, printout and export, and only registrars can export', async (t) => {
  const {sign, deps} = await register(t)
  const head = await sign(['hr-head'])
  const path = '/personnel/officials/retirements'
  const asked = new URLSearchParams({kind: 'ลูกจ้างประจำ'})
  const none = (await head.getJson(`${path}?${asked}`)).json()
  t.is(none.total, 0)
  t.is(none.clear, path)
  t.regex((await head.get(`${path}?print=all&year=2571`)).text, /นายสอง ใจดี/)
  t.notRegex((await head.get(`${path}?print=all&year=2571`)).text, /นายหนึ่ง ใจดี/)
  t.is((await head.get(`${path}/export.xlsx?year=2570`)).status, 200)
  const told = await deps.db
    .selectFrom('event')
    .select('type')
    .where('type', '=', 'personnel.official.exported')
    .execute()
  t.is(told.length, 1)
  const governor = await sign(['governor'])
  t.is((await governor.getJson(path)).json().export, null)
  t.is((await governor.get(`${path}/export.xlsx`)).status, 403)
})

test('officials born by 1 October retire on 1 October of the year in which they turn 60, and those born later retire a year later', async (t) => {
  await fc.assert(
    fc.property(fc.integer({min: 0, max: 20_000}), (days) => {
      const birthDate = addDays('1950-01-01', days)
      const [year = 0, month = 0, day = 0] = birthDate.split('-').map(Number)
      const early = month < 10 || (month === 10 && day === 1)
      // Calculated independently: service ends on 30 September of the fiscal year in which the official completes 60
      // years.
      return (
        retirementFiscalYear(calculateRetirementDate(birthDate, retirementAge)) === year + 60 + 543 + (early ? 0 : 1)
      )
    }),
  )
  t.is(calculateRetirementDate('1967-10-01', retirementAge), '2027-10-01')
  t.is(calculateRetirementDate('1967-10-02', retirementAge), '2028-10-01')
})

test('the retirement list runs the same number of queries however many officials retire', async (t) => {
  const {sign, deps, treasuryId} = await register(t)
  const head = await sign(['hr-head'])
  const asked = async () => {
    queries.reset()
    await head.getJson('/personnel/officials/retirements')
    return queries.count()
  }
  const queries = countQueries(deps)
  await asked()
  const few = await asked()
  for (let each = 0; each < 5; each += 1)
    await insertTestOfficial(deps, treasuryId, {birthDate: '1968-03-01', firstName: `คน${each}`})
  await asked()
  t.is(await asked(), few)
})

test('a fiscal year’s retirement notice names everyone who retires at its end, and cites the law only for civil servants', async (t) => {
  const {deps, sign, treasuryId} = await register(t)
  await insertTestOfficial(deps, treasuryId, {
    firstName: 'สี่',
    birthDate: '1967-05-01',
    personnelType: 'ลูกจ้างประจำ',
    positionType: null,
    positionLevel: null,
  })
  const notice = '/personnel/officials/retirements/notice'
  const head = await sign(['hr-head'])
  t.true((await head.get('/personnel/officials/retirements?year=2571')).text.includes(notice))
  const {text, items, subject} = (await head.getJson(`${notice}?year=2570`)).json()
  t.deepEqual(names({items}).sort(), ['นายสี่ ใจดี', 'นายหนึ่ง ใจดี'])
  t.regex(subject, /เมื่อสิ้นปีงบประมาณ พ\.ศ\. 2570$/)
  t.regex(text[0], /จำนวน 2 ราย/)
  t.regex(text[1], /ข้าราชการ 1 ราย .*มาตรา 19/)
  t.regex(text[2], /ตั้งแต่วันที่ 1 ตุลาคม พ\.ศ\. 2570 เป็นต้นไป/)
  t.deepEqual(names((await head.getJson(`${notice}?year=2571`)).json()), ['นายสอง ใจดี'])
  for (const year of ['2569', '2580', 'x']) {
    const refused = await head.get(`${notice}?year=${year}`)
    t.is(refused.status, 409)
    t.true(refused.text.includes(`href="${notice}"`))
  }
  t.is((await head.get(`${notice}?year=2571&as=word`)).status, 200)
  t.is((await (await sign(['governor'])).get(notice)).status, 404)
})
