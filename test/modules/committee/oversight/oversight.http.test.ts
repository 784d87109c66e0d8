import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {assignedLetterPath} from '#modules/committee/assignment/assignment.ts'
import {verifyTrail} from '#services/seals'
import {
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {addedWordingSentencePattern, addSentenceViaWordingEditor} from '../../../support/services/form-wording.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const road = {
  fiscalYear: '2570',
  name: 'ปรับปรุงถนนเลียบโขง',
  agency: 'แขวงทางหลวงชนบทมุกดาหาร',
  budgetSource: 'งบพัฒนาจังหวัด',
  budget: '12,500,000',
  reason: 'วงเงินสูง',
}

/** Sets up a Good Governance Committee that has selected one project for oversight. */
async function overseers(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t, {kind: 'good-governance'})
  const plan = `/committees/${office.committeeId}/oversight`
  return {...office, plan, project: await postAcceptedForm(t, office.secretary, plan, road)}
}

const visit = {
  visitedOn: '12/1/2570',
  members: 'นายสมชาย ใจดี',
  others: 'กำนันตำบลมุกดาหาร\nนายช่างโครงการ',
  observations: 'ผิวจราจรแล้วเสร็จร้อยละ 40',
  found: 'nothing',
}

test('a Good Governance Committee selects projects for a fiscal year and records site visits, which its members can read', async (t) => {
  const {deps, secretary, members, plan, project, committeeId, unitId} = await overseers(t)
  const pictures = {field: 'pictures', name: 'ถนน.png', bytes: sampleFileBytes.png}
  t.is((await secretary.upload(`${project}/visits`, visit, pictures)).status, 303)
  t.regex((await secretary.get(`/committees/${committeeId}`)).text, new RegExp(`href="${plan}"`))

  const member = members[2]?.client ?? secretary
  const [chosen] = (await member.getJson(plan)).json().items
  t.like(chosen, {name: road.name, budget: 1_250_000_000, visits: 1, lastVisitedOn: '2027-01-12'})
  const [seen] = (await member.getJson(project)).json().visits
  t.is(seen.visitors, 'นายสมชาย ใจดี, กำนันตำบลมุกดาหาร, นายช่างโครงการ')
  t.is((await member.get(seen.pictures[0].href)).status, 200)
  t.regex((await member.get(project)).text, /ลงพื้นที่วันที่ 12 มกราคม พ\.ศ\. 2570/)
  t.regex((await member.get(`${plan}?year=2569`)).text, /ยังไม่ได้เลือกโครงการของปีงบประมาณ พ\.ศ\. 2569/)
  t.is((await member.post(`${project}/visits`, visit)).status, 403)
  t.is((await member.post(plan, road)).status, 403)

  const governor = await createTestPerson(deps, {roles: ['governor'], unitId})
  const other = secretary.as(governor.cookie)
  t.is((await other.get(`/committees/${committeeId}`)).status, 200)
  for (const address of [plan, project, seen.pictures[0].href]) t.is((await other.get(address)).status, 404, address)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('all errors in a project or visit form are shown at once, and the input is kept', async (t) => {
  const {secretary, plan, project} = await overseers(t)
  const chosen = await secretary.post(plan, {fiscalYear: 'ปีนี้', name: '', agency: 'แขวงทางหลวง', budget: 'มาก'})
  t.is(chosen.status, 422)
  t.is((chosen.text.match(/class="field-error/g) ?? []).length, 3, extractErrorText(chosen.text))
  t.regex(chosen.text, /value="แขวงทางหลวง"/)
  const visited = await secretary.post(`${project}/visits`, {visitedOn: '1/2/2570', observations: ''})
  t.is(visited.status, 422)
  t.regex(visited.text, /วันที่ต้องไม่เกินวันนี้/)
  t.regex(visited.text, /เลือกกรรมการหรือพิมพ์ชื่อผู้ลงพื้นที่อย่างน้อยหนึ่งคน/)
  t.is((visited.text.match(/class="field-error/g) ?? []).length, 4, extractErrorText(visited.text))
  t.is((await secretary.post(`${project}/visits`, {...visit, members: 'ผู้อื่น'})).status, 422)
})

test('editing a project or visit requires its latest version, and the history keeps the earlier values', async (t) => {
  const {secretary, project} = await overseers(t)
  await postAcceptedForm(t, secretary, `${project}/edit`, {...road, budget: '12,000,000', version: '1'})
  t.is((await secretary.post(`${project}/edit`, {...road, version: '1'})).status, 409)
  await postAcceptedForm(t, secretary, `${project}/visits`, visit)
  const {edit} = (await secretary.getJson(project)).json().visits[0]
  t.regex((await secretary.get(edit)).text, /กำนันตำบลมุกดาหาร\nนายช่างโครงการ<\/textarea>/)
  await postAcceptedForm(t, secretary, edit, {...visit, others: '', version: '1'})
  t.is((await secretary.post(edit, {...visit, version: '1'})).status, 409)
  const page = (await secretary.getJson(project)).json()
  t.is(page.visits[0].visitors, 'นายสมชาย ใจดี')
  t.regex(JSON.stringify(page.history), /12,500,000/)
})

test('other committee types have no project oversight, and a closed committee’s oversight is read-only', async (t) => {
  const other = await setUpCommitteeWithMembers(t, {})
  const path = `/committees/${other.committeeId}`
  t.is((await other.secretary.get(`${path}/oversight`)).status, 404)
  t.is((await other.secretary.post(`${path}/oversight`, road)).status, 404)
  t.notRegex((await other.secretary.get(path)).text, /\/oversight/)
  const {secretary, plan, project, committeeId} = await overseers(t)
  await postAcceptedForm(t, secretary, `/committees/${committeeId}/closure`, {
    closedOn: '1/1/2570',
    reason: 'ครบวาระ',
    version: '1',
  })
  t.is((await secretary.get(project)).status, 200)
  t.is((await secretary.post(plan, road)).status, 409)
  t.is((await secretary.post(`${project}/edit`, {...road, version: '1'})).status, 409)
})

test('a recommendation is sent to the agency by letter, and the answer is recorded with its date', async (t) => {
  const {secretary, members, plan, project} = await overseers(t)
  const advice = {addressee: 'agency', letter: 'มห 0017/45', sentOn: '13/1/2570', text: 'เร่งรัดงานไหล่ทาง'}
  await postAcceptedForm(t, secretary, `${project}/advice`, advice)
  t.is((await secretary.getJson(plan)).json().items[0].work, 'รอคำตอบ')
  const [{edit, reply}] = (await secretary.getJson(project)).json().letters
  const answer = {answeredOn: '12/1/2570', answerLetter: '', answer: 'จะแล้วเสร็จในเดือนมีนาคม', version: '1'}
  t.regex((await secretary.post(reply.href, answer)).text, /ต้องเป็นวันเดียวกับหรือหลังวันที่ของหนังสือ/)
  await postAcceptedForm(t, secretary, reply.href, {...answer, answeredOn: '15/1/2570'})
  t.is((await secretary.post(edit, {...advice, version: '1'})).status, 409)
  await postAcceptedForm(t, secretary, edit, {...advice, letter: 'มห 0017/46', version: '2'})
  const member = members[2]?.client ?? secretary
  const [letter] = (await member.getJson(project)).json().letters
  t.like(letter, {letter: 'มห 0017/46', edit: null, reply: null})
  t.like(letter.answer, {on: '2027-01-15', text: answer.answer})
  t.regex((await member.get(project)).text, /ได้รับคำตอบเมื่อวันที่ 15 มกราคม พ\.ศ\. 2570/)
  t.is((await secretary.getJson(plan)).json().items[0].work, null)
  t.is((await member.post(`${project}/advice`, advice)).status, 403)
})

test('neglect or corruption found at a visit must be reported to the governor or the head of the agency', async (t) => {
  const {secretary, plan, project} = await overseers(t)
  await postAcceptedForm(t, secretary, `${project}/visits`, visit)
  await postAcceptedForm(t, secretary, `${project}/visits`, {...visit, visitedOn: '13/1/2570', found: 'neglect'})
  t.is((await secretary.getJson(plan)).json().items[0].work, 'ต้องแจ้งผู้มีอำนาจ')
  const [found, fine] = (await secretary.getJson(project)).json().visits
  t.is(fine.duty, null)
  t.is(found.duty.outcome, 'due')
  t.regex((await secretary.get(project)).text, /มาตรา 55\/1 วรรคสาม/)
  t.is((await secretary.get(`${project}/visits/${fine.id}/notice`)).status, 404)
  const notice = {addressee: 'governor', letter: 'มห 0017/47', sentOn: '12/1/2570', text: 'ไม่มีป้ายแจ้งวงเงิน'}
  t.regex((await secretary.post(found.duty.fix.href, notice)).text, /ต้องเป็นวันเดียวกับหรือหลังวันที่ลงพื้นที่/)
  await postAcceptedForm(t, secretary, found.duty.fix.href, {...notice, sentOn: '14/1/2570'})
  t.is((await secretary.post(found.duty.fix.href, {...notice, sentOn: '14/1/2570'})).status, 409)
  const [told] = (await secretary.getJson(project)).json().visits
  t.like(told.duty, {outcome: 'met', fix: null})
  t.regex(told.duty.sentence, /แจ้งผู้ว่าราชการจังหวัดแล้วเมื่อวันที่ 14 มกราคม/)
})

test('the half-year oversight report covers the work of that period, in print and as a Word file', async (t) => {
  const {secretary, members, plan, project} = await overseers(t)
  await postAcceptedForm(t, secretary, `${project}/visits`, {
    ...visit,
    visitedOn: '30/9/2569',
    observations: 'ยังไม่เริ่มงาน',
  })
  await postAcceptedForm(t, secretary, `${project}/visits`, {...visit, visitedOn: '1/10/2569', found: 'neglect'})
  const advice = {addressee: 'agency', letter: 'มห 0017/45', sentOn: '13/1/2570', text: 'เร่งรัดงานไหล่ทาง'}
  await postAcceptedForm(t, secretary, `${project}/advice`, advice)
  const member = members[2]?.client ?? secretary
  const path = `${plan}/report?year=2570&half=1`
  const first = await member.get(path)
  t.regex(first.text, /ตั้งแต่วันที่ 1 ตุลาคม พ\.ศ\. 2569 ถึงวันที่ 31 มีนาคม พ\.ศ\. 2570/)
  t.regex(first.text, /สอดส่อง 1 โครงการ ลงพื้นที่ 1 ครั้ง ใน 1 โครงการ .* 1 ฉบับ ได้รับคำตอบแล้ว 0 ฉบับ/)
  t.regex(first.text, /ยังไม่ได้แจ้งผู้ว่าราชการจังหวัดหรือหัวหน้าหน่วยงาน/)
  t.regex(first.text, /นายสมชาย ใจดี\)/)
  t.notRegex(first.text, /ยังไม่เริ่มงาน/)
  const before = await member.get(`${plan}/report?year=2569&half=2`)
  t.regex(before.text, /ยังไม่เริ่มงาน/, 'also of a project that a later plan has')
  t.notRegex(before.text, /เร่งรัดงานไหล่ทาง/)
  t.regex(first.text, /ข้อมูล ณ วันที่ 15 มกราคม พ\.ศ\. 2570 ซึ่งยังไม่สิ้นสุดรอบ/)
  t.notRegex(before.text, /ยังไม่สิ้นสุดรอบ/)
  const word = await member.get(`${path}&as=word`)
  t.is(word.status, 200)
  t.regex(word.headers.get('content-type') ?? '', /wordprocessingml/)
})

test('a project or picture added by mistake can be removed, and the history keeps the reason', async (t) => {
  const {secretary, members, plan, project} = await overseers(t)
  const mistaken = await postAcceptedForm(t, secretary, plan, {...road, name: 'โครงการที่เลือกผิด'})
  t.is((await secretary.get(`${mistaken}/removal`)).status, 200)
  t.is((await secretary.post(`${mistaken}/removal`, {reason: '', version: '1'})).status, 422)
  t.is((await members[2]?.client.post(`${mistaken}/removal`, {reason: 'ผิด', version: '1'}))?.status, 403)
  await postAcceptedForm(t, secretary, `${mistaken}/removal`, {reason: 'อยู่นอกจังหวัด', version: '1'})
  t.is((await secretary.get(mistaken)).status, 404)
  t.is((await secretary.getJson(plan)).json().items.length, 1)
  const history = await secretary.get(`/trail?subject=OversightProject&id=${mistaken.split('/').at(-1)}`)
  t.regex(history.text, /ถอนโครงการออกจากแผนสอดส่อง/)

  await secretary.upload(`${project}/visits`, visit, {field: 'pictures', name: 'ผิดภาพ.png', bytes: sampleFileBytes.png})
  t.is((await secretary.post(`${project}/removal`, {reason: 'ผิด', version: '1'})).status, 409, 'it was visited')
  const [seen] = (await secretary.getJson(project)).json().visits
  t.is((await members[2]?.client.post(seen.removals[0].action))?.status, 403)
  await postAcceptedForm(t, secretary, seen.removals[0].action)
  t.deepEqual((await secretary.getJson(project)).json().visits[0].pictures, [])
  t.is((await secretary.get(seen.pictures[0].href)).status, 404)
})

test('only the secretary gets a task when a site visit finds neglect', async (t) => {
  const {secretary, members, plan, project} = await overseers(t)
  const member = members[2]?.client ?? secretary
  const waits = async (client: typeof member) => (await listTodayRows(client)).filter(({href}) => href === plan).length
  await postAcceptedForm(t, secretary, `${project}/visits`, {...visit, found: 'neglect'})
  t.deepEqual([await waits(secretary), await waits(member)], [1, 0])
})

test('every page and form of the oversight is valid HTML in both languages', async (t) => {
  const {secretary, plan, project, committeeId} = await overseers(t)
  await postAcceptedForm(t, secretary, `${project}/visits`, {...visit, found: 'corruption'})
  const advice = {addressee: 'agency', letter: 'มห 0017/45', sentOn: '13/1/2570', text: 'เร่งรัดงานไหล่ทาง'}
  await postAcceptedForm(t, secretary, `${project}/advice`, advice)
  const {visits, letters} = (await secretary.getJson(project)).json()
  const ofVisit = [visits[0].edit, visits[0].duty.fix.href]
  const ofLetter = [letters[0].edit, letters[0].reply.href]
  const ofPlan = [plan, `${plan}/new`, `${plan}/report`, `/committees/${committeeId}`]
  const mistaken = await postAcceptedForm(t, secretary, plan, road)
  const ofProject = [`${mistaken}/removal`, project, `${project}/edit`, `${project}/visits/new`, `${project}/advice`]
  for (const lang of ['th', 'en'])
    for (const address of [...ofPlan, ...ofProject, ...ofVisit, ...ofLetter]) {
      const page = await secretary.get(`${address}?lang=${lang}`)
      t.is(page.status, 200, address)
      t.deepEqual(await listHtmlValidationErrors(page.text), [], `${address} ${lang}`)
    }
})

test('the half-year oversight report’s totals exclude projects that were only planned and answers received after the period', async (t) => {
  const {secretary, plan, project} = await overseers(t)
  await postAcceptedForm(t, secretary, `${project}/advice`, {
    addressee: 'agency',
    letter: 'มห 1',
    sentOn: '20/9/2569',
    text: 'เร่งรัด',
  })
  const [{reply}] = (await secretary.getJson(project)).json().letters
  await postAcceptedForm(t, secretary, reply.href, {
    answeredOn: '15/1/2570',
    answerLetter: '',
    answer: 'เสร็จแล้ว',
    version: '1',
  })
  t.regex((await secretary.get(`${plan}/report?year=2569&half=2`)).text, /1 ฉบับ ได้รับคำตอบแล้ว 0 ฉบับ/)
  t.regex((await secretary.get(`${plan}/report?year=2570&half=1`)).text, /แผนสอดส่อง 1 โครงการ .*สอดส่อง 0 โครงการ/)
})

test('a draft oversight letter can be reworded and printed, and is treated as sent only once its number and date are entered', async (t) => {
  const {deps, secretary, members, plan, project, unitId} = await overseers(t)
  const governor = secretary.as((await createTestPerson(deps, {roles: ['governor'], unitId})).cookie)
  const page = async () => (await secretary.getJson(project)).json()
  await postAcceptedForm(t, secretary, `${project}/visits`, {...visit, found: 'neglect'})
  const notice = {addressee: 'governor', text: 'ไม่มีป้ายแจ้งวงเงิน', dueOn: '15/2/2570'}
  await postAcceptedForm(t, secretary, (await page()).visits[0].duty.fix.href, notice)
  const [{id, edit, print}] = (await page()).drafts
  const progress = async () => ({
    duty: (await page()).visits[0].duty.outcome,
    isTask: (await listTodayRows(secretary)).some(({href}) => href === plan),
    isReported: (await secretary.get(`${plan}/report`)).text.includes(notice.text),
    isAssigned: (await secretary.get(assignedLetterPath(id))).status === 200,
    answerForm: (await secretary.get(`${edit}/answer`)).status,
  })
  t.deepEqual(await progress(), {duty: 'due', isTask: true, isReported: false, isAssigned: false, answerForm: 404})
  t.deepEqual(await listHtmlValidationErrors((await secretary.get(project)).text), [])
  const editor = await addSentenceViaWordingEditor(t, edit, secretary, members[2]?.client ?? secretary)
  t.regex(
    await fetchPrintedDocumentText(secretary, print),
    /\(ร่าง\).*เรียน ผู้ว่าราชการ.*12 มกราคม.*พบการละเลย.*15 กุมภาพันธ์.*นายสมชาย ใจดี/s,
  )
  t.is((await governor.get(print)).status, 404)

  const signed = {...notice, letter: 'มห 0017/47', sentOn: '14/1/2570', version: '1'}
  for (const missing of ['letter', 'sentOn']) t.is((await secretary.post(edit, {...signed, [missing]: ''})).status, 422)
  t.is(
    (await secretary.upload(edit, signed, {field: 'scan', name: 'signed.pdf', bytes: sampleFileBytes.pdf})).status,
    303,
  )
  t.deepEqual(await progress(), {duty: 'met', isTask: false, isReported: true, isAssigned: true, answerForm: 200})
  const issued = await fetchPrintedDocumentText(secretary, print)
  t.regex(issued, /ที่ มห 0017\/47.*14 มกราคม 2570/s)
  t.regex(issued, addedWordingSentencePattern)
  t.is((await secretary.get(`${print}?as=scan`)).status, 200)
  t.is((await secretary.get(editor)).status, 409)
  t.is((await secretary.post(edit, {...notice, version: '2'})).status, 422)
  await postAcceptedForm(t, secretary, edit, {...signed, letter: 'มห 0017/48', version: '2'})
  t.regex(await fetchPrintedDocumentText(secretary, print), /มห 0017\/48/)
  t.is(await fetchPrintedDocumentText(secretary, `${print}?edition=1`), issued)
})

test('a recommendation letter entered after it was signed is archived with the `afterwards` flag, and a letter without an archived copy cannot be printed', async (t) => {
  const {deps, secretary, project} = await overseers(t)
  const advice = {addressee: 'agency', letter: 'มห 0017/45', sentOn: '13/1/2570', text: 'เร่งรัดงานไหล่ทาง'}
  await postAcceptedForm(t, secretary, `${project}/advice`, advice)
  const [{print}] = (await secretary.getJson(project)).json().letters
  t.regex(await fetchPrintedDocumentText(secretary, print), /ข้อเสนอแนะจากการสอดส่องโครงการปรับปรุงถนน.*เร่งรัดงานไหล่ทาง/s)
  t.deepEqual(await deps.db.selectFrom('issuedPaper').select('afterwards').execute(), [{afterwards: 1}])
  const unarchivedId = newId()
  await deps.db.updateTable('oversightLetter').set({id: unarchivedId}).execute()
  t.is((await secretary.getJson(project)).json().letters[0].print, null)
  t.is((await secretary.get(`${project}/letters/${unarchivedId}/print`)).status, 404)
})
