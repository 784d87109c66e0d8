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
import {createTestPerson} from '../../../support/people.ts'

const staff = '/personnel/officials'

const openList = async (client: Client, path: string) => (await client.getJson(path)).json()

const listed = async (client: Client, query: string) => rosterRowTexts(await openList(client, `${staff}?${query}`))

async function workbook({url, cookie}: Client, path: string) {
  const answer = await fetch(url + path, {headers: {cookie: cookie ?? ''}})
  return JSON.stringify(await parseSheet(new Uint8Array(await answer.arrayBuffer())))
}

type Line = {label: string; count: number; href: string}

async function counts(client: Client, by: string, query = '') {
  const lines: Line[] = (await openList(client, `${staff}?countBy=${by}&${query}`)).summary.lines
  return Object.fromEntries(lines.map(({label, count}) => [label, count]))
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
  t.deepEqual(await names('from.age=55'), ['กมล'])
  t.deepEqual(await names('to.age=54&from.service=30'), ['ขจร'])
  t.deepEqual(await names('from.lastDay=2/10/2575'), ['คมสัน'])
  t.deepEqual(await names('status=พ้นจากราชการ'), ['งาม'])
  t.deepEqual(await listStatusOrHtmlErrors(await hr.get(`${staff}?from.age=55`)), [])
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
  t.deepEqual(await listed(hr, 'columns=service,level&asOf=1/1/2560'), [['นายกมล ใจดี', '4', '–']])
  t.is((await listed(hr, 'columns=age&asOf=30/9/2591')).length, 1)
  t.is((await listed(hr, 'columns=age&asOf=1/10/2591')).length, 0, 'he has retired by then')
})

test('national ID and salary appear only when their columns are chosen, and each such view is recorded in the trail', async (t) => {
  const {deps, hr, add} = await setUpStaffListOffice(t)
  await add('กมล')
  for (const text of [(await hr.get(staff)).text, await workbook(hr, `${staff}/export.xlsx`)])
    t.notRegex(text, new RegExp(`25,?470|x-xxxx|${fakeNationalId(1)}`))
  const page = await hr.get(`${staff}?columns=salary,nationalId`)
  t.regex(page.text, /25,470.*x-xxxx/s)
  t.false(page.text.includes(fakeNationalId(1)))
  t.regex(
    await workbook(hr, `${staff}/export.xlsx?columns=salary,nationalId`),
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
  t.deepEqual(await listed(reader, 'columns=salary,age,kind'), [
    ['นายกมล ใจดี', 'ข้าราชการ'],
    ['นายขจร ใจดี', 'ข้าราชการ'],
  ])
  for (const query of [
    'from.age=0',
    'is.educationLevel=bachelor',
    'to.lastDay=1/1/2600',
    'degree=x',
    'countBy=age:band',
  ])
    t.is((await reader.get(`${staff}?${query}`)).status, 422, query)
  t.deepEqual(await listed(reader, `is.agency=${other}`), [])
  t.notRegex((await reader.get(`${staff}?panel=filters`)).text, /show\.(salary|age)"|name="degree"/)
  t.is((await reader.get(`${staff}/export.xlsx`)).status, 403)
  const plain = await as(null, own, colleague.id)
  t.is((await plain.get(`${staff}?countBy=kind`)).status, 422)
})

test('a value that the reader may read only in some units is hidden in the others, and passes no filter', async (t) => {
  const {deps, server, add, own, other} = await setUpStaffListOffice(t)
  await add('กมล')
  await add('ขจร', {}, other)
  const {cookie, caller} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: own})
  const accountId = caller.actor.accountId ?? ''
  const grant = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', '=', accountId)
    .executeTakeFirstOrThrow()
  await deps.db
    .insertInto('roleGrant')
    .values({...grant, id: newId(), role: 'unit-head', scopeId: other})
    .execute()
  await deps.db.updateTable('account').set({accessVersion: 99}).where('id', '=', accountId).execute()
  const reader = server.as(cookie)
  t.deepEqual(await listed(reader, 'columns=salary,age'), [
    ['นายกมล ใจดี', '25,470', '38'],
    ['นายขจร ใจดี', 'ไม่มีสิทธิ์ดู', 'ไม่มีสิทธิ์ดู'],
  ])
  for (const filter of ['from.age=0', 'is.educationLevel=bachelor', 'to.lastDay=1/1/2600', 'notTrainedSince=1/1/2570'])
    t.is((await listed(reader, filter)).length, 1, filter)
  t.notRegex(await workbook(reader, `${staff}/export.xlsx`), /ขจร/)
})

test('the governor cannot infer an official’s birthday by listing ages as of consecutive dates', async (t) => {
  const {as, add} = await setUpStaffListOffice(t)
  await add('กมล', {birthDate: '5/3/2531'})
  const governor = await as('governor')
  for (const day of ['4/3/2569', '5/3/2569', '30/9/2569'])
    t.deepEqual(await listed(governor, `columns=age,birthDate&asOf=${day}`), [['นายกมล ใจดี', '37']])
  t.regex((await governor.get(`${staff}?countBy=age:band`)).text, /อายุ ณ วันที่ 1 ตุลาคม ซึ่งเป็นวันเริ่มปีงบประมาณ/)
})

test('typed dates that cannot be read are reported at their fields, and the form keeps the input', async (t) => {
  const {hr} = await setUpStaffListOffice(t)
  const {status, text} = await hr.get(`${staff}?asOf=31/2/2569&inLevelBefore=x&from.age=50&to.age=40`)
  t.is(status, 422)
  t.is(text.match(/aria-invalid="true"/g)?.length, 3)
  t.true(text.includes('value="31/2/2569"'))
  t.deepEqual(await listed(hr, 'is.agency=nowhere&after=%00'), [])
})

test('tables of staff show "not recorded" and "none" as different groups, and each number links to the matching officials', async (t) => {
  const {hr, add, other} = await setUpStaffListOffice(t)
  await add('กมล', {title: 'ว่าที่ร้อยตรี', education: ''})
  await add('ขวัญ', {title: 'นางสาว', education: 'ศศ.ม.', birthDate: '15/1/2515'}, other)
  await add('คมสัน', {personnelType: 'พนักงานราชการ', education: 'ช่างไม้'})
  t.deepEqual(await counts(hr, 'age:band'), {'35–39': 2, '55–59': 1})
  t.deepEqual(await counts(hr, 'sex'), {ชาย: 1, หญิง: 1, ยังไม่ได้บันทึก: 1})
  t.deepEqual(await counts(hr, 'educationLevel'), {ปริญญาโท: 1, วุฒิที่ไม่ทราบระดับ: 1, ยังไม่ได้บันทึก: 1})
  t.deepEqual(await counts(hr, 'level'), {ชำนาญการ: 2, ไม่มีระดับ: 1})
  for (const query of ['', 'asOf=1/1/2560', 'kind=ข้าราชการ'])
    for (const by of ['sex', 'educationLevel', 'age:band', 'level', 'agency']) {
      const {lines, total} = (await openList(hr, `${staff}?countBy=${by}&${query}`)).summary
      for (const {href, count} of [...lines, total]) t.is((await openList(hr, href)).total, count, href)
    }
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
  t.deepEqual(await counts(hr, 'sex'), {ชาย: 990, หญิง: 110})
  const ids: string[] = []
  for (let path = `${staff}?is.sex=หญิง`; path;) {
    const {items, pager} = await openList(hr, path)
    ids.push(...items.map(({id}: {id: string}) => id))
    path = pager.next
  }
  t.deepEqual(ids, rows.flatMap(({id, title}) => (title === 'นาง' ? id : [])).sort())
})

test('education statistics use a recorded degree from its award date, if it is higher than the level in the free-text education field', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  const {id} = await add('กมล')
  const degree = {validFrom: '1/6/2565', educationLevel: 'master', degree: 'รัฐศาสตรมหาบัณฑิต', institution: 'มข.'}
  t.is((await hr.post(`/personnel/officials/${id}/entries/education`, degree)).status, 303)
  t.deepEqual(await counts(hr, 'educationLevel'), {ปริญญาโท: 1})
  t.deepEqual(await counts(hr, 'educationLevel', 'asOf=31/5/2565'), {ปริญญาตรี: 1})
})

test('a roster can be exported by a background job', async (t) => {
  const {as, own} = await setUpStaffListOffice(t)
  const clerk = await as('agency-hr-clerk', own)
  t.regex((await clerk.post(`${staff}/export`, {list: 'columns=age'})).location ?? '', /^\/jobs\//)
  t.is((await clerk.postJson(`${staff}/export`, {list: 'columns=age'})).status, 201)
})
