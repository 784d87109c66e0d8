import test from 'ava'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {positionInput} from '../../support/modules/personnel/positions.ts'
import {submitWithReason} from '../../support/pages/retype.ts'

test('changes to a unit can be redated or withdrawn, the latest first', async (t) => {
  const {hr, as, treasury, page} = await setUpPersonnelOrderOffice(t)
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
  t.is(await submitWithReason(await as({roles: ['hr-officer']}), mistake), 403)
  t.is(await submitWithReason(hr, mistake, {manner: 'withdraw'}), 422)
  t.is(await submitWithReason(hr, `${at}/naming`, {name: 'กลุ่ม ข', manner: 'change', since: '5/1/2570'}), 303)
  t.is(await submitWithReason(hr, `${at}/closure`, {since: '5/1/2570'}), 303)
  t.is(await submitWithReason(hr, mistake, {manner: 'withdraw'}), 303)
  t.like((await page(at)).unit, {name: 'กลุ่ม ข', closedOn: null})
  t.is(await submitWithReason(hr, mistake, {manner: 'redate', since: '31/12/2569'}), 422)
  const namesake = await open('กลุ่ม ก')
  t.is(await submitWithReason(hr, mistake, {manner: 'withdraw'}), 409)
  t.is(await submitWithReason(hr, `${namesake}/closure`, {since: '1/1/2570'}), 303)
  t.is(await submitWithReason(hr, mistake, {manner: 'withdraw'}), 303)
  t.is(await submitWithReason(hr, mistake, {manner: 'redate', since: '1/10/2569'}), 303)
  t.like(await page(at), {unit: {name: 'กลุ่ม ก', openedOn: '2026-10-01'}, mistake})
  t.is((await page(at)).states.length, 1)
})

test('the abolition of a position can be redated or withdrawn, and an earlier hiring freeze on it can be withdrawn only afterwards', async (t) => {
  const {deps, hr, treasury} = await setUpPersonnelOrderOffice(t)
  await hr.postJson(
    '/personnel/positions',
    Object.fromEntries(Object.entries(positionInput(treasury, {number: '77'})).filter(([, value]) => value)),
  )
  const at = `/personnel/positions/${(await deps.db.selectFrom('position').selectAll().executeTakeFirstOrThrow()).id}`
  t.is(await submitWithReason(hr, `${at}/freeze`, {since: '5/1/2570'}), 303)
  t.is(await submitWithReason(hr, `${at}/abolition`), 303)
  t.is(await submitWithReason(hr, `${at}/mistake`, {manner: 'redate', since: '4/1/2570'}), 422)
  t.is(await submitWithReason(hr, `${at}/mistake`, {manner: 'redate', since: '6/1/2570'}), 303)
  t.like(await deps.db.selectFrom('position').selectAll().executeTakeFirstOrThrow(), {abolishedOn: '2027-01-06'})
  for (const frozen of [1, 0]) {
    t.is(await submitWithReason(hr, `${at}/mistake`, {manner: 'withdraw'}), 303)
    t.like(await deps.db.selectFrom('position').selectAll().executeTakeFirstOrThrow(), {abolishedOn: null, frozen})
  }
  t.is(await submitWithReason(hr, `${at}/mistake`, {manner: 'withdraw'}), 422)
})

test('withdrawing an answered Civil Service Commission letter first removes its answer, and a second withdrawal removes the letter', async (t) => {
  const {deps, hr} = await setUpPersonnelOrderOffice(t)
  const at = (await hr.post('/personnel/liaison/letters/new', {number: 'นร 1', title: 'สำรวจ', datedOn: '5/1/2570'}))
    .location
  t.is(await submitWithReason(hr, `${at}/answer`, {answer: 'ตอบแล้ว'}), 303)
  t.is(await submitWithReason(hr, `${at}/withdrawal`), 303)
  t.like(await deps.db.selectFrom('commissionLetter').selectAll().executeTakeFirstOrThrow(), {answeredOn: null})
  t.is(await submitWithReason(hr, `${at}/withdrawal`), 303)
  t.deepEqual(await deps.db.selectFrom('commissionLetter').select('id').execute(), [])
})

test('HR can reopen a correction request that was rejected by mistake', async (t) => {
  const {deps, hr, as, official} = await setUpPersonnelOrderOffice(t)
  const owner = await as({officialId: official.id})
  t.is(
    await submitWithReason(owner, `/personnel/officials/${official.id}/correction-requests/file`, {request: 'ชื่อผิด'}),
    303,
  )
  const at = `/personnel/correction-requests/${(await deps.db.selectFrom('correctionRequest').selectAll().executeTakeFirstOrThrow()).id}`
  for (const {status, text} of [
    await hr.get(`${at}/reopening`),
    await hr.post(`${at}/reopening`, {reason: 'ตอบผิด', version: '1'}),
  ]) {
    t.is(status, 409)
    t.regex(text, /ยังไม่มีการตอบคำขอนี้/)
  }
  t.is(await submitWithReason(hr, `${at}/answer`, {outcome: 'refused', answer: 'ไม่แก้'}), 303)
  t.is(await submitWithReason(owner, `${at}/reopening`), 403)
  t.is(await submitWithReason(hr, `${at}/reopening`), 303)
  t.like(await deps.db.selectFrom('correctionRequest').selectAll().executeTakeFirstOrThrow(), {
    state: 'waiting',
    answer: null,
  })
})

test('a manual salary change can be withdrawn even after a later change, but the initial salary and an order’s change cannot', async (t) => {
  const {deps, hr, as, official, inForce, file} = await setUpPersonnelOrderOffice(t)
  const change = (salary: string, salarySince: string) =>
    postOfficialCorrection(hr, official.id, {salary, salarySince, salaryManner: 'change'})
  await change('26,000', '1/1/2570')
  await inForce({}, {toSalary: '27,000'})
  await change('28,000', '12/1/2570')
  const rows = await deps.db.selectFrom('officialSalary').select('id').orderBy('salary').execute()
  const paths = rows.map(({id}) => `/personnel/officials/${official.id}/changes/${id}/withdrawal`)
  t.is(await submitWithReason(await as({roles: ['hr-officer'], officialId: official.id}), paths[1] ?? ''), 403)
  const statuses = []
  for (const path of paths) statuses.push(await submitWithReason(hr, path))
  t.deepEqual(statuses, [409, 303, 409, 303])
  t.like(await file(), {salary: 2_700_000})
})

type Desk = Awaited<ReturnType<typeof setUpPersonnelOrderOffice>>

async function withdrawLatest({deps, hr, official}: Desk, table: 'officialPosting' | 'officialStatus') {
  const {id} = await deps.db
    .selectFrom(table)
    .select('id')
    .where('officialId', '=', official.id)
    .where('supersededAt', 'is', null)
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  return submitWithReason(hr, `/personnel/officials/${official.id}/changes/${id}/withdrawal`)
}

const posted = {postingManner: 'change', postingSince: '5/1/2570', positionSince: '5/1/2570'}
const withStatus = (status: string, statusSince = '5/1/2570') => ({status, statusSince, statusManner: 'change'})

test('withdrawing an official’s posting restores the former unit, and updates who can read the personnel file and what search finds', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  const {hr, as, official, named, treasury, file} = desk
  const unitId = named('สำนักงานจังหวัดมุกดาหาร').id
  const readers = [await as({roles: ['hr-officer'], unitId: treasury}), await as({roles: ['hr-officer'], unitId})]
  async function seen() {
    const statuses = []
    for (const reader of readers) statuses.push((await reader.get(`/personnel/officials/${official.id}`)).status)
    return [...statuses, (await hr.get(encodeURI('/personnel/officials?q=บรรณารักษ์'))).text.includes(official.id)]
  }
  t.is((await postOfficialCorrection(hr, official.id, {...posted, unitId, positionTitle: 'บรรณารักษ์'})).status, 303)
  t.deepEqual(await seen(), [404, 200, true])
  t.is(await withdrawLatest(desk, 'officialPosting'), 303)
  t.deepEqual(await seen(), [200, 404, false])
  t.like(await file(), {positionTitle: official.positionTitle, positionSince: official.positionSince})
})

test('withdrawing the record that a suspended official returned to work restores the suspension and ends their roles and sessions', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, hr, as, official, file} = desk
  await postOfficialCorrection(hr, official.id, withStatus('พักราชการ'))
  await postOfficialCorrection(hr, official.id, withStatus('ปฏิบัติราชการ', '8/1/2570'))
  const owner = await as({roles: ['hr-officer'], officialId: official.id})
  t.is((await owner.getJson('/personnel/officials')).status, 200)
  t.is(await withdrawLatest(desk, 'officialStatus'), 303)
  t.is((await owner.getJson('/personnel/officials')).status, 401)
  t.deepEqual(await deps.db.selectFrom('roleGrant').select('role').where('revokedAt', 'is not', null).execute(), [
    {role: 'hr-officer'},
  ])
  t.is(await withdrawLatest(desk, 'officialStatus'), 303)
  t.like(await file(), {status: 'ปฏิบัติราชการ'})
})

for (const [table, leaving] of [
  ['officialPosting', {...posted, positionNumber: '78'}],
  ['officialStatus', withStatus('พ้นจากราชการ')],
] as const)
  test(`an ${table} row cannot be withdrawn if that would return the official to a position that someone else now holds`, async (t) => {
    const desk = await setUpPersonnelOrderOffice(t)
    const {deps, hr, official, treasury} = desk
    const positionNumber = official.positionNumber ?? ''
    const post = Object.entries(positionInput(treasury, {number: positionNumber})).filter(([, value]) => value)
    t.is((await hr.postJson('/personnel/positions', Object.fromEntries(post))).status, 201)
    await postOfficialCorrection(hr, official.id, leaving)
    t.is(await withdrawLatest(desk, table), 303)
    await postOfficialCorrection(hr, official.id, leaving)
    const successor = await insertOfficialFromForm(deps, 2, treasury)
    t.is((await postOfficialCorrection(hr, successor.id, {...posted, positionNumber})).status, 303)
    t.is(await withdrawLatest(desk, table), 409)
  })

test('a unit merger can be withdrawn, and then so can the moves of its positions and staff', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, hr, official, named, treasury, page, file} = desk
  const at = `/personnel/units/${treasury}`
  const post = Object.entries(positionInput(treasury, {number: official.positionNumber ?? ''})).filter(
    ([, value]) => value,
  )
  await hr.postJson('/personnel/positions', Object.fromEntries(post))
  const {id} = await deps.db.selectFrom('position').select('id').executeTakeFirstOrThrow()
  t.is(await submitWithReason(hr, `${at}/merger`, {intoId: named('สำนักงานจังหวัดมุกดาหาร').id, since: '15/1/2570'}), 303)
  t.is(await withdrawLatest(desk, 'officialPosting'), 409, 'his former unit is closed')
  t.is(await submitWithReason(hr, `${at}/mistake`, {manner: 'redate', since: '14/1/2570'}), 422)
  t.is(await submitWithReason(hr, `${at}/mistake`, {manner: 'withdraw'}), 303)
  t.like((await page(at)).unit, {closedOn: null})
  t.is((await page(at)).states.length, 1)
  const withdraw = (reason: string) =>
    submitWithReason(hr, `/personnel/positions/${id}/mistake`, {manner: 'withdraw', reason})
  t.is(await withdraw('ก'.repeat(256)), 422)
  t.is(await withdraw('ก'.repeat(255)), 303)
  t.is(await withdrawLatest(desk, 'officialPosting'), 303)
  t.like(await file(), {unitId: treasury, positionId: id})
})

test('only the official can withdraw their confirmation that their personnel file is correct, and their previous confirmation remains', async (t) => {
  const {hr, as, official} = await setUpPersonnelOrderOffice(t)
  const owner = await as({officialId: official.id})
  const base = `/personnel/officials/${official.id}`
  const link = async () => (await owner.getJson(`${base}/owner`)).json().uncertify
  await owner.post(`${base}/certification`)
  const first = await link()
  await owner.post(`${base}/certification`)
  const second = await link()
  t.is(await submitWithReason(hr, second), 403)
  t.is(await submitWithReason(owner, second, {reason: ''}), 422)
  t.deepEqual([await submitWithReason(owner, second), await submitWithReason(owner, second)], [303, 409])
  t.is(await link(), first)
  t.regex((await hr.get(base)).text, /ถอนการรับรองข้อมูลในแฟ้มของตน/)
})

const lostRoles = /สิ้นสุดลงตามรายการซึ่งถูกถอนหรือแก้ไขในภายหลัง/

for (const table of ['officialStatus', 'officialPosting'] as const)
  test(`if withdrawing an ${table} row cannot restore an official’s roles because their password was reset, HR and the administrator are notified`, async (t) => {
    const desk = await setUpPersonnelOrderOffice(t)
    const {deps, hr, as, official, named} = desk
    const administrator = await as({roles: ['administrator']})
    const unitId = named('สำนักงานจังหวัดมุกดาหาร').id
    const otherHr = await as({roles: ['hr-officer'], unitId})
    await as({roles: ['hr-officer'], officialId: official.id})
    await postOfficialCorrection(
      hr,
      official.id,
      table === 'officialStatus' ? withStatus('พักราชการ') : {...posted, unitId},
    )
    t.notRegex((await administrator.get('/')).text, lostRoles)
    const {id} = await deps.db
      .selectFrom('account')
      .select('id')
      .where('officialId', '=', official.id)
      .executeTakeFirstOrThrow()
    const {link} = (await administrator.postJson(`/accounts/${id}/links`)).json()
    await hr.as('').postJson(new URL(link).pathname, {password: 'แก่งกะเบา ยามเย็น', passwordAgain: 'แก่งกะเบา ยามเย็น'})
    t.is(await withdrawLatest(desk, table), 303)
    const {accountId, role, scopeId} = await deps.db
      .selectFrom('roleGrant')
      .selectAll()
      .where('revokedAt', 'is not', null)
      .executeTakeFirstOrThrow()
    t.regex(
      (await hr.get(`/personnel/officials/${official.id}`)).text,
      /ไม่คืนบทบาทเหล่านี้โดยอัตโนมัติ[\s\S]{0,300}เจ้าหน้าที่บริหารทรัพยากรบุคคล/,
    )
    t.regex((await hr.get('/')).text, lostRoles)
    t.notRegex((await otherHr.get('/')).text, lostRoles)
    t.true((await administrator.get('/')).text.includes(`/accounts/${accountId}`))
    const again = {role, unitId: scopeId ?? '', fromDay: '15/1/2570', reason: 'คืนบทบาท'}
    t.is((await administrator.post(`/accounts/${accountId}/grants`, again)).status, 303)
    t.notRegex((await administrator.get('/')).text, lostRoles)
  })

test('roles ended by a valid suspension are not reported as lost when an unrelated entry is withdrawn', async (t) => {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, as, official} = desk
  let instant = Date.parse('2027-01-15T03:00:00Z')
  deps.clock.now = () => new Date(instant++).toISOString()
  const hr = await as({roles: ['hr-head']})
  await as({roles: ['hr-officer'], officialId: official.id})
  await postOfficialCorrection(hr, official.id, withStatus('พักราชการ'))
  deps.clock.today = () => '2027-01-20'
  t.is((await postOfficialCorrection(hr, official.id, withStatus('ปฏิบัติราชการ', '20/1/2570'))).status, 303)
  await postOfficialCorrection(hr, official.id, {...posted, positionTitle: 'บรรณารักษ์'})
  t.is(await withdrawLatest({...desk, hr}, 'officialPosting'), 303)
  t.notRegex((await hr.get('/')).text, lostRoles)
})

test('an HR account without a link to its owner’s file cannot change the file of that name, whatever its title', async (t) => {
  const {as, official, file} = await setUpPersonnelOrderOffice(t)
  const {firstName, surname} = (await file()) ?? {}
  const openForms = async (name: string) => {
    const client = await as({roles: ['hr-head'], name})
    return Array.fromAsync(
      ['correction', 'entries/family/new'],
      async (end) => (await client.get(`/personnel/officials/${official.id}/${end}`)).status,
    )
  }
  for (const title of ['', 'นาง', 'ดร.', 'แพทย์หญิง'])
    t.deepEqual(await openForms(`${title}${firstName} ${surname}`), [403, 403], title)
  t.deepEqual(await openForms(`ดร.${firstName} สกุลอื่น`), [200, 200])
})
