import test from 'ava'
import * as fc from 'fast-check'
import {transact} from '#core'
import {newId} from '#lib'
import {type OfficialFormBody, readOfficialForm} from '#modules/personnel/official/change/form.ts'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import type {ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import {addDays} from '#thai'
import type {Client} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {newOfficialInput, postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {
  listStatusOrHtmlErrors,
  rosterRowTexts,
  setUpStaffListOffice,
} from '../../../support/modules/personnel/roster.ts'
import {parseHtmlForms} from '../../../tools/compare/html.ts'

const lists = '/personnel/lists'
const staff = '/personnel/officials'
const statistics = '/personnel/statistics'

/** Opens the staff list with the filter that a browser gets by default, unless the query has a status. */
const openList = async (client: Client, path: string) =>
  (await client.getJson(/[?&]status=/.test(path) ? path : `${path}&status=in-service`)).json()

const listed = async (client: Client, query: string) => rosterRowTexts(await openList(client, `${staff}?${query}`))

async function workbook({url, cookie}: Client, path: string) {
  const answer = await fetch(url + path, {headers: {cookie: cookie ?? ''}})
  return JSON.stringify(await parseSheet(new Uint8Array(await answer.arrayBuffer())))
}

type Card = {name: string; groups: {label: string; count: number; href?: string}[]}

async function counts(client: Client, query = '') {
  const cards: Card[] = (await client.getJson(`${statistics}?${query}`)).json().cards
  const filled = ({groups}: Card) => groups.filter(({count}) => count > 0).map(({label, count}) => [label, count])
  return Object.fromEntries(cards.map((card) => [card.name, Object.fromEntries(filled(card))]))
}

test('a custom staff list shows the chosen columns, and can be filtered by age, years of service and retirement date', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล', {birthDate: '15/1/2515', enteredOn: '16/1/2540'})
  await add('ขจร', {birthDate: '16/1/2515', enteredOn: '15/1/2540'})
  await add('คมสัน', {birthDate: '2/10/2540', enteredOn: '1/4/2565'})
  await add('งาม', {status: 'พ้นจากราชการ'})
  t.deepEqual(await listed(hr, 'columns=age,service,retiresOn'), [
    ['นายกมล ใจดี', '55', '29', '1 ต.ค. 2575'],
    ['นายขจร ใจดี', '54', '30', '1 ต.ค. 2575'],
    ['นายคมสัน ใจดี', '29', '4', '1 ต.ค. 2601'],
  ])
  const names = async (query: string) => (await listed(hr, query)).map(([name]) => name?.slice(3, -5))
  t.deepEqual(await names('ageFrom=55'), ['กมล'])
  t.deepEqual(await names('ageTo=54&serviceFrom=30'), ['ขจร'])
  t.deepEqual(await names('retiresOnFrom=2/10/2575'), ['คมสัน'])
  t.deepEqual(await names('status=พ้นจากราชการ'), ['งาม'])
  t.deepEqual(await listStatusOrHtmlErrors(await hr.get(`${staff}?ageFrom=55`)), [])
})

test('the age column matches a calendar calculation on any as-of date', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  const born = ['1980-02-29', '1975-10-01', '1985-12-31']
  for (const [at, birthDate] of born.entries()) await add(`${'กขค'[at]}มล`, {birthDate})
  const ages = fc.property(fc.integer({min: -2000, max: 2000}), async (days) => {
    const day = addDays('2027-01-15', days)
    const expected = born.map(
      (on) => Number(day.slice(0, 4)) - Number(on.slice(0, 4)) - Number(day.slice(5) < on.slice(5)),
    )
    t.deepEqual(
      (await listed(hr, `columns=age&asOf=${day}`)).map(([, age]) => Number(age)),
      expected,
    )
  })
  await fc.assert(ages, {numRuns: 25, seed: 48, examples: [[44], [45], [409], [410]]})
})

test('years of service exclude breaks, and a list as of a past date shows that date’s salaries and staff', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  const {id} = await add('กมล', {enteredOn: '1/10/2555'})
  await postOfficialCorrection(hr, id, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '1/10/2566'})
  await postOfficialCorrection(hr, id, {status: 'ปฏิบัติราชการ', statusManner: 'change', statusSince: '1/10/2568'})
  await postOfficialCorrection(hr, id, {
    salary: '30000',
    unusualConfirmed: 'yes',
    salaryManner: 'change',
    salarySince: '1/10/2569',
  })
  await postOfficialCorrection(hr, id, {salary: '31000', salaryManner: 'change', salarySince: '1/12/2569'})
  t.deepEqual(await listed(hr, 'columns=service,salary'), [['นายกมล ใจดี', '12', '31,000']])
  t.deepEqual(await listed(hr, 'columns=service,salary&asOf=1/11/2569'), [['นายกมล ใจดี', '12', '30,000']])
  t.deepEqual(await listed(hr, 'asOf=1/1/2567'), [])
  t.deepEqual(await listed(hr, 'columns=service,level&asOf=1/1/2560'), [['นายกมล ใจดี', '4', 'ยังไม่ได้บันทึก']])
  t.is((await listed(hr, 'columns=age&asOf=30/9/2591')).length, 1)
  t.is((await listed(hr, 'columns=age&asOf=1/10/2591')).length, 0, 'he has retired by then')
})

test('national ID and salary appear only when their columns are chosen, and each such view is recorded in the trail', async (t) => {
  const {deps, hr, add} = await setUpStaffListOffice(t)
  await add('กมล')
  for (const text of [(await hr.get(staff)).text, await workbook(hr, `${lists}/export.xlsx`)])
    t.notRegex(text, new RegExp(`25,?470|x-xxxx|${fakeNationalId(1)}`))
  const page = await hr.get(`${staff}?columns=salary,nationalId`)
  t.regex(page.text, /25,470.*x-xxxx/s)
  t.false(page.text.includes(fakeNationalId(1)))
  t.regex(
    await workbook(hr, `${lists}/export.xlsx?columns=salary,nationalId`),
    new RegExp(`25470.*${fakeNationalId(1)}`),
  )
  await hr.get(`${staff}?columns=positionTitle`)
  const looks = deps.db.selectFrom('event').select('id').where('type', '=', 'personnel.roster.viewed')
  t.is((await looks.execute()).length, 1)
})

test('a column that the reader may not read is neither offered nor shown, and cannot be inferred through filters', async (t) => {
  const {as, add, own, other} = await setUpStaffListOffice(t)
  const head = await add('กมล')
  const colleague = await add('ขจร')
  await add('คมสัน', {}, other)
  const reader = await as('unit-head', own, head.id)
  t.deepEqual(await listed(reader, 'columns=salary,age'), [
    ['นายกมล ใจดี', '25,470', '38'],
    ['นายขจร ใจดี', 'ไม่มีสิทธิ์ดู', 'ไม่มีสิทธิ์ดู'],
  ])
  for (const filter of ['ageFrom=0', 'educationLevel=bachelor', 'retiresOnTo=1/1/2600'])
    t.is((await listed(reader, filter)).length, 1, filter)
  t.deepEqual(await listed(reader, `agency=${other}`), [])
  t.notRegex((await reader.get(`${lists}/choice`)).text, /value="salary"|name="ageFrom"/)
  t.deepEqual(Object.keys(await counts(reader)), ['sex', 'kind', 'level', 'agency'])
  t.is((await reader.get(`${lists}/export.xlsx`)).status, 403)
  const plain = await as(null, own, colleague.id)
  for (const path of [`${lists}/choice`, statistics]) t.is((await plain.get(path)).status, 404, path)
})

test('the governor cannot infer an official’s birthday by listing ages as of consecutive dates', async (t) => {
  const {as, add} = await setUpStaffListOffice(t)
  await add('กมล', {birthDate: '5/3/2531'})
  const governor = await as('governor')
  for (const day of ['4/3/2569', '5/3/2569', '30/9/2569'])
    t.deepEqual(await listed(governor, `columns=age,birthDate&asOf=${day}`), [['นายกมล ใจดี', '37', 'ไม่มีสิทธิ์ดู']])
  t.regex((await governor.get(statistics)).text, /อายุ ณ วันที่ 1 ตุลาคม ซึ่งเป็นวันเริ่มปีงบประมาณ/)
})

test('a saved list is private to its owner, is replaced when saved under the same name, and can be deleted', async (t) => {
  const {hr, as} = await setUpStaffListOffice(t)
  const saved = async (client: Client) => (await client.getJson(staff)).json().saved
  t.is((await hr.post(`${lists}/choice`, {columns: ['age', 'sex']})).location, `${staff}?columns=age%2Csex`)
  t.deepEqual(await saved(hr), [])
  await hr.post(`${lists}/choice`, {columns: 'age', ageFrom: '50', name: 'อาวุโส'})
  const sent = await hr.post(`${lists}/choice`, {columns: 'age', ageFrom: '55', name: 'อาวุโส'})
  const [list, ...more] = await saved(hr)
  t.deepEqual([list.name, list.href, more], ['อาวุโส', sent.location, []])
  const colleague = await as('hr-head')
  t.deepEqual(await saved(colleague), [])
  t.is((await colleague.post(list.removal.action)).status, 404)
  t.is((await hr.post(list.removal.action)).status, 303)
  t.deepEqual(await saved(hr), [])
})

test('invalid list options are all reported at their fields, and the form keeps the input', async (t) => {
  const {hr} = await setUpStaffListOffice(t)
  const sent = await hr.post(`${lists}/choice`, {ageFrom: '50', ageTo: '40', serviceTo: 'มาก', asOf: '31/2/2569'})
  t.is(sent.status, 422)
  for (const name of ['ageTo', 'serviceTo', 'asOf']) t.true(sent.text.includes(`href="#f-${name}"`), name)
  const figures = await hr.get(`${statistics}?asOf=31/2/2569`)
  t.is(figures.status, 422)
  t.regex(figures.text, /href="#f-asOf".*value="31\/2\/2569"/s)
  for (const query of ['columns=constructor', 'sex=x', 'ageFrom=-1'])
    t.is((await hr.get(`${staff}?${query}`)).status, 422)
  t.deepEqual(await listed(hr, 'agency=nowhere&after=%00'), [])
})

test('staff statistics show "not recorded" and "none" as different groups, and each number links to the matching officials', async (t) => {
  const {hr, add, other} = await setUpStaffListOffice(t)
  await add('กมล', {title: 'ว่าที่ร้อยตรี', education: ''})
  await add('ขวัญ', {title: 'นางสาว', education: 'ศศ.ม.', birthDate: '15/1/2515'}, other)
  await add('คมสัน', {personnelType: 'พนักงานราชการ', education: 'ช่างไม้'})
  t.like(await counts(hr), {
    age: {'35–39 ปี': 2, '55–59 ปี': 1},
    sex: {ชาย: 1, หญิง: 1, ยังไม่ได้บันทึก: 1},
    educationLevel: {ปริญญาโท: 1, วุฒิที่ไม่ทราบระดับ: 1, ยังไม่ได้บันทึก: 1},
    level: {ชำนาญการ: 2, ไม่มีระดับ: 1},
  })
  for (const query of ['', 'asOf=1/1/2560', 'kind=ข้าราชการ']) {
    const {cards, total} = (await hr.getJson(`${statistics}?${query}`)).json() as {cards: Card[]; total: number}
    for (const {groups} of cards) {
      t.is(
        groups.reduce((sum, {count}) => sum + count, 0),
        total,
      )
      for (const {href, count} of groups) if (href) t.is((await openList(hr, href)).total, count, href)
    }
  }
  t.regex(await workbook(hr, `${statistics}/export.xlsx`), /ปริญญาโท.*33\.3/)
  t.deepEqual(await listStatusOrHtmlErrors(await hr.get(statistics)), [])
})

test('a staff list that is loaded in several batches has the correct total, and its pages neither skip nor repeat rows', async (t) => {
  const {deps, hr, own} = await setUpStaffListOffice(t)
  const rows = Array.from({length: 1100}, (_, at) => {
    const form = newOfficialInput(at + 1, own, {title: at % 10 === 0 ? 'นาง' : 'นาย'})
    const {values} = readOfficialForm(form as OfficialFormBody, deps.clock.today(), true)
    return buildNewOfficialRow(deps.keys, newId(), values as ParsedOfficial, deps.clock.now())
  })
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(tx.db, rows, tx)
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: own})
  })
  t.deepEqual((await counts(hr)).sex, {ชาย: 990, หญิง: 110})
  const ids: string[] = []
  for (let path = `${staff}?sex=หญิง`; path;) {
    const {items, next} = await openList(hr, path)
    ids.push(...items.map(({id}: {id: string}) => id))
    path = next
  }
  t.deepEqual(ids, rows.flatMap(({id, title}) => (title === 'นาง' ? id : [])).sort())
})

test('education statistics use a recorded degree from its award date, if it is higher than the level in the free-text education field', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  const {id} = await add('กมล')
  const degree = {validFrom: '1/6/2565', educationLevel: 'master', degree: 'รัฐศาสตรมหาบัณฑิต', institution: 'มข.'}
  t.is((await hr.post(`/personnel/officials/${id}/entries/education`, degree)).status, 303)
  t.deepEqual((await counts(hr)).educationLevel, {ปริญญาโท: 1})
  t.deepEqual((await counts(hr, 'asOf=31/5/2565')).educationLevel, {ปริญญาตรี: 1})
})

test('a roster can be exported by a background job', async (t) => {
  const {as, own} = await setUpStaffListOffice(t)
  const clerk = await as('agency-hr-clerk', own)
  t.regex((await clerk.post(`${lists}/export`, {list: 'columns=age'})).location ?? '', /^\/jobs\//)
  t.is((await clerk.postJson(`${lists}/export`, {list: 'columns=age'})).status, 201)
})

test('the column chooser keeps the filters of the officials list', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  await add('กมล', {})
  await add('งาม', {status: 'พ้นจากราชการ'})
  const names = ({items}: {items: {name: string}[]}) => items.map(({name}) => name)
  const queries = ['status=all', 'status=all&q=งาม', 'status=ปฏิบัติราชการ', 'unit=none', 'q=กมล&asOf=2026-12-01']
  for (const query of queries) {
    const officials = await openList(hr, `${staff}?${query}`)
    const [form] = parseHtmlForms((await hr.get(officials.choose)).text, officials.choose).filter(({action}) =>
      action.startsWith(`${lists}/choice`),
    )
    const chosen = await hr.post(
      `${lists}/choice`,
      Object.fromEntries(form!.fields.map(({name, value}) => [name, value])),
    )
    t.deepEqual(names(await openList(hr, chosen.location ?? '')), names(officials), query)
  }
})
