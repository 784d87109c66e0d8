import test from 'ava'
import {probationEvaluationPath, unstartedProbationsPath} from '#modules/personnel/probation/probation.ts'
import {newcomerInput, setUpNewcomerOffice} from '../../../../support/modules/personnel/newcomer.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../../../support/modules/personnel/official-form.ts'
import {fakeNationalId} from '../../../../support/modules/personnel/personnel-file.ts'
import {buildNamedPdfUpload} from '../../../../support/services/stored-files.ts'

type Office = Awaited<ReturnType<typeof setUpNewcomerOffice>>

const form = '/personnel/orders/newcomer/new'
const second = {...newcomerInput, nationalId: fakeNationalId(51), firstName: 'มาอีก'}

const offeredNumbers = async ({page}: Office, path = form): Promise<string[]> =>
  (await page(path)).form.fields.positionId.options.flatMap(({value, label}: Record<string, string>) =>
    value ? label?.split(' ')[0] : [],
  )

const countFiles = async ({deps}: Office) => (await deps.db.selectFrom('official').select('id').execute()).length

test('a newcomer is not at work and fills no vacancy until the signed order takes effect', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {deps, hr, page, positionId, appoint, reach, file} = office
  await office.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  const {at, id} = await appoint()
  const standing = async () => ({
    serving: (await page('/personnel/officials?status=in-service')).total,
    left: (await page(`/personnel/officials?status=${encodeURIComponent('พ้นจากราชการ')}`)).total,
    waiting: (await page(`/personnel/officials?status=${encodeURIComponent('ยังไม่ได้บรรจุ')}`)).items.length,
    holders: (await page(`/personnel/positions/${positionId}`)).holders.length,
    probations: (await page('/personnel/officials/probations')).total,
  })
  const waiting = {serving: 1, left: 0, waiting: 1, holders: 0, probations: 0}
  t.deepEqual(await standing(), waiting)
  t.regex((await hr.get(`/personnel/officials/${id}`)).text, /ยังไม่ได้บรรจุ/)
  t.is((await postOfficialCorrection(hr, id, {surname: 'ตั้งใจดี'})).status, 303)
  const paper = `${(await hr.post(`${at}/proposal`, {route: 'governor'})).location?.split('?')[0]}/paper`
  const signer = (await page(paper)).form.fields.signer.options.find(({value}: {value: string}) => value).value
  const signed = {signer, outcome: 'approve', signedOn: deps.clock.today(), number: '12', version: '1'}
  t.is((await hr.upload(paper, signed, buildNamedPdfUpload('signed.pdf', 'scan'))).status, 303)
  t.is((await page(at)).approvalScans?.length, 1)
  await reach('2027-01-31')
  t.deepEqual(await standing(), waiting)
  t.deepEqual(await offeredNumbers(office), [])
  await reach('2027-02-01')
  t.deepEqual(await standing(), {serving: 2, left: 0, waiting: 0, holders: 1, probations: 1})
  t.like(await file(id), {
    ...{enteredOn: '2027-02-01', onProbationSince: '2027-02-01', positionLevel: 'ปฏิบัติการ', salary: 1_815_000},
    ...{surname: 'ตั้งใจดี', positionId, unitId: office.treasury},
  })
  t.notRegex((await page(at)).lead, /กลับ/)
})

test('only positions that are or will be free are offered, and a refused form leaves nothing behind', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {deps, treasury, addPosition, sendNewcomer} = office
  await insertOfficialFromForm(deps, 2, treasury, {birthDate: '5/3/2510'})
  await addPosition('1001')
  const retiring = await addPosition('1002')
  t.deepEqual(await offeredNumbers(office), ['2001', '1002'])
  t.regex((await office.page(form)).form.fields.positionId.options.at(-1).label, /จะว่าง.*1 ต\.ค\. 2570/)
  for (const [typed, field] of [
    [{positionId: retiring}, 'positionId'],
    [{positionId: ''}, 'positionId'],
    [{nationalId: fakeNationalId(1)}, 'nationalId'],
    [{firstName: ''}, 'firstName'],
    [{birthDate: '5/3/2565'}, 'birthDate'],
    [{toPositionLevel: 'อาวุโส'}, 'toPositionLevel'],
    [{toSalary: '181,500'}, 'toSalary'],
  ] as const) {
    const {status, text} = await sendNewcomer(typed)
    t.is(status, 422, field)
    t.true(text.includes(`${field}-error`), field)
  }
  t.is(await countFiles(office), 2)
  t.deepEqual(await deps.db.selectFrom('personnelOrder').select('id').execute(), [])
  await office.appoint({positionId: retiring, effectiveOn: '1/10/2570'})
})

test('a newcomer’s file goes with the line or the draft, unless another order names the person', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {hr, page, send, appoint, addPosition, draft, treasury} = office
  const positionId = await addPosition('2002')
  const {at} = await appoint()
  t.deepEqual(await offeredNumbers(office, (await page(at)).addNewcomer), ['2002'])
  t.is((await hr.post(`${at}/newcomers`, {...second, positionId})).status, 303)
  t.is(await countFiles(office), 3)
  t.is((await hr.post((await page(at)).lines[1].removal.action, {})).status, 303)
  t.is(await countFiles(office), 2)
  const request = (await hr.post(`${at}/proposal`, {route: 'governor'})).location?.split('?')[0]
  t.is((await hr.post(`${request}/recall`, {version: '1', reason: 'สละสิทธิ์'})).status, 303)
  t.is((await send(`${at}/discard`, {reason: 'สละสิทธิ์'})).status, 303)
  t.is(await countFiles(office), 1)
  for (const path of [at, `${at}/print`, `${request}`, `${request}/print`]) t.is((await hr.get(path)).status, 200, path)
  const again = await appoint()
  await draft({kind: 'instate'}, {officialId: again.id, toUnitId: treasury, toSalary: '18,150'})
  t.is((await send(`${again.at}/discard`, {reason: 'กรมออกคำสั่งเอง'})).status, 303)
  t.is(await countFiles(office), 2)
})

test('a person who is not appointed gets no other order and no certificate', async (t) => {
  const {hr, appoint, draft, enforce} = await setUpNewcomerOffice(t)
  const {id} = await appoint()
  const other = await draft({kind: 'resign'}, {officialId: id})
  t.is(await enforce(other), 422)
  t.regex((await hr.get(other)).text, /ผู้นี้ยังไม่ได้บรรจุ/)
  t.is((await hr.post(`${other}/newcomers`, {...second, positionId: id})).status, 409)
  t.is((await hr.post(`/personnel/officials/${id}/certificates`, {})).status, 409)
})

/** Records the department's order that appointed a newcomer on 4 January 2570. */
async function recordAppointment({hr, record, enforce, page}: Office, positionId: string, more = {}) {
  const at =
    (await record({kind: 'instate', effectiveOn: '4/1/2570', number: positionId.slice(-6)})).location?.split('?')[0] ??
    ''
  await hr.post(`${at}/newcomers`, {...newcomerInput, positionId, ...more})
  await enforce(at)
  return {at, id: String((await page(at)).lines[0].href).slice(-26)}
}

const employeePost = {kind: 'พนักงานราชการ', positionType: null, levelLow: null, levelHigh: null} as const

test('a government employee starts without a probation, and HR is asked for the contract', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {id} = await recordAppointment(office, await office.addPosition('7', employeePost))
  t.true((await office.hr.get('/')).text.includes('บันทึกสัญญาจ้างที่ยังไม่มีในแฟ้ม'))
  t.like(await office.file(id), {personnelType: 'พนักงานราชการ', status: 'ปฏิบัติราชการ', onProbationSince: null})
})

test('the order for a government employee hires by contract, and leaves a place for the authority', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {at} = await office.appoint({positionId: await office.addPosition('7', employeePost)})
  const assertWording = async () => {
    const {subject, document} = await office.page(`${at}/print`)
    const {opening} = document
    t.is(subject, 'เรื่อง จ้างพนักงานราชการ')
    t.regex(opening, /^อาศัยอำนาจตาม \.+ \(ระบุ.*ให้จ้าง นางสาวมาใหม่ ตั้งใจ เป็นพนักงานราชการตามสัญญาจ้าง ในตำแหน่ง/)
    t.notRegex(opening, /บรรจุ|รับราชการ|เงินเดือน/)
    t.regex((await office.page(at)).lead, /^จ้างพนักงานราชการ/)
    t.regex(JSON.stringify(await office.page(at)), /"action":"จ้างพนักงานราชการ"/)
  }
  await assertWording()
  await office.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  const {status, location} = await office.hr.post(`${at}/proposal`, {route: 'governor'})
  t.is(status, 303)
  t.regex((await office.hr.get(location ?? '')).text, /เรื่องนี้เป็นการจ้างพนักงานราชการ/)
  await assertWording()
})

test('correcting an appointment’s date keeps the evaluation that was recorded meanwhile', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {at, id} = await recordAppointment(office, office.positionId)
  t.is((await office.send(probationEvaluationPath(id), {evaluatedOn: '8/1/2570'})).status, 303)
  t.is((await office.send(`${at}/correction`, {effectiveOn: '5/1/2570', reason: 'พิมพ์ผิด'})).status, 303)
  t.like(await office.file(id), {enteredOn: '2027-01-05', onProbationSince: '2027-01-05', probationEvaluations: 1})
  t.deepEqual(await office.deps.db.selectFrom('probationEvaluation').select('probationSince').execute(), [
    {probationSince: '2027-01-05'},
  ])
})

test('HR is offered the appointments of earlier releases that started no probation, until each is answered', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {deps, hr, page, file} = office
  const one = await recordAppointment(office, office.positionId)
  const other = await recordAppointment(office, await office.addPosition('2002'), second)
  await deps.db.updateTable('personnelOrderLine').set({heldBefore: null}).execute()
  await deps.db.updateTable('official').set({onProbationSince: null}).execute()
  await recordAppointment(office, await office.addPosition('2003'), {nationalId: fakeNationalId(52), firstName: 'ล่าสุด'})
  const isOnToday = async () => (await hr.get('/')).text.includes(unstartedProbationsPath)
  const offered = async (): Promise<string[]> =>
    (await page(unstartedProbationsPath)).form.list.map(({name}: {name: string}) => name)
  t.true(await isOnToday())
  const [first = '', last = '', ...more] = await offered()
  t.deepEqual(more, [])
  t.is((await hr.post(unstartedProbationsPath, {})).status, 422)
  t.is((await hr.post(unstartedProbationsPath, {[first]: 'start'})).status, 303)
  t.deepEqual(await offered(), [last])
  t.is((await hr.post(unstartedProbationsPath, {[last]: 'over'})).status, 303)
  t.is((await file(one.id))?.onProbationSince, '2027-01-04')
  t.is((await file(other.id))?.onProbationSince, null)
  t.false(await isOnToday())
})

test('only a civil servant’s appointment repeats the last authority, and the memorandum names each kind of pay', async (t) => {
  const {deps, hr, page, appoint, addPosition} = await setUpNewcomerOffice(t)
  await appoint({cites: 'มาตรา 53'})
  await deps.db.updateTable('personnelOrder').set({state: 'in-force', issued: 1}).execute()
  t.is((await page(form)).form.fields.cites.value, '')
  const employee = await appoint({...second, positionId: await addPosition('7', employeePost)})
  t.notRegex(JSON.stringify((await page(employee.at)).facts), /มาตรา 53/)
  const third = {nationalId: fakeNationalId(52), firstName: 'ล่าสุด', positionId: await addPosition('2002')}
  t.regex(JSON.stringify((await page((await appoint(third)).at)).facts), /มาตรา 53/)
  const request = (await hr.post(`${employee.at}/proposal`, {route: 'governor'})).location?.split('?')[0]
  const {text} = await hr.get(`${request}/print`)
  t.regex(text, /ค่าตอบแทน 18,150/)
  t.notRegex(text, /เงินเดือน 18,150/)
})

test('an empty form reports every missing field at once', async (t) => {
  const {hr} = await setUpNewcomerOffice(t)
  const {text} = await hr.post('/personnel/orders/newcomer', {})
  for (const field of ['positionId', 'nationalId', 'firstName', 'surname', 'birthDate', 'toSalary', 'effectiveOn'])
    t.true(text.includes(`${field}-error`), field)
})

test('the form that cancels a draft says that the newcomer’s file goes with it', async (t) => {
  const {page, appoint} = await setUpNewcomerOffice(t)
  t.regex((await page(`${(await appoint()).at}/discard`)).lead, /ผู้บรรจุใหม่/)
})

test('the printed record has no date of appointment after the appointment is cancelled', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {at, id} = await recordAppointment(office, office.positionId)
  const printed = async () => (await office.hr.get(`/personnel/officials/${id}/record`)).text
  t.regex(await printed(), /วันบรรจุ/)
  const {location} = await office.record({kind: 'cancel', correctsOrderId: at.slice(-26)})
  await office.enforce(location?.split('?')[0] ?? '')
  t.notRegex(await printed(), /วันบรรจุ/)
})
