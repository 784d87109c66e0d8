import test from 'ava'
import {reportRuleSubject} from '#modules/control/rule-subject.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {
  agencyNames,
  controlComponentsInput,
  readControlPage,
  readControlSection,
  submitControlForm,
} from '../../support/modules/control/control.ts'
import {listFieldsInErrorSummary, setUpControlOfficeInDecember} from '../../support/modules/control/december-office.ts'

test('the internal control report can be sent only after it is signed, prints its four official forms, and names the agencies that submitted no assessment', async (t) => {
  const {call, secretary, send, decide, deps, live} = await setUpControlOfficeInDecember(t)
  const {report, reviewed, first, second, state} = await call()
  t.regex((await secretary.client.get('/')).text, /รวมผลการประเมินของหน่วยงาน/)
  t.regex((await first.head.client.get('/')).text, /จัดทำและส่ง ปค.4 และ ปค.5/)
  t.is((await readControlPage(secretary, report)).lead, 'จังหวัดต้องส่งรายงานภายใน 29 ธ.ค. 2569')
  await reviewed()
  const listed = (await readControlSection(secretary, report, 'agencies')).entries
  t.is(listed[0].badge.label, 'ร่าง · ล่าช้า 10 วัน')
  t.is(listed[2].name, agencyNames[0])
  t.is((await submitControlForm(secretary, `${report}/sending`, {letter: '1', sentOn: '10/12/2569'})).status, 409)

  await decide(await send(secretary, `${report}/proposal`), 'return', {returnTo: '0', words: 'ขอดูอีกครั้ง'})
  t.is((await readControlPage(secretary, report)).notices[0].text, 'ขอดูอีกครั้ง')
  const paper = await send(secretary, `${report}/proposal`)
  t.is((await submitControlForm(second.head, `${second.own}/components`, controlComponentsInput)).status, 409)
  t.is((await submitControlForm(secretary, `${first.own}/return`, {returnedWords: 'แก้'})).status, 409)
  await decide(paper, 'sign')
  t.deepEqual(
    listFieldsInErrorSummary((await submitControlForm(secretary, `${report}/sending`, {sentOn: '9/12/2569'})).text),
    ['letter', 'sentOn'],
  )
  await send(secretary, `${report}/sending`, {letter: 'มห 0017/1', sentOn: '10/12/2569'})
  t.is(await state(), 'ส่งรายงานแล้ว')
  t.like((await reportRuleSubject.facts(deps, {after: null, limit: 5}))[0]?.facts, {filedOn: '2026-12-10'})

  const says = {
    1: /ยังไม่ได้ส่งผลการประเมิน ได้แก่ สำนักงานที่ดิน.*1\.1 ยังมีลูกหนี้ค้าง.*2\.1 เตือนก่อนครบกำหนด.*\(ผู้ว่า\)/s,
    4: /สภาพแวดล้อมการควบคุม.*มีคำสั่งมอบหมายงาน.*\(ผู้ว่า\)/s,
    5: /ส่งใช้เงินยืมช้า &lt;b&gt;.*\(ผู้ว่า\)/s,
    6: /ควรรายงานทุกเดือน.*\(หัวหน้าตรวจสอบ\)/s,
  }
  const {url, cookie} = secretary.client
  for (const [form, labels] of Object.entries(says)) {
    t.regex((await secretary.client.get(`${report}/print/${form}`)).text, labels)
    const word = await fetch(`${url}${report}/print/${form}?as=word`, {headers: {cookie: cookie ?? ''}})
    t.regex((await readWordXml(await word.bytes())).replace(/<[^>]*>|\u200b/g, ''), labels)
  }
  t.regex((await live('control-report', 2569)) ?? '', /"หน่วยงานที่แจ้งให้ประเมิน","3".*"ส่งรายงาน","10 ธันวาคม/)
  t.notRegex((await live('control-report', 2569)) ?? '', /เงินยืม|สมใจ/)
  t.is(await live('control-report', 2570), null)
})
