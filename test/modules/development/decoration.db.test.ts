import test from 'ava'
import {transact} from '#core'
import {applyDecorationBulkAction} from '#modules/development/decoration/decoration.actions.ts'
import {
  checkMedalEligibility,
  checkRoyalOrderEligibility,
  type DecorationCriteria,
  dependsOnPayHistory,
  findDecorationCriteria,
  normaliseDecorationName,
} from '#modules/development/decoration/eligibility.ts'
import {type Career, decorationNames, levelsByPositionType, positionTypes} from '#modules/personnel'
import {bulkSelectionFields, parseFields} from '#web'
import {readCleanTable} from '../../support/formats/table-forms.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../support/people.ts'

const terms = findDecorationCriteria(2570) as DecorationCriteria
const paid = (baht: number, since = '2026-10-01') => ({pay: [{since, salary: baht * 100}]})
const had = (name: string, year: number) => ({decorations: [{name, on: `${year - 543}-07-28`}]})
const career = (more: Partial<Career>): Career => ({
  ...{id: '', unitId: '', name: '', post: '', personnelType: 'ข้าราชการ', grade: 'วิชาการ ชำนาญการ', stands: 'serves'},
  ...{enteredOn: '2010-01-01', levelSince: '2015-01-01', decorations: [], penalties: [], ...paid(22_130), ...more},
})

function textOf(more: Partial<Career>): string {
  const {decoration, why} = checkRoyalOrderEligibility(career(more), terms)
  return decoration?.replace(/.*\(|\)/g, '') ?? why.map(({key}) => key.split('.').at(-1)).join(' ')
}

test('an official is eligible for the highest royal decoration whose conditions are met, and otherwise all unmet conditions are listed', (t) => {
  const skilled = {grade: 'ทั่วไป ชำนาญงาน', ...had('ต.ม.', 2560)}
  const cases: [Partial<Career>, string][] = [
    [{}, 'ต.ช.'],
    [paid(22_140), 'ท.ม.'],
    [paid(22_140, '2022-05-30'), 'ท.ช.'],
    [paid(22_140, '2022-05-31'), 'ท.ม.'],
    [{...paid(30_000), ...had('ทวีติยาภรณ์มงกุฎไทย', 2565)}, 'ท.ช.'],
    [{...paid(30_000), ...had('ท.ม.', 2566)}, 'next paidNot'],
    [had('ตช', 2560), 'next salaryNot'],
    [had('ท.ช.', 2560), 'highest'],
    [{enteredOn: '2022-05-30'}, 'ต.ช.'],
    [{enteredOn: '2022-05-31'}, 'service'],
    [had('ต.ม.', 2568), 'ต.ช.'],
    [had('ต.ม.', 2569), 'recent'],
    [had('ช้างเผือกชั้น 3', 2560), 'unread'],
    [had('เหรียญกาชาดสมนาคุณ', 2569), 'ต.ช.'],
    [{penalties: [{name: 'ภาคทัณฑ์', on: '2026-12-01'}]}, 'ต.ช.'],
    [{penalties: [{name: 'ตัดเงินเดือน', on: '2026-12-01'}], stands: 'suspended'}, 'suspended penalty'],
    [{...skilled, levelSince: '2022-05-30'}, 'ต.ช.'],
    [{...skilled, levelSince: '2022-05-31'}, 'next levelNot'],
    [{...skilled, levelSince: null}, 'next levelUnknown'],
    [{personnelType: 'ลูกจ้างประจำ', grade: null}, 'บ.ช.'],
    [{personnelType: 'พนักงานราชการ', grade: 'professional'}, 'จ.ม.'],
    [{personnelType: 'พนักงานราชการ', grade: null}, 'noGrade'],
  ]
  for (const [more, expected] of cases) t.is(textOf(more), expected, JSON.stringify(more))
})

test('the decoration table covers every position level, and uses only class names that a personnel file accepts', (t) => {
  for (const type of positionTypes)
    for (const level of levelsByPositionType[type]) t.truthy(terms.ladders[`${type} ${level}`])
  for (const step of Object.values(terms.ladders).flat())
    t.truthy(normaliseDecorationName(step.class) && normaliseDecorationName(step.after ?? step.class))
  t.deepEqual(decorationNames.map(normaliseDecorationName), decorationNames)
})

test('the salary history is needed only while a class that counts years of salary is still open', (t) => {
  t.true(dependsOnPayHistory(career({}), terms))
  t.false(dependsOnPayHistory(career(had('ท.ช.', 2560)), terms))
  t.false(dependsOnPayHistory(career({grade: 'ทั่วไป ปฏิบัติงาน'}), terms))
})

test('the service medal requires 25 years of service without a penalty', (t) => {
  const enteredOn = '2002-07-29'
  t.regex(checkMedalEligibility(career({enteredOn}), terms)?.decoration ?? '', /จักรพรรดิมาลา/)
  t.is(checkMedalEligibility(career({enteredOn: '2002-07-30'}), terms), null)
  t.is(checkMedalEligibility(career({enteredOn, ...had('ร.จ.พ.', 2569)}), terms), null)
  t.is(
    checkMedalEligibility(career({enteredOn, penalties: [{name: 'ภาคทัณฑ์', on: '2005-01-01'}]}), terms)?.decoration,
    null,
  )
})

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
