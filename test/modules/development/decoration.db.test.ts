import test from 'ava'
import {transact} from '#core'
import {applyDecorationBulkAction} from '#modules/development/decoration/decoration.actions.ts'
import {bulkSelectionFields, parseFields} from '#web'
import {readCleanTable} from '../../support/formats/table-forms.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../support/people.ts'

const list = (view: string, year = 2570) => `/duties/decorations?year=${year}&view=${view}`

test('a nomination proceeds from the list to the gazette announcement, which adds the personnel file entry', async (t) => {
  const {hr, page, official} = await setUpPersonnelOrderOffice(t)
  const ids = `${official.id}-order`
  t.regex((await hr.get(list('reach'))).text, /ยังไม่ได้ตรวจสอบกับตัวบท.*ทวีติยาภรณ์มงกุฎไทย/s)
  async function exported(view: string) {
    const file = await fetch(hr.url + list(view).replace('?', '/export.xlsx?'), {headers: {cookie: hr.cookie ?? ''}})
    return JSON.stringify(await readCleanTable(new Uint8Array(await file.arrayBuffer())))
  }
  t.regex(await exported('reach'), /ยังไม่ได้ตรวจสอบกับตัวบท/)
  t.is((await hr.post(list('reach'), {all: 'yes', total: '1'})).status, 303)
  t.is((await hr.post(list('reach'), {ids})).status, 409)
  t.is((await hr.post(list('proposed'), {ids, letter: 'มห 1', sentOn: '16/1/2570'})).status, 422)
  t.is((await hr.post(list('proposed'), {ids, letter: 'มห 1', sentOn: '5/1/2570'})).status, 303)
  t.regex(await exported('sent'), /สมชาย.*ท\.ม\..*มห 1/)
  for (const grantedOn of ['28/7/2569', '4/1/2570'])
    t.is((await hr.post(list('sent'), {ids, gazette: 'เล่ม 1', grantedOn})).status, 422)
  t.is((await hr.post(list('sent'), {ids, gazette: 'เล่ม 1', grantedOn: '10/1/2570'})).status, 303)
  t.regex((await hr.get(`/personnel/officials/${official.id}/entries/decoration`)).text, /ทวีติยาภรณ์มงกุฎไทย.*เล่ม 1/s)
  t.regex((await page(list('not', 2571))).items[0].cells[3].text, /ได้รับพระราชทานเมื่อปี 2570/)
})

test('HR can nominate an ineligible official with a reason, is warned when eligibility changes, and can withdraw a nomination', async (t) => {
  const {deps, hr, as, treasury, page, official} = await setUpPersonnelOrderOffice(t)
  const young = await insertOfficialFromForm(deps, 2, treasury, {enteredOn: '1/10/2566', positionSince: '1/10/2566'})
  const byHand = {ids: `${young.id}-order`, decoration: 'ตริตาภรณ์ช้างเผือก (ต.ช.)'}
  t.is((await hr.post(list('not'), byHand)).status, 422)
  t.is((await hr.post(list('not'), {...byHand, ground: 'นับเวลาที่เป็นข้าราชการท้องถิ่น'})).status, 303)
  const ids = `${official.id}-order`
  t.is((await (await as({roles: ['hr-officer'], officialId: official.id})).post(list('reach'), {ids})).status, 409)
  t.is((await (await as({roles: ['agency-hr-clerk'], unitId: treasury})).post(list('reach'), {ids})).status, 403)
  await hr.post(list('reach'), {ids})
  await postOfficialCorrection(hr, official.id, {status: 'พักราชการ', statusManner: 'change', statusSince: '10/1/2570'})
  t.regex((await hr.get(list('proposed'))).text, /ไม่เข้าเกณฑ์เสนอขอชั้นตรานี้แล้ว · อยู่ระหว่างพักราชการ/)
  t.is((await hr.post(list('proposed'), {ids, step: 'drop', whyDropped: 'พักราชการ'})).status, 303)
  t.is((await hr.post(list('dropped'), {ids})).status, 303)
  t.like((await page(list('not'))).items, [{id: ids}])
})

test('an official is not eligible for a decoration while an earlier year’s nomination awaits announcement in the Royal Gazette', async (t) => {
  const {hr, page, official} = await setUpPersonnelOrderOffice(t)
  const ids = `${official.id}-order`
  await hr.post(list('reach'), {ids})
  t.deepEqual((await page(list('reach', 2571))).items, [])
  t.regex((await page(list('not', 2571))).items[0].cells[3].text, /ไว้ในปี 2570 และยังไม่ได้บันทึกผล/)
  const wrong = await hr.post(list('proposed'), {ids, sentOn: '16/1/2570'})
  t.regex(wrong.text, /href="#f-letter".*href="#f-sentOn"/s)
  await hr.post(list('proposed'), {ids, step: 'drop', whyDropped: 'ไม่ได้รับ'})
  t.like((await page(list('reach', 2571))).items, [{id: ids}])
})

test('a long list is fully counted and paged by name, although personnel files are read in batches', async (t) => {
  const {deps, treasury, page} = await setUpPersonnelOrderOffice(t)
  const names = Array.from({length: 260}, (_, at) => `ก${String(at).padStart(3, '0')}`)
  for (const firstName of names.toReversed())
    await insertTestOfficial(deps, treasury, {firstName, enteredOn: '2025-10-01'})
  const from = async (count: number) => await page(`${list('not')}&from=${count}`)
  const namesIn = ({items}: {items: {name: string}[]}) => items.map(({name}) => /ก\d+/.exec(name)?.[0])
  const middle = await from(180)
  t.deepEqual(namesIn(middle), names.slice(180, 230))
  t.like(middle, {act: {total: 260}, export: {count: 260}})
  t.regex(middle.pager.next, /from=230$/)
  t.deepEqual(namesIn(await from(230)), names.slice(230))
})

test('a read-only user gets 403 before the nomination form is validated', async (t) => {
  const {as, treasury} = await setUpPersonnelOrderOffice(t)
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: treasury})
  t.is((await clerk.get(list('proposed'))).status, 200)
  t.is((await clerk.post(list('proposed'), {sentOn: 'เมื่อวาน'})).status, 403)
})

test('the action that advances nominations rejects a read-only user', async (t) => {
  const {deps, treasury} = await setUpPersonnelOrderOffice(t)
  const {caller} = await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId: treasury})
  const all = parseFields(bulkSelectionFields, {all: 'yes', total: '1'})
  const advancing = transact(deps, caller, (tx) => applyDecorationBulkAction(tx, {year: 2570, view: 'reach'}, all))
  t.like(await t.throwsAsync(advancing), {kind: 'forbidden'})
})
