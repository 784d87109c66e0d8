import test, {type ExecutionContext} from 'ava'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {inquiryReportInput, setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'

const guilty = {...inquiryReportInput, guilt1: 'serious', section1: 'มาตรา 85 (1)', penalty1: 'ไล่ออก'}
const innocent = {...inquiryReportInput, guilt1: 'none'}

async function appointed(t: ExecutionContext) {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const docket = await office.caseOf('serious', {title: 'นางสมศรี ผู้รับเหมา ถูกเรียกเงิน'})
  await docket.appoint()
  await docket.take('nacc-told', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})
  return {...office, ...docket}
}

test('an accused who was never charged cannot be punished, warned or referred to the sub-commission', async (t) => {
  const {take, send, meeting, next, possible} = await appointed(t)
  for (const purpose of ['first', 'charge', 'opinion']) await take('meeting', await meeting(purpose))
  await take('inquiry-reported', innocent)
  t.deepEqual(await next(), ['discharged'])
  const others = await possible()
  t.deepEqual([others.includes('penalty-ordered'), others.includes('sent-to-committee')], [false, false])
  t.true(others.includes('inquiry-resumed'))
  t.deepEqual(listInvalidFields(await send('discharged', {way: 'warning', words: 'ตักเตือน'})), ['way'])
})

test('if the committee heard the accused and found no guilt, a penalty is possible but is not the suggested next step', async (t) => {
  const {take, inquire, next, possible} = await appointed(t)
  await inquire()
  await take('inquiry-reported', innocent)
  t.deepEqual(await next(), ['discharged'])
  t.true((await possible()).includes('penalty-ordered'))
})

test('an inquiry committee that is told to investigate further meets and reports again, and the new report supersedes the first', async (t) => {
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

test('the case against a former official can be ended at any stage once the three-year time limit has passed', async (t) => {
  const {take, put, page, accusedIds} = await appointed(t)
  await put('accused-left', {how: 'resigned'}, '2023-01-01', accusedIds[0])
  await take('discharged', {way: 'lapsed', words: 'พ้นสามปีแล้ว'})
  t.is((await page()).state, 'discharged')
})

test('outgoing letters omit the complaint’s title, because the complainant may have written it', async (t) => {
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

test('a step form gets a conflict if another step was recorded since it was opened, and can be resubmitted', async (t) => {
  const {take, send, meeting, address: path, officer} = await appointed(t)
  await take('meeting', await meeting('first'))
  const takenIn = (page: string) => /name="taken" value="(\d+)"/.exec(page)?.[1] ?? ''
  const form = `${path}/steps/new/meeting`
  const typed = {
    ...(await meeting('questioning')),
    onDay: '15/1/2570',
    taken: takenIn((await officer.get(form)).text),
  }
  t.is((await send('meeting', typed)).status, 200)
  const second = await officer.post(form, typed)
  t.is(second.status, 409)
  t.true(second.text.includes(typed.place))
  t.is((await send('meeting', {...typed, taken: takenIn(second.text)})).status, 200)
})

test('while one decision about the accused awaits signature, the alternative decision is not suggested', async (t) => {
  const {take, send, inquire, next} = await appointed(t)
  await inquire()
  t.deepEqual(listInvalidFields(await send('inquiry-reported', {...guilty, guilt1: 'minor', penalty1: ''})), [
    'section1',
  ])
  await take('inquiry-reported', {...guilty, guilt1: 'minor', penalty1: '', section1: '82 (2)'})
  t.deepEqual(await next(), ['penalty-ordered', 'discharged'])
  await send('discharged', {way: 'warning', words: 'ผิดเล็กน้อย'})
  t.deepEqual(await next(), [])
})

test('an order served on the accused cannot name a witness', async (t) => {
  const {take, send, put, inquire} = await appointed(t)
  await inquire()
  await put('statement', {of: 'witness', witness: {name: 'นางมาลี เห็นจริง', post: null, address: null}})
  const text = 'นางมาลี เห็นจริง ยืนยันว่ารับเงิน'
  t.deepEqual(
    listInvalidFields(await send('suspended', {how: 'suspended', cause: 'serious', ground: 'disturbs', words: text})),
    ['words'],
  )
  await take('inquiry-reported', {...guilty, guilt1: 'minor', penalty1: '', section1: '82 (2)'})
  t.deepEqual(listInvalidFields(await send('discharged', {way: 'warning', words: text})), ['words'])
  const penalty = {penalty: 'ภาคทัณฑ์', leniency: 'slight', section: '82 (2)', words: text}
  t.deepEqual(listInvalidFields(await send('penalty-ordered', penalty)), ['words'])
})

test('the case officer can word a referral letter’s subject, and the signer sees it with the addressee', async (t) => {
  const {caseOf, chief} = await setUpDisciplinaryInquiryOffice(t)
  const {send, page} = await caseOf(null)
  await send('sent-on', {route: 'anti-corruption', to: 'เลขาธิการ ป.ป.ท.', matter: 'ยักยอกเงินกองทุน'})
  t.regex((await chief.get((await page()).waiting[0].decision)).text, /เลขาธิการ ป\.ป\.ท\..*ยักยอกเงินกองทุน/)
})

test('the page of a long case names the accused at the top and collapses the earlier steps', async (t) => {
  const {inquire, officer, address: path, accused} = await appointed(t)
  await inquire()
  const [top = '', folded = ''] = (await officer.get(path)).text.split('id="earlier-steps"')
  t.true(top.split('id="next"')[0]?.includes(accused.name))
  t.deepEqual(
    [top, folded].map((part) => part.match(/<li id="step-/g)?.length),
    [6, 6],
  )
})

test('a returned document shows the reason at the top of the page, and its form is prefilled with the earlier input', async (t) => {
  const {caseOf, officer} = await setUpDisciplinaryInquiryOffice(t)
  const {send, sign, page, address: path} = await caseOf('serious')
  await send('manifest', {ground: 'confession', proof: 'หนังสือรับสารภาพ', words: 'รับสารภาพแล้ว'})
  await sign(undefined, {outcome: 'return', returnTo: '0', words: 'ขอดูต้นฉบับ'})
  t.regex((await officer.get(path)).text.split('id="next"')[0] ?? '', /ขอดูต้นฉบับ/)
  const {href} = (await page()).otherWays.find(({kind}: {kind: string}) => kind === 'manifest')
  t.regex((await officer.get(href)).text, /รับสารภาพแล้ว/)
})
