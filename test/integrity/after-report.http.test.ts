import test, {type ExecutionContext} from 'ava'
import {refusedAt} from '../support/dockets.ts'
import {inquiryOffice, report} from '../support/inquiries.ts'

const guilty = {...report, guilt1: 'serious', section1: 'มาตรา 85 (1)', penalty1: 'ไล่ออก'}
const innocent = {...report, guilt1: 'none'}

async function appointed(t: ExecutionContext) {
  const office = await inquiryOffice(t)
  const docket = await office.caseOf('serious', {title: 'นางสมศรี ผู้รับเหมา ถูกเรียกเงิน'})
  await docket.appoint()
  await docket.take('nacc-told', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})
  return {...office, ...docket}
}

test('somebody who was never charged is neither punished, warned nor sent to the อ.ก.พ.', async (t) => {
  const {take, send, meeting, next, possible} = await appointed(t)
  for (const purpose of ['first', 'charge', 'opinion']) await take('meeting', await meeting(purpose))
  await take('inquiry-reported', innocent)
  t.deepEqual(await next(), ['discharged'])
  const others = await possible()
  t.deepEqual([others.includes('penalty-ordered'), others.includes('sent-to-committee')], [false, false])
  t.true(others.includes('inquiry-resumed'))
  t.deepEqual(refusedAt(await send('discharged', {way: 'warning', words: 'ตักเตือน'})), ['way'])
})

test('where the committee heard him and found no guilt, a penalty is possible but not what is next', async (t) => {
  const {take, inquire, next, possible} = await appointed(t)
  await inquire()
  await take('inquiry-reported', innocent)
  t.deepEqual(await next(), ['discharged'])
  t.true((await possible()).includes('penalty-ordered'))
})

test('a committee that is told to inquire further meets and reports again, and its last report counts', async (t) => {
  const {take, inquire, meeting, next, page, paper, opens, chair, accused, night} = await appointed(t)
  await inquire()
  await take('inquiry-reported', guilty)
  await take('inquiry-resumed', {words: 'ให้สอบพยานฝ่ายผู้ถูกกล่าวหา'})
  t.regex(await paper('inquiry-resumed'), /ให้สอบสวนเพิ่มเติม[\s\S]*ให้สอบพยานฝ่ายผู้ถูกกล่าวหา/)
  await night()
  t.deepEqual([(await page()).state, await next(), await opens(chair)], ['inquiry', ['meeting'], [true]])
  t.notRegex(JSON.stringify((await page()).sections), /"name":"sendToCommittee"/)
  await take('meeting', await meeting('opinion'))
  await take('inquiry-reported', innocent)
  t.regex(await paper('inquiry-reported'), /รายงานการสอบสวนเพิ่มเติม/)
  await take('discharged', {way: 'no-guilt', words: 'ฟังไม่ได้ว่ารับเงิน'})
  const [{items}] = (await accused.getJson('/integrity/own')).json().matters
  t.is(items.filter(({kind}: {kind: string}) => kind === 'inquiry-reported').length, 1)
})

test('the case of somebody who left can be ended once it has lapsed, wherever it stands', async (t) => {
  const {take, put, page, accusedIds} = await appointed(t)
  await put('accused-left', {how: 'resigned'}, '2023-01-01', accusedIds[0])
  await take('discharged', {way: 'lapsed', words: 'พ้นสามปีแล้ว'})
  t.is((await page()).state, 'discharged')
})

test('no letter that leaves the office prints the title, which the complainant may have written', async (t) => {
  const {take, inquire, paper, caseOf} = await appointed(t)
  await inquire()
  await take('inquiry-reported', guilty)
  await take('sent-on', {route: 'anti-corruption', to: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})
  t.regex(await paper('sent-on'), /รับประโยชน์จากการเบิกจ่าย/)
  t.notRegex(await paper('sent-on'), /สมศรี/)
  const other = await caseOf(null, {title: 'นางสมศรี ผู้รับเหมา ถูกเรียกเงิน'})
  await other.take('grounds-decided', {grounds: 'none', words: 'ไม่พบหลักฐาน'})
  await other.take('reported-up', {to: 'ministry-subcommittee'})
  t.regex(await other.paper('reported-up'), /ทุจริตหรือเรียกรับผลประโยชน์/)
  t.notRegex(await other.paper('reported-up'), /สมศรี/)
})
