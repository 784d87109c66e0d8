import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {
  createEligibilityFinder,
  findPromotionDegree,
  promotionDegrees,
  promotionTimeRuleId,
} from '#modules/personnel/movement/eligibility.ts'
import {nextLevelOf} from '#modules/personnel/position/position-level.ts'
import {loadPersonnelRuleParameters} from '#modules/personnel/probation/probation.ts'
import {addDays, addYears} from '#thai'
import {type Client, testDeps} from '../../../support/app.ts'
import {setUpStaffListOffice} from '../../../support/modules/personnel/roster.ts'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'

const eligible = '/personnel/officials/eligible'

async function listRows(client: Client, query = '') {
  const {items} = (await client.getJson(`${eligible}?${query}`)).json()
  return items.map((item: Record<string, string>) => `${item.name?.slice(3, -5)} ${item.state}`)
}

async function setUp(t: ExecutionContext) {
  const office = await setUpStaffListOffice(t)
  const practitioner = (name: string, positionSince: string, education: string, more = {}) =>
    office.add(name, {positionLevel: 'ปฏิบัติการ', positionSince, education, ...more})
  async function draft(officialId: string, effectiveOn: string, kind = 'promote') {
    const {location} = await office.hr.post('/personnel/orders', {kind, subject: 'เลื่อน', effectiveOn})
    const order = location?.split('?')[0] ?? ''
    const line = {officialId, toPositionTitle: 'นิติกร', toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการ'}
    t.is((await office.hr.post(`${order}/lines`, line)).status, 303)
    return order
  }
  return {...office, practitioner, draft}
}

test('the list says who has served long enough today or by a date, who is in an order and who retires first', async (t) => {
  const {hr, as, other, add, practitioner, draft} = await setUp(t)
  const first = await practitioner('กมล', '15/1/2566', 'ปริญญาโท')
  await practitioner('ขจร', '16/1/2566', 'ปริญญาโท')
  await practitioner('คมสัน', '1/1/2566', '')
  await practitioner('งาม', '1/1/2563', '')
  await practitioner('จรัส', '', 'ปริญญาเอก')
  await practitioner('ฉลอง', '1/1/2568', 'ปริญญาตรี', {birthDate: '5/3/2511'})
  await add('ชาญ', {positionLevel: 'ชำนาญการพิเศษ'})
  const rest = ['คมสัน ยังสรุปไม่ได้', 'จรัส ยังสรุปไม่ได้', 'ขจร ยังไม่ครบเวลา', 'ฉลอง เกษียณก่อน']
  t.deepEqual(await listRows(hr), ['กมล ครบเวลาแล้ว', 'งาม ครบเวลาแล้ว', ...rest])
  t.is((await listRows(hr, 'by=16/1/2570&is.state=eligible')).length, 3)
  await draft(first.id, '1/2/2570')
  t.deepEqual(await listRows(hr, 'is.state=eligible&is.order=(n/a)'), ['งาม ครบเวลาแล้ว'])
  t.deepEqual(await listRows(await as('agency-hr-clerk', other)), [])
  t.regex((await hr.get(`${eligible}?by=31/2/2570`)).text, /value="31\/2\/2570"/)
})

test('the years that the office sets count from their first day', async (t) => {
  const {hr, as, practitioner} = await setUp(t)
  await practitioner('กมล', '1/1/2565', 'ปริญญาตรี')
  const path = `/compliance/rules/${promotionTimeRuleId}/numbers`
  const change = {'number-practitionerYears': '5', source: 'office', fromDay: '1/3/2570', reason: 'ตามหลักเกณฑ์ของกรม'}
  await createFormSubmitterForLink(t, await as('hr-head'), path).send(change)
  t.deepEqual(await listRows(hr, 'by=28/2/2570'), ['กมล ยังไม่ครบเวลา'])
  t.deepEqual(await listRows(hr, 'by=1/3/2570'), ['กมล ครบเวลาแล้ว'])
})

test('an order that raises a level too early is submitted, with a warning in its memorandum', async (t) => {
  const {hr, practitioner, draft} = await setUp(t)
  for (const [effectiveOn, kind, isWarned] of [
    ['31/1/2570', 'promote', true],
    ['31/1/2570', 'relocate', true],
    ['1/2/2570', 'promote', false],
  ] as const) {
    const order = await draft((await practitioner('กมล', '1/2/2566', 'ปริญญาโท')).id, effectiveOn, kind)
    const {status, location} = await hr.post(`${order}/proposal`, {route: 'governor'})
    t.is(status, 303)
    t.is((await hr.get(`${location}/print`)).text.includes('เลื่อนระดับก่อนดำรงตำแหน่ง'), isWarned, `${kind} ${effectiveOn}`)
  }
})

test('the list and the rule agree for any level, degree and dates', async (t) => {
  const law = await loadPersonnelRuleParameters(await testDeps(t), promotionTimeRuleId)
  const states: Record<string, string> = {met: 'eligible', breached: 'not-yet', undecided: 'undecided'}
  const property = fc.property(
    fc.constantFrom('ปฏิบัติการ', 'ชำนาญการ', 'ปฏิบัติงาน', 'ชำนาญงาน', 'อาวุโส'),
    fc.constantFrom(null, null, ...promotionDegrees),
    fc.constantFrom('2027-02-28', '2028-02-29', '2027-10-01'),
    fc.option(fc.tuple(fc.integer({min: 1, max: 7}), fc.integer({min: -1, max: 1}))),
    (positionLevel, degree, day, back) => {
      const levelSince = back && addDays(addYears(day, -back[0]), back[1])
      const facts = {personnelType: 'ข้าราชการ', raisesLevel: true, fromLevel: positionLevel, effectiveOn: day}
      const {outcome} = law.evaluate({...facts, ...(degree && {degree}), ...(levelSince && {levelSince})}, '2027-01-15')
      const found = createEligibilityFinder(law, day)({positionLevel, degree, levelSince, retiresOn: null})
      return found?.state === states[outcome]
    },
  )
  await fc.assert(property, {seed: 1, numRuns: 300})
  t.pass()
})

test('a degree is read from its abbreviation or its full name, and counts from its date', (t) => {
  const texts = ['ปวท. บัญชี', 'ประกาศนียบัตรวิชาชีพชั้นสูง', 'ประกาศนียบัตรวิชาชีพ', 'ต่ำกว่าปริญญาตรี', 'อื่น ๆ']
  const degrees = texts.map((text) => findPromotionDegree(text, [], '2027-01-15'))
  t.deepEqual(degrees, ['technical', 'diploma', 'vocational', null, null])
  const master = [{validFrom: '2027-01-16', details: {educationLevel: 'master'}}]
  t.is(findPromotionDegree('ปริญญาตรี', master, '2027-01-15'), 'bachelor')
  t.is(findPromotionDegree('ปริญญาตรี', master, '2027-01-16'), 'master')
})

test('the next level is of the same type, and the highest level has none', (t) => {
  t.is(nextLevelOf({positionType: null, positionLevel: 'ชำนาญงาน'}), 'อาวุโส')
  t.is(nextLevelOf({positionType: 'อำนวยการ', positionLevel: 'สูง'}), null)
  t.is(nextLevelOf({positionType: null, positionLevel: null}), null)
})
