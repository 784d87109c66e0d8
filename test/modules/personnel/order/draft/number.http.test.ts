import test from 'ava'
import {transact} from '#core'
import {issueRegisterNumber, orderRegisterCode, parseDocumentNumber} from '#services/registers'
import {consoleCaller} from '../../../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'

test('the part after the last slash of a document number is read as its year, if it is a plausible year', (t) => {
  for (const typed of ['๒๔๕/๒๕๗๐', 'ที่ 245 / 2570', '245/70', '245/2027'])
    t.deepEqual(parseDocumentNumber(typed), {number: '245', year: 2570}, typed)
  for (const number of ['245', '245/1', 'มท 0208/2027']) t.deepEqual(parseDocumentNumber(number), {number, year: null})
})

test('a recorded order’s number is normalised and must be unique, and a conflicting year is reported with the other errors', async (t) => {
  const {deps, draft, record, page} = await setUpPersonnelOrderOffice(t)
  const at = await draft({number: '๒๔๕/๒๕๗๐'}, {toSalary: '26000'})
  t.is((await page(at)).title, 'เลื่อนเงินเดือน (245/2570)')
  t.is((await record({number: '0245'})).status, 422)
  t.is((await record({number: '246/2570', numberYear: ''})).status, 303)
  t.is((await record({number: '247', numberYear: ''})).status, 422)
  const {text} = await record({number: '248/2569', subject: ''})
  for (const part of ['เลขที่นี้เป็นของปี 2569', '#f-number"', '#f-subject"', 'value="248/2569"'])
    t.true(text.includes(part), part)
  await deps.db.updateTable('personnelOrder').set({number: '245/2570'}).where('number', '=', '245').execute()
  t.is((await page(at)).title, 'เลื่อนเงินเดือน (245/2570)', 'as an earlier version stored it')
})

test('automatic order numbering continues after the numbers of orders that the province issued on paper', async (t) => {
  const {deps, province, draft, record, send} = await setUpPersonnelOrderOffice(t)
  await record({number: '5000'})
  const at = await draft({issuer: 'ผู้ว่าราชการจังหวัดมุกดาหาร', number: '13120'}, {toSalary: '26000'})
  await send(`${at}/heading`, {number: '1312'})
  const holder = {subject: 'Order', subjectId: province, label: 'ย้าย', on: '2027-01-15'}
  const next = async (code: string) =>
    transact(deps, await consoleCaller(deps), (tx) =>
      issueRegisterNumber(tx, deps, {provinceId: province, code}, {manner: 'next'}, holder),
    )
  t.deepEqual(await next(orderRegisterCode), {number: 1313, year: 2570})
  t.is((await next('certificate')).number, 1)
  for (const number of ['1312', '1313']) t.is((await record({issuer: 'จังหวัดมุกดาหาร', number})).status, 422)
})

test('the people in an order are numbered without a gap after one is removed from its draft or by a correction', async (t) => {
  const {deps, hr, treasury, draft, page, send, enforce} = await setUpPersonnelOrderOffice(t)
  const other = await draft({number: '1'}, {toSalary: '26000'})
  const order = await draft({number: '2'}, {toSalary: '26000'})
  for (const nth of [2, 3]) {
    const {id} = await insertOfficialFromForm(deps, nth, treasury)
    for (const path of [other, order])
      t.is((await hr.post(`${path}/lines`, {officialId: id, toSalary: '26000'})).status, 303)
  }
  const [first, second, third] = (await page(order)).lines
  t.is((await hr.post(`${order}/lines/${first.id}/removal`)).status, 303)
  t.like((await page(order)).lines, [
    {id: second.id, place: 1},
    {id: third.id, place: 2},
  ])
  const recorded = (await page(other)).lines
  t.like(recorded, [{place: 1}, {place: 2}, {place: 3}])
  t.is(await enforce(other), 303)
  t.is((await send(`${other}/correction/lines/${recorded[1].id}/removal`, {reason: 'ไม่มีในคำสั่ง'})).status, 303)
  t.like((await page(other)).lines, [{place: 1}, {id: recorded[2].id, place: 2}])
})
