import test from 'ava'
import {
  chargeInput,
  inquiryReportInput,
  seriousGuiltInput,
  setUpDisciplinaryInquiryOffice,
  witnessStatementInput,
} from '../../../support/modules/integrity/inquiries.ts'

test('a serious inquiry suggests each step in turn, and every document opens in print and Word', async (t) => {
  const {caseOf, order, chair, lawyer, secretary, officer} = await setUpDisciplinaryInquiryOffice(t)
  const {take, next, meeting, keysOf, page, paper, accusedIds, address: path} = await caseOf()
  t.deepEqual(await next(), ['inquiry-ordered'])
  await take('inquiry-ordered', {...order, accused: accusedIds})
  t.deepEqual(await next(), ['chair-informed', 'order-served', 'nacc-told'])
  const receipt = (await officer.get(`${path}/order-receipt`)).text
  t.regex(receipt, /ประธาน เที่ยงธรรม[\s\S]*ภายใน 7 วัน[\s\S]*\(7\)[\s\S]*จำเลย สมมุติ/)
  await take('nacc-told', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})
  await take('order-served', {way: 'hand'})
  const present = await keysOf(chair, secretary)
  for (const [kind, fields] of [
    ['chair-informed', {}],
    ['meeting', await meeting('first')],
    ['meeting', await meeting('charge')],
    ['charged', {...chargeInput, signers: await keysOf(lawyer)}],
    ['charge-served', {way: 'hand'}],
    ['heard', {answer: 'denies', words: 'เป็นเงินกู้ยืม'}],
    ['meeting', await meeting('opinion')],
    [
      'inquiry-reported',
      {...inquiryReportInput, ...seriousGuiltInput, dissenters: await keysOf(lawyer), dissent: 'ควรปลดออก'},
    ],
  ] as const) {
    t.deepEqual(await next(secretary), [kind])
    if (kind === 'charged') await take('statement', {...witnessStatementInput, present}, secretary)
    await take(kind, fields, secretary)
  }
  const {state, steps} = await page()
  t.is(state, 'report')
  t.regex(
    await paper('inquiry-reported'),
    /เป็นเงินกู้ยืม[\s\S]*สมพร เห็นจริง[\s\S]*เห็นควรลงโทษไล่ออก[\s\S]*ความเห็นแย้งของ นายนิติ รู้กฎ/,
  )
  for (const text of [receipt, await paper('inquiry-ordered'), await paper('charged')])
    t.notRegex(text, /เรียกรับเงินจากผู้รับจ้าง|ขอเงินก่อนเบิกจ่าย|สมพร/, 'nothing of the complaint or a witness')
  const papers = steps.flatMap((step: {paper: string | null}) => step.paper ?? [])
  t.is(papers.length, 11)
  for (const each of [...papers, `${path}?lang=en&`]) t.is((await secretary.get(`${each}?as=word`)).status, 200)
})
