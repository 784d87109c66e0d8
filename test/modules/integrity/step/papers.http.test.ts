import test from 'ava'
import {onceOf} from '../../../support/database.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'

const once = onceOf(test)

const marks = (html: string) => html.match(/<p class="secrecy" data-label="ลับ">/g)?.length

once('a document is an undated draft until it is signed, and its approval request is also marked secret', async (t) => {
  const {docket, officer, governor} = await setUpComplaintCaseOffice(t)
  const {put, send, sign, page} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await send('grounds-decided', {grounds: 'serious', words: 'มีหลักฐาน'})
  const [{paper, decision}] = (await page(officer)).waiting
  const draft = (await officer.get(paper)).text
  t.regex(draft, /ร่าง ยังไม่ได้ลงนาม[\s\S]*วันที่<\/strong> \.{20}/)
  t.is(marks((await officer.get(`${decision}/print`)).text), 2)
  await sign()
  const signed = (await officer.get(paper)).text
  t.notRegex(signed, /ร่าง/)
  t.regex(
    signed,
    new RegExp(`${officer.name}[\\s\\S]*นักวิชาการเงินและบัญชีชำนาญการ[\\s\\S]*เห็นชอบตามที่เสนอ[\\s\\S]*${governor.name}`),
  )
  t.deepEqual([marks(draft), marks(signed)], [2, 2])
})

once(
  'an order is submitted with a covering memorandum and a clean copy for signature, so that no one signs twice',
  async (t) => {
    const {caseOf, order, officer, governor} = await setUpDisciplinaryInquiryOffice(t)
    const {send, page, accusedIds} = await caseOf()
    await send('inquiry-ordered', {...order, accused: accusedIds})
    const [{decision}] = (await page(officer)).waiting
    const {text} = await officer.get(`${decision}/print`)
    t.regex(text, new RegExp(`ใบสั่งการ.*page-break.*สั่ง ณ วันที่ \\.{20}.*${governor.name}`, 's'))
    t.notRegex(text, /ร่าง/)
    t.regex(text, /ข้อเท็จจริง.*ถูกกล่าวหา.*ข้อกฎหมาย.*มาตรา 93.*ข้อพิจารณา.*ข้อเสนอ.*ใบสั่งการ/s)
    t.is(text.match(/เป็นประธานกรรมการ/g)?.length, 1, 'the memorandum does not repeat the order')
    t.regex((await governor.get(decision)).text, /คำสั่งที่เสนอให้ลงนาม.*เป็นประธานกรรมการ/s, 'on screen he reads it whole')
  },
)

once('the cover sheet shows the intake details and an index of steps, only to the docket’s readers', async (t) => {
  const {docket, officer, accused} = await setUpComplaintCaseOffice(t)
  const {address: path, take, reference} = await docket({anonymous: 1})
  await take('note', {words: 'โทรนัดพยาน'})
  const {text} = await officer.get(`${path}/cover`)
  t.regex(text, new RegExp(`${reference}[\\s\\S]*ไม่ลงชื่อ[\\s\\S]*${accused.name}[\\s\\S]*บันทึกประจำวัน`))
  t.is(marks(text), 2)
  t.deepEqual(
    [(await officer.get(`${path}/cover?as=word`)).status, (await accused.get(`${path}/cover`)).status],
    [200, 404],
  )
})
