import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {Refusal} from '#lib'
import {issueRegisterNumber, type RegisterNumberRequest, recordExternalDocumentNumber} from '#services/registers'
import type {Day} from '#thai'
import {serve, testDeps} from '../../support/app.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {createTestPerson} from '../../support/people.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const chief = await createTestPerson(deps, {roles: ['head-of-office'], unitId: id('สำนักงานจังหวัดมุกดาหาร')})
  const take = (on: Day, wanted: RegisterNumberRequest = {manner: 'next'}, label = 'แต่งตั้งคณะทำงาน') =>
    transact(deps, hr.caller, (tx) =>
      issueRegisterNumber(tx, deps, {provinceId, code: 'order'}, wanted, {subject: null, subjectId: null, label, on}),
    )
  return {deps, provinceId, hr, chief, take, client: (await serve(t, deps)).as(hr.cookie)}
}

/** Asserts that `act` throws a `Refusal`, and returns the message of its first validation problem. */
const refusalOf = async (t: ExecutionContext, act: () => Promise<unknown>) => {
  const refused = await t.throwsAsync(act, {instanceOf: Refusal})
  return refused?.problems[0]?.message
}

test('numbers follow one another within a calendar year, and begin at 1 in January', async (t) => {
  const {take} = await house(t)
  t.deepEqual(await take('2026-12-30'), {number: 1, year: 2569})
  t.deepEqual(await take('2026-12-31'), {number: 2, year: 2569})
  t.deepEqual(await take('2027-01-01'), {number: 1, year: 2570})
})

test('twenty concurrent requests get distinct consecutive numbers', async (t) => {
  const {take} = await house(t)
  await take('2027-01-04')
  const given = await Promise.all(Array.from({length: 20}, () => take('2027-01-05')))
  t.deepEqual(
    given.map(({number}) => number).sort((a, b) => a - b),
    Array.from({length: 20}, (_, at) => at + 2),
  )
})

test('a reserved number is skipped, and can be used for its purpose or released and issued later', async (t) => {
  const {client, take} = await house(t)
  await take('2027-01-04')
  const [register] = (await client.getJson('/registers')).json().items
  const path = register.href as string
  t.is((await client.post(`${path}/reservations`, {count: '2', label: 'แต่งตั้งกรรมการ'})).status, 303)
  t.deepEqual(await take('2027-01-05'), {number: 4, year: 2570})
  t.deepEqual(await take('2027-01-05', {manner: 'reserved', number: 2, reason: null}), {number: 2, year: 2570})
  const late: RegisterNumberRequest = {manner: 'back-filled', number: 3, reason: 'ออกเลขข้าม'}
  t.is((await refusalOf(t, () => take('2027-01-05', late)))?.key, 'register.problem.reservedFor')
  t.is((await client.post(`${path}/reservations/3/removal`)).status, 303)
  t.deepEqual(await take('2027-01-05', late), {number: 3, year: 2570})
  t.is((await refusalOf(t, () => take('2027-01-05', late)))?.key, 'register.problem.usedBy')
  const {items} = (await client.getJson(path)).json()
  t.deepEqual(
    items.map((each: {number: string; reason: string | null}) => [each.number, each.reason]),
    [
      ['4/2570', null],
      ['3/2570', 'ออกเลขข้าม'],
      ['2/2570', null],
      ['1/2570', null],
    ],
  )
})

test('the error for a used number does not name its document if the user may not read that document', async (t) => {
  const {deps, provinceId, hr, take} = await house(t)
  const on = '2027-01-04'
  const holder = {subject: 'Mandate', subjectId: '01ARZ3NDEKTSV4RRFFQ69G5FAV', label: 'ลับ', on}
  await transact(deps, hr.caller, (tx) =>
    issueRegisterNumber(tx, deps, {provinceId, code: 'order'}, {manner: 'next'}, holder),
  )
  const again = await refusalOf(t, () => take(on, {manner: 'back-filled', number: 1, reason: 'ลืม'}))
  t.deepEqual(again, {key: 'register.problem.used', values: {number: '1/2570'}})
})

test('a document number from an outside authority is stored as written, and cannot be repeated for that authority and year', async (t) => {
  const {deps, provinceId, hr} = await house(t)
  const from = {provinceId, issuer: 'กรมการปกครอง', year: 2570, number: '12/1'}
  const holder = {subject: null, subjectId: null, label: 'ย้ายข้าราชการ', on: '2027-01-04'}
  const keep = (more: object = {}) =>
    transact(deps, hr.caller, async (tx) => {
      await recordExternalDocumentNumber(tx, deps, {...from, ...more}, holder)
      tx.record({type: 'test.paper.kept', subject: 'Unit', subjectId: provinceId})
    })
  await keep()
  await keep({issuer: 'กรมการพัฒนาชุมชน'})
  await keep({year: 2569})
  t.is((await refusalOf(t, keep))?.key, 'register.problem.usedBy')
})

test('a register that was previously kept on paper continues after its last manually issued number', async (t) => {
  const {client, take} = await house(t)
  t.is((await client.post('/registers')).status, 303)
  const {items} = (await client.getJson('/registers')).json()
  const order = items.find((each: {name: string}) => each.name === 'คำสั่งจังหวัด')
  t.is((await client.post(`${order.href}/standing`, {lastNumber: '120', version: '1'})).status, 303)
  t.deepEqual(await take('2027-01-05'), {number: 121, year: 2570})
  const before = await refusalOf(t, () => take('2027-01-05', {manner: 'back-filled', number: 7, reason: 'ลืม'}))
  t.is(before?.key, 'register.problem.beforeBegun')
  const ahead = await refusalOf(t, () => take('2027-01-05', {manner: 'back-filled', number: 500, reason: 'ลืม'}))
  t.is(ahead?.key, 'register.problem.notPassed')
  t.is((await client.post(`${order.href}/standing`, {lastNumber: '5', version: '3'})).status, 422)
})

test('the Chief of the Provincial Office can read registers but not issue numbers, and HR can add register types', async (t) => {
  const {chief, client} = await house(t)
  await client.post('/registers')
  t.is((await client.post('/registers/kinds', {nameTh: 'หนังสือเวียน', nameEn: 'Circulars'})).status, 303)
  t.is((await client.post('/registers/kinds', {nameTh: 'หนังสือเวียน', nameEn: 'Circulars'})).status, 422)
  const reader = client.as(chief.cookie)
  const {items, begin} = (await reader.getJson('/registers')).json()
  t.is(items.length, 5)
  t.is(begin, null)
  t.is((await reader.get(items[0].href)).status, 200)
  t.is((await reader.get(`${items[0].href}/entries/new`)).status, 403)
  t.is((await reader.post(`${items[0].href}/entries`, {label: 'ก', takenOn: '5/1/2570'})).status, 403)
  for (const form of ['entries/new', 'reservations/new', 'late-entries/new', 'standing'])
    t.is((await client.get(`${items[0].href}/${form}`)).status, 200, form)
  t.is((await client.post(`${items[0].href}/entries`, {label: 'ก', takenOn: '5/1/2570'})).status, 303)
})

test('a register’s starting number can be corrected up or down with a reason, and no number is issued twice', async (t) => {
  const {client, take} = await house(t)
  const next = async () => (await take('2027-01-05')).number
  await next()
  const [{href}] = (await client.getJson('/registers')).json().items
  const settle = (lastNumber: string, reason = 'พิมพ์เลขผิด') =>
    submitWithReason(client, `${href}/standing`, {lastNumber, reason})
  const reserve = (count: string) => client.post(`${href}/reservations`, {count, label: 'งานพิธี'})
  t.true((await client.get(href)).text.includes(`${href}/standing`))
  t.is(await settle('20'), 303)
  t.is(await next(), 21)
  await reserve('1')
  t.is(await settle('18'), 303)
  t.is(await settle('17', ''), 422)
  await take('2027-01-05', {manner: 'reserved', number: 22, reason: null})
  t.is(await next(), 19)
  t.is((await reserve('2')).status, 303)
  t.is(await next(), 24)
  t.is(await settle('17'), 303)
  t.deepEqual([await next(), await next()], [18, 25])
  t.regex((await client.get(href)).text, /พิมพ์เลขผิด/)
})
