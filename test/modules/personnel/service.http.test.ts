import test, {type ExecutionContext} from 'ava'
import {
  checkMedalEligibility,
  checkRoyalOrderEligibility,
  type DecorationCriteria,
  findDecorationCriteria,
} from '#modules/development/decoration/eligibility.ts'
import {decorationOfficialsFilter} from '#modules/development/decoration/list.ts'
import {adjustStartForServiceBreaks, type Career, streamCareers} from '#modules/personnel'
import {listServiceBreaks} from '#modules/personnel/official/tenure/index.ts'
import {consoleCaller} from '../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
} from '../../support/modules/personnel/official-form.ts'

const left = 'พ้นจากราชการ'
const atWork = 'ปฏิบัติราชการ'

async function veteran(t: ExecutionContext, more: Fields = {}) {
  const desk = await setUpPersonnelOrderOffice(t)
  const since = {birthDate: '5/3/2520', enteredOn: '1/1/2550', positionSince: '1/1/2560', ...more}
  const {id} = await insertOfficialFromForm(desk.deps, 2, desk.treasury, since)
  const path = `/personnel/officials/${id}`
  async function becomes(status: string, statusSince: string) {
    t.is((await postOfficialCorrection(desk.hr, id, {status, statusSince, statusManner: 'change'})).status, 303)
  }
  async function certificate(): Promise<string> {
    const {location} = await desk.hr.post(`${path}/certificates`, {})
    return (await desk.page(location ?? '')).text[0]
  }
  const years = async (query = '') =>
    (await desk.page(path + query)).days.slice(1, 3).map(({note}: {note: string | null}) => note)
  async function career(): Promise<Career> {
    const careers = await Array.fromAsync(
      await streamCareers(desk.deps.db, decorationOfficialsFilter((await consoleCaller(desk.deps)).ability)),
    )
    return careers.find((each) => each.id === id) as Career
  }
  async function leavingDays(): Promise<string[]> {
    const [{days}, {facts}] = await Promise.all([desk.page(path), desk.page(`${path}/record`)])
    return [days.at(-1).value, facts.at(-1).value]
  }
  return {becomes, certificate, years, career, leavingDays}
}

test('the certificate and the file count both periods of service of an official who left and returned', async (t) => {
  const {becomes, certificate, years} = await veteran(t)
  await becomes(left, '1/1/2565')
  t.regex(await certificate(), /ตั้งแต่วันที่ 1 มกราคม พ.ศ. 2550 และพ้นจากราชการตั้งแต่วันที่ 1 มกราคม พ.ศ. 2565$/)
  t.deepEqual(await years(), ['รวม 15 ปี ไม่นับช่วงที่พ้นจากราชการ', 'รวม 5 ปี ไม่นับช่วงที่พ้นจากราชการ'])
  await becomes(atWork, '1/1/2570')
  t.regex(
    await certificate(),
    /รับราชการตั้งแต่วันที่ 1 มกราคม พ.ศ. 2550 ถึงวันที่ 31 ธันวาคม พ.ศ. 2564 และตั้งแต่วันที่ 1 มกราคม พ.ศ. 2570 จนถึงปัจจุบัน$/,
  )
  t.deepEqual(await years(), ['รวม 15 ปี ไม่นับช่วงที่พ้นจากราชการ', 'รวม 5 ปี ไม่นับช่วงที่พ้นจากราชการ'])
  t.deepEqual(await years('?asOf=1/1/2562'), ['12 ปีแล้ว', '2 ปีแล้ว'])
})

test('the file and printed record show the actual departure date of an official who left, not the future retirement date', async (t) => {
  const {becomes, leavingDays} = await veteran(t)
  await becomes(left, '1/1/2565')
  t.deepEqual(await leavingDays(), ['1 ม.ค. 2565', '1 มกราคม พ.ศ. 2565'])
  await becomes(atWork, '1/1/2570')
  t.deepEqual(await leavingDays(), ['1 ต.ค. 2580', '1 ตุลาคม พ.ศ. 2580'])
})

test('if an earlier period of service has no known end date, the certificate does not claim continuous service and no total of years is shown', async (t) => {
  const {becomes, certificate, years} = await veteran(t, {status: left})
  t.deepEqual(await years(), [null, null])
  await becomes(atWork, '1/1/2568')
  t.regex(await certificate(), /2550 ถึงวันที่พ้นจากราชการซึ่งไม่ปรากฏในทะเบียน และตั้งแต่วันที่ 1 มกราคม พ.ศ. 2568 จนถึงปัจจุบัน$/)
  t.regex((await years())[0], /^อย่างน้อย 2 ปี/)
})

const terms = findDecorationCriteria(2570) as DecorationCriteria

test('the long-service medal requires 25 years of actual service, not 25 years since the first appointment', async (t) => {
  const {becomes, career} = await veteran(t, {enteredOn: '1/1/2543'})
  t.truthy(checkMedalEligibility(await career(), terms)?.decoration)
  await becomes(left, '1/1/2565')
  await becomes(atWork, '1/1/2570')
  t.is(checkMedalEligibility(await career(), terms), null)
})

test('eligibility for a decoration excludes a break from years of service and years at a level, and the reasons mention the break', async (t) => {
  const skilled = {enteredOn: '1/1/2562', positionSince: '1/1/2562', positionType: 'ทั่วไป', positionLevel: 'ชำนาญงาน'}
  const {becomes, career} = await veteran(t, skilled)
  t.regex(checkRoyalOrderEligibility(await career(), terms).decoration ?? '', /ต\.ช\./)
  await becomes(left, '1/1/2565')
  await becomes(atWork, '1/1/2570')
  const returned = await career()
  t.deepEqual(checkRoyalOrderEligibility(returned, terms), {
    decoration: null,
    why: [
      {key: 'decoration.why.service', values: {years: 5, day: '2028-12-31'}},
      {key: 'decoration.why.break', values: {from: '2022-01-01', backOn: '2027-01-01'}},
    ],
  })
  t.regex(checkRoyalOrderEligibility({...returned, enteredOn: '2010-01-01'}, terms).decoration ?? '', /ต\.ม\./)
})

test('each period out of service after the first appointment is a break, which postpones the date from which years of service are counted', (t) => {
  const statuses = [
    [null, left],
    ['2000-01-01', atWork],
    ['2003-01-01', 'พักราชการ'],
    ['2004-01-01', left],
    ['2004-01-01', atWork],
    ['2005-03-01', left],
    ['2005-06-01', left],
    ['2006-03-11', atWork],
    ['2010-01-01', left],
    ['2012-01-01', atWork],
  ] as const
  const breaks = listServiceBreaks(
    '2000-01-01',
    statuses.map(([validFrom, status]) => ({validFrom, status})),
  )
  t.deepEqual(breaks, [
    {from: '2005-03-01', backOn: '2006-03-11'},
    {from: '2010-01-01', backOn: '2012-01-01'},
  ])
  t.deepEqual(
    ['2000-01-01', '2006-03-11', '2011-01-01', '2012-01-01'].map((since) => adjustStartForServiceBreaks(since, breaks)),
    ['2003-01-11', '2008-03-11', '2012-01-01', '2012-01-01'],
  )
})
