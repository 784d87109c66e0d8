import test from 'ava'
import {newId} from '#lib'
import {importOfficials} from '#modules/personnel'
import {findUnusualOfficialValues} from '#modules/personnel/official/unusual.ts'
import {parseDecisionContent} from '#services/approvals'
import type {Client, TestResponse} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {
  insertOfficialFromForm,
  newOfficialInput,
  postOfficialCorrection,
  prefilledValues,
} from '../../support/modules/personnel/official-form.ts'
import {
  buildPersonnelWorkbook,
  fakeNationalId,
  personnelWorkbookRow,
} from '../../support/modules/personnel/personnel-file.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {storeAsEarlierRelease} from '../../support/services/earlier-request.ts'

const aboveCeiling = /218,100 บาท สูงกว่าขั้นสูงของประเภทวิชาการ ระดับชำนาญการ คือ 58,390 บาท/
const confirmed = {unusualConfirmed: 'yes'}
const raise = {kind: 'salary', subject: 'เลื่อนเงินเดือน', effectiveOn: '10/1/2570'}
const employee = {personnelType: 'พนักงานราชการ', salary: '21,180'}
const csv = (...rows: string[]) => ({field: 'file', name: 'ก.csv', bytes: Buffer.from(rows.join('\n'))})
const asksBack = ({status, text}: TestResponse) => status === 422 && text.includes('name="unusualConfirmed"')

async function approve(governor: Client, paper: string) {
  const {action, form} = (await governor.getJson(paper)).json().sign
  return governor.post(action, {...prefilledValues(form), outcome: 'approve'})
}

test('a salary is unusual if it exceeds the ceiling, is at least doubled or halved, or changes by more than a tenth', (t) => {
  const paid = (baht: number, positionLevel: 'ชำนาญการ' | null = null) =>
    ({positionTitle: null, positionType: 'วิชาการ', positionLevel, salary: baht * 100}) as const
  const keys = (before: ReturnType<typeof paid> | null, after: ReturnType<typeof paid>) =>
    findUnusualOfficialValues(before, after, '2027-01-10')
      .map(({message}) => message.key.split('.').at(-1))
      .join()
  t.is(keys(null, paid(58_390, 'ชำนาญการ')), '')
  t.is(keys(null, paid(58_391, 'ชำนาญการ')), 'aboveCeiling')
  t.is(keys(paid(60_000, 'ชำนาญการ'), paid(60_000, 'ชำนาญการ')), '', 'what stays is not asked again')
  t.is(keys(paid(60_000), paid(60_000, 'ชำนาญการ')), 'aboveCeiling')
  t.deepEqual(
    [10_000, 10_001, 22_000, 39_999, 40_000].map((baht) => keys(paid(20_000), paid(baht))),
    ['farFromBefore', 'largeStep', '', 'largeStep', 'farFromBefore'],
  )
})

test('raising a salary from 21,180 to 218,100 by order needs confirmation, and the governor sees both amounts with the warning', async (t) => {
  const {deps, hr, as, treasury, page} = await setUpPersonnelOrderOffice(t)
  const {id: officialId} = await insertOfficialFromForm(deps, 2, treasury, {salary: '21,180'})
  const governor = await as({roles: ['governor']})
  const order = (await hr.post('/personnel/orders', raise)).location ?? ''
  t.false((await hr.get(`${order}/lines/new`)).text.includes('unusualConfirmed'))
  const answer = await hr.post(`${order}/lines`, {officialId, toSalary: '218,100'})
  t.true(asksBack(answer))
  t.regex(answer.text, aboveCeiling)
  t.deepEqual(await listHtmlValidationErrors(answer.text), [])
  t.is((await hr.post(`${order}/lines`, {officialId, toSalary: '21,810'})).status, 303)
  const [{change, warning}] = (await page(order)).lines
  t.is(warning, null)
  t.true(asksBack(await hr.post(change, {toSalary: '218,100'})))
  t.is((await hr.post(change, {toSalary: '218,100', ...confirmed})).status, 303)
  t.regex((await page(order)).lines[0].warning, aboveCeiling)

  const paper = (await hr.post(`${order}/proposal`, {route: 'governor'})).location ?? ''
  for (const {text} of [await governor.get(paper), await governor.get(`${paper}/print`)]) {
    t.regex(text, /เงินเดือน 21,180 บาท.*เงินเดือน 218,100 บาท/s)
    t.regex(text, aboveCeiling)
  }
  t.is((await approve(governor, paper)).status, 303)
})

test('the correction form cannot overwrite a value set by an order, but can record a later change', async (t) => {
  const {hr, official, inForce, file} = await setUpPersonnelOrderOffice(t)
  await inForce(raise, {toSalary: '30,000', ...confirmed})
  const refused = async (typed: Record<string, string>) => {
    const {status, text} = await postOfficialCorrection(hr, official.id, typed)
    return status === 422 && /ค่านี้เป็นไปตามคำสั่งที่ \S+ ซึ่งมีผลตั้งแต่ 10 ม\.ค\. 2570/.test(text)
  }
  t.true(await refused({salary: '31,000', salaryManner: 'correction'}))
  t.true(await refused({salary: '31,000', salaryManner: 'change', salarySince: '10/1/2570'}))
  t.true(await refused({salaryManner: 'correction', salarySince: '12/1/2570'}))
  t.is((await file())?.salary, 30_000_00)
  t.is(
    (
      await postOfficialCorrection(hr, official.id, {
        salary: '31,000',
        salaryManner: 'change',
        salarySince: '12/1/2570',
      })
    ).status,
    303,
  )
  t.is((await postOfficialCorrection(hr, official.id, {salary: '31,500', salaryManner: 'correction'})).status, 303)
})

test('a request with an unusual salary that was submitted before warnings existed is flagged and must be resubmitted', async (t) => {
  const {deps, hr, as, official} = await setUpPersonnelOrderOffice(t)
  const governor = await as({roles: ['governor']})
  const order = (await hr.post('/personnel/orders', raise)).location
  await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '218,100', ...confirmed})
  const paper = (await hr.post(`${order}/proposal`, {route: 'governor'})).location ?? ''
  const decision = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const current = parseDecisionContent({content: decision.content.replace(' เงินเดือน 25,470 บาท', '')})
  const document = {...current, blocks: current.blocks.filter(({kind}) => kind === 'table')}
  await storeAsEarlierRelease(deps, document)
  t.regex((await governor.get(paper)).text, /มีรายการที่ควรตรวจสอบ 1 ราย/)
  t.is((await approve(governor, paper)).status, 409)
})

test('if a position has no salary ceiling, an implausible salary is detected by comparison with the previous salary', async (t) => {
  const {deps, hr, treasury} = await setUpPersonnelOrderOffice(t)
  const {id: officialId} = await insertOfficialFromForm(deps, 2, treasury, employee)
  const order = (await hr.post('/personnel/orders', raise)).location
  for (const toSalary of ['218,100', '2,181']) {
    const answer = await hr.post(`${order}/lines`, {officialId, toSalary})
    t.true(asksBack(answer))
    t.regex(answer.text, /จากอัตราเดิม \(21,180 บาท\)/)
  }
})

test('correcting an order’s salary needs confirmation if the new amount is far from the official’s salary before that order', async (t) => {
  const {inForce, send, page, file} = await setUpPersonnelOrderOffice(t)
  const order = await inForce({}, {toSalary: '26,000'})
  const {change} = (await page(order)).lines[0].correction
  t.true(asksBack(await send(change, {toSalary: '218,100', reason: 'พิมพ์ผิด'})))
  t.is((await file())?.salary, 2_600_000)
  t.is((await send(change, {toSalary: '218,100', reason: 'พิมพ์ผิด', ...confirmed})).status, 303)
  t.is((await send(change, {toSalary: '26,100', reason: 'พิมพ์ผิด'})).status, 303)
})

test('importing an order’s list of officials warns of implausible values, both in the preview rows and beside the apply button', async (t) => {
  const {deps, hr, record, treasury, page} = await setUpPersonnelOrderOffice(t)
  await insertOfficialFromForm(deps, 2, treasury)
  const order = (await record()).location?.split('?')[0]
  const file = csv(
    'เลขประจำตัวประชาชน,ชื่อและนามสกุล,เงินเดือนใหม่',
    `${fakeNationalId(1)},,26000`,
    `${fakeNationalId(2)},,218100`,
  )
  const annex = (await hr.upload(`${order}/annexes`, {}, file)).location ?? ''
  const {warned, apply} = await page(annex)
  const {items} = await page(warned.items[0].href)
  t.is(items.length, 1)
  t.regex(items[0].warning, aboveCeiling)
  t.regex(apply.follows.join(), /ควรตรวจสอบ 1 /)
  t.regex((await hr.get(annex)).text, aboveCeiling)
  t.is((await hr.post(apply.action, {})).status, 303)
  t.regex((await page(order ?? '')).enforce.follows.join(), /ควรตรวจสอบ 1 /)
})

test('an order cannot assign a level from another position type, or any level to a government employee', async (t) => {
  const {deps, hr, official, treasury, page} = await setUpPersonnelOrderOffice(t)
  const {id: employeeId} = await insertOfficialFromForm(deps, 2, treasury, employee)
  const order = (await hr.post('/personnel/orders', {...raise, kind: 'promote'})).location
  const add = (officialId: string, more = {}) =>
    hr.post(`${order}/lines`, {officialId, toPositionLevel: 'อาวุโส', ...confirmed, ...more})
  t.regex((await add(official.id)).text, /ประเภท วิชาการ ไม่มีระดับ อาวุโส/)
  t.regex((await add(employeeId, {toPositionType: 'ทั่วไป'})).text, /พนักงานราชการไม่มีประเภทตำแหน่งและระดับ/)
  const file = csv('เลขประจำตัวประชาชน,ชื่อและนามสกุล,ระดับใหม่', `${fakeNationalId(2)},,อาวุโส`)
  const {items} = await page((await hr.upload(`${order}/annexes`, {}, file)).location ?? '')
  t.like(items[0].problems, [{column: 'ระดับใหม่'}])
  t.is((await add(official.id, {toPositionType: 'ทั่วไป'})).status, 303)
})

test('an order warns of a title that names a different level, and of a position number that someone else holds', async (t) => {
  const {deps, hr, official, treasury, page} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const order = (await hr.post('/personnel/orders', {...raise, kind: 'relocate'})).location ?? ''
  const line = {officialId: official.id, toUnitId: treasury, toPositionNumber: '1002'}
  t.true(asksBack(await hr.post(`${order}/lines`, {...line, toPositionTitle: 'นิติกรปฏิบัติการ'})))
  t.is((await hr.post(`${order}/lines`, {...line, toPositionTitle: 'นิติกรชำนาญการ'})).status, 303)
  t.regex((await page(order)).lines[0].warning, /เลขที่ตำแหน่ง 1002 มีผู้อื่นครอง/)
  await hr.post(`${order}/lines`, {...line, officialId: other.id, toPositionNumber: '1001'})
  t.like((await page(order)).lines, [{warning: null}, {warning: null}], 'they change places')
})

test('a contract renewal order is subject to the same latest end date as a contract that is entered by hand', async (t) => {
  const {deps, hr, treasury, page} = await setUpPersonnelOrderOffice(t)
  const {id: officialId} = await insertOfficialFromForm(deps, 2, treasury, employee)
  const order = (await hr.post('/personnel/orders', {...raise, kind: 'renew'})).location ?? ''
  await hr.post(`${order}/lines`, {officialId, untilOn: '30/9/2583'})
  t.regex((await page(order)).notice.items[0].text, /ล่วงหน้าเกินหกปี/)
  t.is((await hr.post(`${order}/proposal`, {route: 'governor'})).status, 422)
})

test('the new-official and correction forms ask once to confirm an unusual salary, and show that question together with any other errors', async (t) => {
  const {hr, official, treasury, file} = await setUpPersonnelOrderOffice(t)
  const added = newOfficialInput(2, treasury, {salary: '218,100'})
  const answer = await hr.post('/personnel/officials', {...added, birthDate: ''})
  t.true(asksBack(answer))
  t.regex(answer.text, aboveCeiling)
  t.deepEqual(await listHtmlValidationErrors(answer.text), [])
  t.is((await hr.post('/personnel/officials', {...added, ...confirmed})).status, 303)
  const pay = {salary: '218,100', salaryManner: 'correction'}
  t.true(asksBack(await postOfficialCorrection(hr, official.id, pay)))
  t.is((await postOfficialCorrection(hr, official.id, {...pay, ...confirmed})).status, 303)
  t.is((await postOfficialCorrection(hr, official.id, {phone: '042-111-111'})).status, 303)
  t.is((await file())?.salary, 21_810_000)
})

test('accepting an implausible salary from the national personnel system (DPIS) needs confirmation', async (t) => {
  const {hr, page, file} = await setUpPersonnelOrderOffice(t)
  const dpis = csv('per_cardno,per_name,per_surname,per_salary', `${fakeNationalId(1)},สมชาย,ใจดี,218100`)
  const sent = await hr.upload('/personnel/liaison/comparisons/new', {system: 'DPIS', covers: 'named'}, dpis)
  const at = sent.location ?? ''
  const decision = {ids: (await page(at)).items[0].id, right: 'theirs', isCorrection: 'yes'}
  t.true(asksBack(await hr.post(at, decision)))
  t.is((await hr.post(at, {...decision, ...confirmed})).status, 303)
  t.is((await file())?.salary, 21_810_000)
})

test('an import warns of a salary far from the stored salary, and of a reversion to a former name', async (t) => {
  const {deps, hr, official, treasury} = await setUpPersonnelOrderOffice(t)
  await insertOfficialFromForm(deps, 2, treasury, employee)
  const name = {formerTitle: 'นาย', formerFirstName: 'สมชาย', formerSurname: 'ใจดี', nameCause: 'choice'}
  const renamed = {...name, newTitle: 'นาย', newFirstName: 'สมชาย', newSurname: 'รักไทย', validFrom: '1/2/2566'}
  await hr.post(`/personnel/officials/${official.id}/entries/name`, renamed)
  t.true(asksBack(await postOfficialCorrection(hr, official.id, {surname: 'ใจดี'})))
  const same = {firstName: 'สมชาย', surname: 'ใจดี', salary: 218_100}
  const fields = ['nationalId', 'title', 'firstName', 'surname', 'birthDate', 'enteredOn', 'unit', 'salary'] as const
  const workbook = await buildPersonnelWorkbook([personnelWorkbookRow(1, same), personnelWorkbookRow(2, same)], fields)
  const {warnings} = await importOfficials(deps, await consoleCaller(deps), workbook)
  t.deepEqual(
    warnings.map(({row, column}) => `${row} ${column}`),
    ['2 เงินเดือน', '2 นามสกุล', '2 นามสกุล', '3 เงินเดือน'],
  )
})

test('a personnel file warns when the latest wage step differs from the recorded salary', async (t) => {
  const {deps, hr, treasury, page} = await setUpPersonnelOrderOffice(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, {personnelType: 'ลูกจ้างประจำ', salary: '21,180'})
  const file = `/personnel/officials/${id}`
  const step = {wageGroup: 'basic', wageStep: '12'}
  await hr.post(`${file}/entries/wage`, {...step, wageAmount: '21,180', validFrom: '1/4/2569'})
  t.deepEqual((await page(file)).notices, [])
  await hr.post(`${file}/entries/wage`, {...step, wageAmount: '218,100', validFrom: '1/10/2569'})
  t.regex((await page(file)).notices[0].text, /218,100.*21,180/)
})

test('a salary jump from 21,880 to 26,000 needs confirmation in an order, in its annex and in the personnel file', async (t) => {
  const {deps, hr, treasury, page} = await setUpPersonnelOrderOffice(t)
  const {id: officialId} = await insertOfficialFromForm(deps, 2, treasury, {salary: '21,880'})
  const step = /26,000 บาท ต่างจากอัตราเดิม \(21,880 บาท\) ร้อยละ 19/
  const order = (await hr.post('/personnel/orders', raise)).location
  const annex = await hr.upload(
    `${order}/annexes`,
    {},
    csv('เลขประจำตัวประชาชน,ชื่อและนามสกุล,เงินเดือนใหม่', `${fakeNationalId(2)},,26000`),
  )
  t.regex((await page(annex.location ?? '')).apply.follows.join(), step)
  const line = (toSalary: string) => hr.post(`${order}/lines`, {officialId, toSalary, submission: newId()})
  const pay = (salary: string, salarySince: string, more = {}) =>
    postOfficialCorrection(hr, officialId, {salary, salaryManner: 'change', salarySince, submission: newId(), ...more})
  t.true(asksBack(await pay('26,000', '12/1/2570')))
  t.is((await pay('26,000', '12/1/2570', confirmed)).status, 303)
  const answer = await line('26,000')
  t.true(asksBack(answer), 'compared with the eve of the order, not with today')
  t.regex(answer.text, step)
  t.is((await line('22,600')).status, 303)
  t.is((await pay('22,600', '12/1/2570')).status, 303, 'compared with the eve of its day')
})
