import test from 'ava'
import {hrDesk} from '../../support/hr-desk.ts'
import {correct} from '../../support/official-form.ts'
import {positionInput} from '../../support/positions.ts'
import {retype} from '../../support/retype.ts'

test('the changes of a unit get their true day or are taken back, the latest first', async (t) => {
  const {hr, as, treasury, page} = await hrDesk(t)
  const open = async (name: string) =>
    (
      await hr.post('/personnel/units', {
        name,
        kind: 'group',
        ministry: 'กระทรวงการคลัง',
        parentId: treasury,
        since: '1/1/2570',
      })
    ).location ?? ''
  const at = await open('กลุ่ม ก')
  const mistake = `${at}/mistake`
  t.is(await retype(await as({roles: ['hr-officer']}), mistake), 403)
  t.is(await retype(hr, mistake, {manner: 'withdraw'}), 422)
  t.is(await retype(hr, `${at}/naming`, {name: 'กลุ่ม ข', manner: 'change', since: '5/1/2570'}), 303)
  t.is(await retype(hr, `${at}/closure`, {since: '5/1/2570'}), 303)
  t.is(await retype(hr, mistake, {manner: 'withdraw'}), 303)
  t.like((await page(at)).unit, {name: 'กลุ่ม ข', closedOn: null})
  t.is(await retype(hr, mistake, {manner: 'redate', since: '31/12/2569'}), 422)
  const namesake = await open('กลุ่ม ก')
  t.is(await retype(hr, mistake, {manner: 'withdraw'}), 409)
  t.is(await retype(hr, `${namesake}/closure`, {since: '1/1/2570'}), 303)
  t.is(await retype(hr, mistake, {manner: 'withdraw'}), 303)
  t.is(await retype(hr, mistake, {manner: 'redate', since: '1/10/2569'}), 303)
  t.like(await page(at), {unit: {name: 'กลุ่ม ก', openedOn: '2026-10-01'}, mistake})
  t.is((await page(at)).states.length, 1)
})

test('the abolition of a post gets its true day and is taken back, and then its freezing', async (t) => {
  const {deps, hr, treasury} = await hrDesk(t)
  await hr.postJson(
    '/personnel/positions',
    Object.fromEntries(Object.entries(positionInput(treasury, {number: '77'})).filter(([, value]) => value)),
  )
  const at = `/personnel/positions/${(await deps.db.selectFrom('position').selectAll().executeTakeFirstOrThrow()).id}`
  t.is(await retype(hr, `${at}/freeze`, {since: '5/1/2570'}), 303)
  t.is(await retype(hr, `${at}/abolition`), 303)
  t.is(await retype(hr, `${at}/mistake`, {manner: 'redate', since: '4/1/2570'}), 422)
  t.is(await retype(hr, `${at}/mistake`, {manner: 'redate', since: '6/1/2570'}), 303)
  t.like(await deps.db.selectFrom('position').selectAll().executeTakeFirstOrThrow(), {abolishedOn: '2027-01-06'})
  for (const frozen of [1, 0]) {
    t.is(await retype(hr, `${at}/mistake`, {manner: 'withdraw'}), 303)
    t.like(await deps.db.selectFrom('position').selectAll().executeTakeFirstOrThrow(), {abolishedOn: null, frozen})
  }
  t.is(await retype(hr, `${at}/mistake`, {manner: 'withdraw'}), 422)
})

test('the answer to a letter is taken back, and then the letter', async (t) => {
  const {deps, hr} = await hrDesk(t)
  const at = (await hr.post('/personnel/liaison/letters/new', {number: 'นร 1', title: 'สำรวจ', datedOn: '5/1/2570'}))
    .location
  t.is(await retype(hr, `${at}/answer`, {answer: 'ตอบแล้ว'}), 303)
  t.is(await retype(hr, `${at}/withdrawal`), 303)
  t.like(await deps.db.selectFrom('commissionLetter').selectAll().executeTakeFirstOrThrow(), {answeredOn: null})
  t.is(await retype(hr, `${at}/withdrawal`), 303)
  t.deepEqual(await deps.db.selectFrom('commissionLetter').select('id').execute(), [])
})

test('a request for a correction that was refused by mistake waits again', async (t) => {
  const {deps, hr, as, official} = await hrDesk(t)
  const owner = await as({officialId: official.id})
  t.is(await retype(owner, `/personnel/officials/${official.id}/correction-requests/file`, {request: 'ชื่อผิด'}), 303)
  const at = `/personnel/correction-requests/${(await deps.db.selectFrom('correctionRequest').selectAll().executeTakeFirstOrThrow()).id}`
  t.is(await retype(hr, `${at}/reopening`), 409)
  t.is(await retype(hr, `${at}/answer`, {outcome: 'refused', answer: 'ไม่แก้'}), 303)
  t.is(await retype(owner, `${at}/reopening`), 403)
  t.is(await retype(hr, `${at}/reopening`), 303)
  t.like(await deps.db.selectFrom('correctionRequest').selectAll().executeTakeFirstOrThrow(), {
    state: 'waiting',
    answer: null,
  })
})

test('a typed change of pay is withdrawn also behind a later one, but not the first pay nor that of an order', async (t) => {
  const {deps, hr, as, official, inForce, file} = await hrDesk(t)
  const change = (salary: string, salarySince: string) =>
    correct(hr, official.id, {salary, salarySince, salaryManner: 'change'})
  await change('26,000', '1/1/2570')
  await inForce({}, {toSalary: '27,000'})
  await change('28,000', '12/1/2570')
  const rows = await deps.db.selectFrom('officialSalary').select('id').orderBy('salary').execute()
  const paths = rows.map(({id}) => `/personnel/officials/${official.id}/changes/${id}/withdrawal`)
  t.is(await retype(await as({roles: ['hr-officer'], officialId: official.id}), paths[1] ?? ''), 403)
  const statuses = []
  for (const path of paths) statuses.push(await retype(hr, path))
  t.deepEqual(statuses, [409, 303, 409, 303])
  t.like(await file(), {salary: 2_700_000})
})
