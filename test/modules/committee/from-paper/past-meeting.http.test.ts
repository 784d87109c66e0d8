import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {verifyTrail} from '#services/seals'
import {
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {postWithCurrentVersion} from '../../../support/modules/performance/appraisals.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {checkAccess} from '../../../tools/corrections/checks.ts'

const minutes = {
  number: '3',
  doneOn: '8/1/2570',
  signer: 'นายสมชาย ใจดี',
  'title-1': 'แผนอัตรากำลัง',
  'text-1': 'ให้สำรวจตำแหน่งว่าง',
  'who-1': 'สำนักงานจังหวัด',
  'dueOn-1': '28/2/2570',
  'title-4': 'หลักเกณฑ์การย้าย',
  'text-4': 'เห็นชอบตามที่เสนอ',
}
const reason = 'พิมพ์ผิด'

async function office(t: ExecutionContext) {
  const made = await setUpCommitteeWithMembers(t, {members: 3})
  const {deps, secretary, committeeId} = made
  const scan = {field: 'scans', name: 'รายงาน.pdf', bytes: sampleFileBytes.pdf}
  const record = (fields = {}) => secretary.upload('/meetings/from-paper', {committeeId, ...minutes, ...fields}, scan)
  async function recorded(fields = {}) {
    const answer = await record(fields)
    t.is(answer.status, 303, extractErrorText(answer.text))
    return answer.location ?? ''
  }
  const page = async (path: string) => (await secretary.getJson(path)).json()
  const plan = () =>
    postAcceptedForm(t, secretary, '/meetings', {committeeId, heldOn: '15/1/2570', startsAt: '9:30', place: 'ห้อง 1'})
  const confirms = async (path: string) => (await page(path)).agenda[1].items.map(({title}: {title: string}) => title)
  async function outcomes() {
    await runComplianceCheck(deps)
    const results = deps.db.selectFrom('ruleResult').select(['ruleId', 'outcome', 'subjectId'])
    return results.where('subject', 'in', ['meeting', 'resolution']).execute()
  }
  return {...made, record, recorded, page, plan, confirms, outcomes}
}

test('a past meeting can be entered from its paper minutes, and is treated as the previous meeting when the next one is planned', async (t) => {
  const {deps, secretary, members, committeeId, recorded, page, plan, confirms} = await office(t)
  const past = await recorded()
  const {text} = await members[1]!.client.get(past)
  t.regex(text, /รายงาน\.pdf/)
  t.regex(text, /หลักเกณฑ์การย้าย/)
  t.notRegex(text, /withdrawal/)
  for (const path of [past, '/meetings/from-paper', (await page(past)).agenda[3].items[0].href])
    t.deepEqual(await listHtmlValidationErrors((await secretary.get(path)).text), [])
  t.like((await page('/resolutions?q=สำรวจ')).items, [{resolvedOn: '2027-01-08', meeting: '3/2570'}])
  t.like((await page('/resolutions/tasks')).items, [{who: 'สำนักงานจังหวัด', dueOn: '2027-02-28'}])
  const next = await plan()
  t.regex((await page(next)).title, /4\/2570/)
  t.deepEqual(await confirms(next), ['รับรองรายงานการประชุม ครั้งที่ 3/2570'])
  t.deepEqual((await page(`/committees/${committeeId}/statistics`)).tables[1].rows, [], 'nobody counts as absent')
  t.is((await secretary.post(`${past}/minutes`)).status, 409)
  t.is((await secretary.get(`${past}/record`)).status, 409)
  t.is((await secretary.post(`${next}/withdrawal`, {reason, version: '1'})).status, 409)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('details not collected for a past meeting cause no breach, and the next meeting confirms its minutes', async (t) => {
  const {secretary, members, recorded, page, plan, outcomes} = await office(t)
  await recorded({number: '9', doneOn: '8/12/2569'})
  const past = await recorded()
  const next = await plan()
  t.deepEqual([...new Set((await outcomes()).map(({outcome}) => outcome))].sort(), ['not-applicable'])
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'ว 1', sentOn: '11/1/2570', version: '1'})
  for (const {id} of members) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  const item = (await page(next)).agenda[1].items[0].href
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'รับรอง'})
  await postAcceptedForm(t, secretary, `${next}/ending`)
  const confirmations = (await outcomes()).filter(({ruleId}) => ruleId.endsWith('minutes-confirmed-next-meeting'))
  t.deepEqual(confirmations.map(({outcome}) => outcome).sort(), ['met', 'not-applicable'])
  t.is((await secretary.post(`${past}/withdrawal`, {reason, version: '1'})).status, 409)
})

test('a past meeting is rejected for an incomplete resolution, a future date, a duplicate number or an unauthorised user', async (t) => {
  const {members, committeeId, record, recorded, page} = await office(t)
  const {text} = await record({'text-4': '', 'who-1': '', 'dueOn-1': '1/1/2570', startsAt: 'เช้า'})
  for (const said of [/href="#[\w-]*text-4"/, /โปรดระบุผู้รับผิดชอบ/, /ต้องเป็นวันเดียวกับหรือหลังวันที่มีมติ/, /โปรดระบุเวลาเป็นชั่วโมง/])
    t.regex(text, said)
  t.regex((await record({doneOn: '16/1/2570'})).text, /วันที่ต้องไม่เกินวันนี้ หากเป็นการประชุม/)
  t.regex((await record({doneOn: '8/1/2560'})).text, /คณะกรรมการนี้จัดตั้งเมื่อ/)
  t.is((await members[0]!.client.post('/meetings/from-paper', {committeeId, ...minutes})).status, 403)
  await recorded()
  t.regex((await record()).text, /มีการประชุมครั้งที่ 3\/2570 อยู่แล้ว/)
  t.is((await page('/meetings')).items.length, 1)
})

test('correcting a past meeting’s date, number and wording updates the resolution register and the next agenda', async (t) => {
  const {secretary, members, recorded, page, plan, confirms} = await office(t)
  const next = await plan()
  const past = await recorded()
  const {correct} = (await page(past)).panels.find(({view}: {view: string}) => view === 'signatures/_panel').model
    .acts[0]
  const fields = {doneOn: '8/12/2569', paperNumber: '9/2569', signer: minutes.signer, reason, version: '1'}
  t.is((await members[0]!.client.post(correct, fields)).status, 403)
  t.regex((await secretary.post(correct, {...fields, paperNumber: '3/2570'})).text, /เช่น 3\/2569/)
  t.regex((await secretary.post(correct, {...fields, doneOn: '8/1/2570', paperNumber: '1/2570'})).text, /อยู่แล้ว/)
  await postAcceptedForm(t, secretary, correct, fields)
  t.deepEqual(await confirms(next), ['รับรองรายงานการประชุม ครั้งที่ 9/2569'])
  t.like((await page('/resolutions?q=สำรวจ')).items, [{resolvedOn: '2026-12-08'}])
  const [first, second] = (await page(past)).agenda[3].items
  const wording = {title: 'แผนอัตรากำลัง', text: 'ให้ทบทวนกรอบ', reason, version: '1'}
  await postAcceptedForm(t, secretary, `${first.href}/wording`, wording)
  await postAcceptedForm(t, secretary, `${second.href}/wording`, {...wording, remove: 'on'})
  await postAcceptedForm(t, secretary, `${past}/resolutions/new`, {title: 'การฝึกอบรม', text: 'รับทราบ'})
  t.deepEqual(
    (await page('/resolutions')).items.map(({text}: {text: string}) => text),
    ['รับทราบ', 'ให้ทบทวนกรอบ'],
  )
  t.like((await page('/resolutions/tasks')).items, [{what: 'ให้ทบทวนกรอบ'}])
})

test('withdrawing a past meeting removes its tasks, compliance results and agenda items, and makes its number available again', async (t) => {
  const {deps, secretary, recorded, page, plan, confirms, outcomes} = await office(t)
  await recorded({number: '2', doneOn: '4/1/2570', 'who-1': '', 'dueOn-1': ''})
  const past = await recorded()
  const next = await plan()
  const hasResults = async () => (await outcomes()).some(({subjectId}) => past.endsWith(subjectId))
  t.true(await hasResults())
  t.is(await postAcceptedForm(t, secretary, `${past}/withdrawal`, {reason, version: '1'}), '/meetings')
  t.deepEqual(await confirms(next), ['รับรองรายงานการประชุม ครั้งที่ 2/2570'])
  t.deepEqual((await page('/resolutions/tasks')).items, [])
  t.false(await hasResults())
  t.is((await deps.db.selectFrom('file').select('id').execute()).length, 1)
  const again = await recorded()
  const [{id}] = (await page('/resolutions')).items
  await postAcceptedForm(t, secretary, `/resolutions/${id}/letters`, {
    addressee: 'คลังจังหวัด',
    text: 'เพื่อทราบ',
  })
  t.regex((await secretary.post(`${again}/withdrawal`, {reason, version: '1'})).text, /มีหนังสือแจ้งมติแล้ว/)
})

test('withdrawing a secret past meeting renews the members’ permissions', async (t) => {
  const {deps, secretary, recorded} = await office(t)
  const past = await recorded({'who-1': '', 'dueOn-1': ''})
  await postWithCurrentVersion(t, secretary, `${past}/secrecy`, {secret: 'yes', reason})
  const accounts = await deps.db.selectFrom('account').select('accountName').execute()
  const listOutdated = checkAccess(
    deps,
    accounts.map(({accountName}) => accountName),
  )
  t.deepEqual(await listOutdated(''), [])
  await postWithCurrentVersion(t, secretary, `${past}/withdrawal`, {reason})
  t.deepEqual(await listOutdated(''), [])
})

test('a task’s answer can be recorded from a letter and withdrawn, and the task can be removed', async (t) => {
  const {secretary, members, recorded, page} = await office(t)
  await recorded()
  const done = (await page('/resolutions/tasks')).items[0].actions[0].link.href
  const {href} = (await page('/resolutions?q=สำรวจ')).items[0]
  const answer = {doneOn: '12/1/2570', outcome: 'สำรวจแล้ว', paperNumber: 'มห 0003/45', version: '1'}
  t.is(
    (await secretary.upload(done, answer, {field: 'scans', name: 'ตอบ.pdf', bytes: sampleFileBytes.pdf})).status,
    303,
  )
  t.regex((await secretary.get(href)).text, /สำรวจแล้ว[\s\S]*เลขที่ มห 0003/)
  const path = `${done}/correction`
  const task = {what: 'สำรวจ', who: 'คลังจังหวัด', reason, reopen: 'on', version: '2'}
  t.is((await members[0]!.client.post(path, task)).status, 403)
  t.is((await secretary.post(path, {...task, dueOn: '1/1/2570'})).status, 422)
  await postAcceptedForm(t, secretary, path, task)
  t.like((await page('/resolutions/tasks')).items, [{who: 'คลังจังหวัด'}])
  t.is((await secretary.post(path, task)).status, 409)
  await postAcceptedForm(t, secretary, path, {...task, remove: 'on', version: '3'})
  t.deepEqual((await page('/resolutions/tasks')).items, [])
})

for (const when of ['at once', 'afterwards'])
  test(`minutes marked as secret ${when} are hidden from members, except for the resolutions released to them`, async (t) => {
    const {deps, secretary, members, recorded, page, plan, outcomes} = await office(t)
    const member = members[0]!.client
    await member.get('/')
    const past = await recorded(when === 'at once' ? {secret: 'on'} : {})
    await member.get('/')
    const secrecy = `${past}/secrecy`
    if (when === 'afterwards') await postWithCurrentVersion(t, secretary, secrecy, {secret: 'on', reason})
    await outcomes()
    const [secret, open] = (await page(past)).agenda[3].items
    const scan = await deps.db.selectFrom('file').selectAll().executeTakeFirstOrThrow()
    t.is(scan.sealed, 1)
    const paths = [`/files/${scan.id}`, secret.href, open.href]
    const statuses = async (client = member) => {
      const found = []
      for (const path of paths) found.push((await client.get(path)).status)
      return found
    }
    t.deepEqual(await statuses(secretary), [200, 200, 200])
    t.deepEqual(await statuses(), [404, 404, 404])
    t.is((await member.get(past)).status, 200)
    for (const path of [
      '/',
      past,
      `${past}/print`,
      `${past}/now`,
      '/resolutions',
      '/resolutions/tasks',
      '/search?q=สำรวจ',
      '/calendar?month=2027-02',
    ])
      t.notRegex((await member.get(path)).text, /แผนอัตรากำลัง|ตำแหน่งว่าง|รายงาน\.pdf/, path)
    t.is((await member.post(secrecy, {reason})).status, 403)
    t.is((await secretary.post(secrecy, {openIds: open.id, reason})).status, 422)
    t.is((await secretary.post(`${await plan()}/secrecy`, {secret: 'on', reason, version: '1'})).status, 409)
    await postWithCurrentVersion(t, secretary, secrecy, {secret: 'on', openIds: open.id, reason})
    t.deepEqual(await statuses(), [404, 404, 200])
    await postWithCurrentVersion(t, secretary, secrecy, {reason})
    t.deepEqual(await statuses(), [200, 200, 200])
  })

test('the time and place of a past meeting can be corrected, and a mistaken letter removed', async (t) => {
  const {deps, secretary, members, recorded, page, plan} = await office(t)
  const meeting = await recorded()
  const fields = {startsAt: '13.30', place: 'ห้องภูผาเทิบ', reason, version: '1'}
  t.is((await secretary.post(`${await plan()}/place`, fields)).status, 409)
  t.is((await secretary.post(`${meeting}/place`, {...fields, startsAt: '25.00'})).status, 422)
  await postAcceptedForm(t, secretary, `${meeting}/place`, fields)
  t.regex(JSON.stringify((await page(meeting)).facts), /13.30.*ห้องภูผาเทิบ/)

  const {id, itemId} = await deps.db.selectFrom('resolution').selectAll().executeTakeFirstOrThrow()
  const letter = {addressee: 'นายอำเภอ', text: 'เพื่อทราบ', letter: 'ว 55', sentOn: '12/1/2570'}
  await postAcceptedForm(t, secretary, `/resolutions/${id}/letters`, letter)
  const [removal = ''] =
    /\/resolutions[\w/]+removal/.exec((await secretary.get(`${meeting}/items/${itemId}`)).text) ?? []
  t.is((await members[0]!.client.post(removal, fields)).status, 403)
  await postAcceptedForm(t, secretary, removal, fields)
  t.is((await secretary.get(removal)).status, 404)
  await postWithCurrentVersion(t, secretary, `${meeting}/withdrawal`, {reason})
})

test('a resolution entered from paper minutes is not assumed to have passed, and a task without a due date is not reported as on time', async (t) => {
  const {secretary, committeeId, recorded, page} = await office(t)
  await recorded({'text-4': 'ไม่อนุมัติให้ย้าย', 'dueOn-1': ''})
  t.is((await page('/resolutions?q=ไม่อนุมัติ')).items[0].outcome, 'มติตามรายงานการประชุม')
  const {text} = await secretary.get(`/committees/${committeeId}/statistics/print`)
  t.regex(text.replace(/(<[^>]+>|\s)+/g, ' '), / ผ่าน 0 .*ไม่ได้บันทึกคะแนนเสียง 2 .*ยังไม่ถึงกำหนด 0 .*\(ไม่ได้กำหนดเวลา\) 1/)
})
