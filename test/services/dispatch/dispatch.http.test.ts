import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {referralMail} from '#modules/damrongtham/link/letter.mail.ts'
import type {DispatchSource} from '#services/dispatch'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {editDocumentWordingPath} from '#services/documents'
import {filesOfRecord, storeFile} from '#services/files'
import {runJobs} from '#services/jobs'
import {changeSettings} from '#services/settings'
import type {Client} from '../../support/app.ts'
import {readWordPart, readWordXml} from '../../support/formats/word.ts'
import {listUnlabelledEventFields} from '../../support/history/readable.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../support/modules/audit/engagement-walk.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../support/modules/committee/meetings.ts'
import {samplePetitioner} from '../../support/modules/damrongtham/centre.ts'
import {referralLetterInput, setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {postWithCurrentVersion} from '../../support/modules/performance/appraisals.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {
  advanceClockMinutes,
  type ReceivedMail,
  setConfirmedEmail,
  startTestMailServer,
} from '../../support/services/smtp.ts'
import {submitEditedWording} from '../../support/services/wording.ts'

type Paper = {href: string; behind: object | null; secret: boolean; ways: {recipient: string; state: string}[]}

const papersOn = async (who: Client, page: string): Promise<Paper[]> =>
  (await who.getJson(page)).json().panels.find(({view}: {view: string}) => view === 'dispatch/_panel')?.model.papers ??
  []

/** Returns the values that the dispatch form is prefilled with. */
async function offered(who: Client, href = '') {
  const {text} = await who.get(href)
  const ticked = [...text.matchAll(/<input[^>]*name="accounts"[^>]*>/g)].filter(([tag]) => tag.includes('checked'))
  return {
    accounts: ticked.map(([tag]) => /value="(\w+)"/.exec(tag)?.[1] ?? ''),
    stand: /name="stand" value="([^"]*)"/.exec(text)?.[1] ?? '',
  }
}

async function mail(t: ExecutionContext, who: Client, href = '', addresses = '') {
  const answer = await who.post(href, {...(await offered(who, href)), addresses})
  t.is(answer.status, 303, extractErrorText(answer.text))
}

const wordFiles = (got?: ReceivedMail) => got?.attachments.filter(({filename}) => filename?.endsWith('.docx')) ?? []

/** Returns all text of an email: subject, body, calendar entry, and the names and contents of its Word files. */
async function textOf(got?: ReceivedMail): Promise<string> {
  const papers = await Promise.all(wordFiles(got).map(({content}) => readWordXml(content)))
  const names = wordFiles(got).map(({filename}) => filename)
  return [
    got?.subject,
    got?.text,
    entryOf(got),
    ...names,
    ...papers.map((xml) => xml.replace(/<[^>]+>|\u200b/g, '')),
  ].join('\n')
}

const entryOf = (got?: ReceivedMail) =>
  String(got?.attachments.find(({filename}) => filename?.endsWith('.ics'))?.content ?? '').replaceAll('\r\n ', '')

async function followed(deps: Deps) {
  advanceClockMinutes(deps, 20)
  await runJobs(deps)
  const rows = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['type', 'subject', 'body'])
    .where('type', 'like', 'dispatch.%')
    .orderBy('event.id')
    .execute()
  return rows.map(({type, subject, body}) => ({type, subject, ...JSON.parse(body)}))
}

test('audit letters are emailed to the agency, and the distribution list records only emails that the mail server accepted', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {deps, engagement, people} = office
  for (const stage of engagementLifecycleStages) await stage.come(t, office)
  const auditor = people.auditor.client
  t.deepEqual(await papersOn(auditor, engagement), [], 'nothing is offered without mail')
  const smtp = await startTestMailServer(t, deps)
  await setConfirmedEmail(deps, people.contact.accountId, 'contact@example.go.th')
  const papers = await papersOn(auditor, engagement)
  const href = papers[0]?.href ?? ''
  t.is(papers.length, 3)
  for (const who of [people.governor, people.contact, people.peer, people.hr, people.administrator]) {
    t.is((await who.client.get(href)).status, 404)
    t.is((await who.client.post(href, {addresses: 'a@example.go.th'})).status, 404)
  }
  t.is((await auditor.get(href.replace('Engagement', 'constructor'))).status, 404)
  t.regex((await auditor.get(href)).text, /ยังไม่มีอีเมลในระบบ: .*หัวหน้าหน่วยรับตรวจ/)

  const wrong = await auditor.post(href, {accounts: people.hr.accountId, addresses: 'a@example.go.th\nBcc:x@y'})
  t.is(wrong.status, 422)
  t.regex(wrong.text, /ไม่อยู่ในรายชื่อ[\s\S]*Bcc:x@y ไม่ใช่ที่อยู่อีเมล[\s\S]*a@example.go.th/)
  t.is((await auditor.post(href, {})).status, 422)

  const otherTab = await offered(auditor, href)
  smtp.refuse.set('typo@example.go.th', 550)
  await mail(t, auditor, href, 'ใจดี, สมชาย <typo@example.go.th>; mailto:CONTACT@example.go.th')
  t.is((await auditor.post(href, otherTab)).status, 409)
  const got = await smtp.deliver()
  t.like(got, [{rcpt: 'contact@example.go.th'}])
  t.is(got.length, 1)
  t.regex(await textOf(got[0]), /จะเข้าตรวจสอบ/)
  const events = await followed(deps)
  t.deepEqual(events.map(({type}) => type).sort(), [
    'dispatch.mail.failed',
    'dispatch.mail.queued',
    'dispatch.mail.sent',
  ])
  t.deepEqual(events.flatMap(listUnlabelledEventFields), [])
  t.is((await followed(deps)).length, 3, 'told once')
  const listed = await deps.db.selectFrom('distribution').selectAll().where('way', '=', 'e-mail').execute()
  t.deepEqual(
    listed.map(({paper, recipient}) => [paper, recipient]),
    [['notice', people.contact.caller.actor.name]],
  )
  t.regex((await auditor.get('/')).text, /ส่งหนังสืออีกครั้ง เนื่องจากครั้งก่อนส่งไม่สำเร็จ/)
  t.notRegex((await people.chief.client.get('/')).text, /ส่งหนังสืออีกครั้ง เนื่องจากครั้งก่อนส่งไม่สำเร็จ/)
  t.deepEqual((await offered(auditor, href)).accounts, [], 'who has it is not ticked again')
  await mail(t, auditor, href, 'right@example.go.th')
  t.notRegex((await auditor.get('/')).text, /ส่งหนังสืออีกครั้ง เนื่องจากครั้งก่อนส่งไม่สำเร็จ/)

  for (const paper of papers.slice(1)) await mail(t, auditor, paper.href)
  smtp.mode = 'down'
  await smtp.deliver()
  advanceClockMinutes(deps, 61)
  t.regex((await auditor.get('/')).text, /ตรวจสอบหนังสือที่ยังค้างส่งทางอีเมล/)
  smtp.mode = 'up'
  const files = (await smtp.deliver()).map(wordFiles)
  t.deepEqual(
    files.map(({length}) => length),
    [1, 1, 2],
  )
  const feet = await Promise.all(files.flat().map(({content}) => readWordPart(content, 'word/footer1.xml')))
  for (const foot of feet) t.regex(foot, /<wp:anchor/)
  const sealIn = (text: string) => /mukda-seal \d+( [\da-f]{8}){8}/.exec(text.replace(/<[^>]+>/g, ''))?.[0] ?? []
  const printed = sealIn((await auditor.get(`${engagement}/report/print?digits=thai`)).text)
  t.deepEqual(feet.flatMap(sealIn), [printed], 'the report alone bears a seal, the same as in print')
})

const items = [
  agendaItemInput({title: 'แนวทางการพัฒนา'}),
  agendaItemInput({title: 'เรื่องของนายปิติ', parties: 'ปิติ ยินดี'}),
  agendaItemInput({title: 'ลงโทษทางวินัย', secrecy: 'secret'}),
]

async function committee(t: ExecutionContext, input: Parameters<typeof setUpMeetingForToday>[1]) {
  const office = await setUpMeetingForToday(t, input)
  const smtp = await startTestMailServer(t, office.deps)
  for (const [at, name] of [[0, 'chair'] as const, [3, 'piti'] as const])
    await setConfirmedEmail(office.deps, office.members[at]?.accountId ?? '', `${name}@example.go.th`)
  async function sent(at = 0, page = office.meeting) {
    await mail(t, office.secretary, (await papersOn(office.secretary, page))[at]?.href, 'outside@example.go.th')
    return Object.fromEntries((await smtp.deliver()).map((got) => [got.rcpt.split('@')[0], got])) as Record<
      string,
      ReceivedMail
    >
  }
  return {...office, sent}
}

test('an emailed invitation includes a calendar entry, which is updated on postponement and cancelled with the meeting', async (t) => {
  const {secretary, meeting, members, sent} = await committee(t, {items: items.slice(0, 2), there: 0})
  t.deepEqual(await papersOn(members[0]?.client ?? secretary, meeting), [])
  const first = await sent()
  t.is(wordFiles(first.chair).length, 2)
  t.regex(await textOf(first.chair), /เรื่องของนายปิติ/)
  for (const got of [first.piti, first.outside]) {
    t.regex(await textOf(got), /แนวทางการพัฒนา/)
    t.notRegex(await textOf(got), /เรื่องของนายปิติ/)
  }
  t.regex(entryOf(first.chair), /METHOD:REQUEST[\s\S]*DTSTART:20270115T023000Z/)

  const moved = {heldOn: '29/1/2570', startsAt: '13:30', place: 'ห้องเดิม', letter: 'ว 13', sentOn: '15/1/2570'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {...moved, reason: 'ติดราชการ', version: '2'})
  t.truthy((await papersOn(secretary, meeting))[0]?.behind)
  const second = await sent()
  t.falsy((await papersOn(secretary, meeting))[0]?.behind)
  t.regex(await textOf(second.chair), /DTSTART:20270129T063000Z[\s\S]*จึงขอเลื่อนการประชุม/)

  await postAcceptedForm(t, secretary, `${meeting}/cancellation`, {reason: 'ไม่มีเรื่อง', version: '3'})
  const entries = [first, second, await sent()].map(({chair}) => entryOf(chair))
  t.regex(entries[2] ?? '', /METHOD:CANCEL/)
  t.is(new Set(entries.map((text) => /UID:.*/.exec(text)?.[0])).size, 1)
  t.deepEqual(
    entries.map((text) => /SEQUENCE:(\d+)/.exec(text)?.[1]),
    ['2', '3', '4'],
  )

  await postWithCurrentVersion(t, secretary, `${meeting}/reopening`, {reason: 'งดผิดครั้ง'})
  t.truthy((await papersOn(secretary, meeting))[0]?.behind)
  t.regex(entryOf((await sent()).chair), /METHOD:REQUEST[\s\S]*SEQUENCE:5/)
})

test('a secret agenda item is omitted from emailed invitations, minutes and letters', async (t) => {
  const {deps, secretary, meeting, sent, items: pages} = await committee(t, {items})
  const invited = await sent()
  t.deepEqual(
    wordFiles(invited.chair).map(({filename}) => /ขอเชิญประชุม|ระเบียบวาระ/.exec(filename ?? '')?.[0]),
    ['ขอเชิญประชุม', 'ระเบียบวาระ'],
  )
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const page of pages) {
    await postAcceptedForm(t, secretary, `${page}/opening`)
    await postAcceptedForm(t, secretary, `${page}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ', version: '1'})
  }
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  t.like(await papersOn(secretary, meeting), [{href: null}, undefined], 'a draft does not go')
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  const minutes = await sent(1)
  t.regex(await textOf(minutes.chair), /เรื่องของนายปิติ[\s\S]*ไม่รวมเรื่องที่ 4.3/)
  for (const got of [minutes.piti, minutes.outside]) t.regex(await textOf(got), /ไม่รวมเรื่องที่ 4.2, 4.3/)
  for (const got of [invited, minutes].flatMap(Object.values)) t.notRegex(await textOf(got), /ลงโทษทางวินัย/)

  const resolutions = await deps.db.selectFrom('resolution').select('id').orderBy('id').execute()
  const labels = {concerned: 'เทศบาล', addressee: 'นายกเทศมนตรี', text: 'เพื่อทราบ', sentOn: '15/1/2570'}
  for (const {id} of resolutions)
    await postAcceptedForm(t, secretary, `/resolutions/${id}/letters`, {...labels, letter: 'มห 55'})
  t.regex(await textOf((await sent(0, pages[0])).outside), /มห 55[\s\S]*แนวทางการพัฒนา/)
  t.like(await papersOn(secretary, pages[2] ?? ''), [{href: null, secret: true}])
  const secret = await deps.db
    .selectFrom('resolutionLetter')
    .selectAll()
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  const forced = await secretary.post(`/dispatch/Resolution/${secret.resolutionId}/${secret.id}`, {addresses: 'a@b.th'})
  t.is(forced.status, 409)

  const mailed = await deps.db.selectFrom('resolutionLetter').selectAll().orderBy('id').executeTakeFirstOrThrow()
  const removal = `/resolutions/${mailed.resolutionId}/letters/${mailed.id}/removal`
  t.regex((await secretary.post(removal, {reason: 'ผิด', version: '1'})).text, /หนังสือนี้ส่งทางอีเมลแล้ว/)
  await postWithCurrentVersion(t, secretary, `${meeting}/reopening`, {reason: 'กดผิด'})
  for (const step of ['ending', 'minutes/sending']) await postAcceptedForm(t, secretary, `${meeting}/${step}`)
  t.truthy((await papersOn(secretary, meeting))[1]?.behind, 'those who have the earlier minutes')
})

test('a petition’s referral letter cannot be emailed if any person is barred from seeing the petition', async (t) => {
  const {deps, officer, sorted} = await setUpReferralOffice(t)
  await startTestMailServer(t, deps)
  const matter = await sorted()
  const link = await matter.sent()
  const href = (await papersOn(officer, link.address))[0]?.href ?? ''
  const {version} = (await officer.getJson(`${matter.address}/concern`)).json().form
  await officer.postJson(`${matter.address}/concern`, {named: ['governor'], version})
  t.is((await officer.get(href)).status, 409)
})

test('a referral letter is emailed without the informant’s details, and cannot be emailed once its petition is hidden', async (t) => {
  const {deps, officer, district, sorted} = await setUpReferralOffice(t)
  const smtp = await startTestMailServer(t, deps)
  const contact = await createTestPerson(deps, {roles: ['centre-contact'], unitId: district})
  await setConfirmedEmail(deps, contact.accountId, 'district@example.go.th')
  const told = await sorted({mayShare: 1})
  const link = await told.proposed()
  t.deepEqual(await papersOn(officer, link.address), [], 'not before it is signed')
  await link.sign()
  const agency = officer.as(contact.cookie)
  t.true((await agency.get(`${link.address}/print`)).text.includes(samplePetitioner.phone ?? '?'))
  const href = (await papersOn(officer, link.address))[0]?.href ?? ''
  t.is((await agency.get(href)).status, 404)
  await mail(t, officer, href)
  const [got] = await smtp.deliver()
  const text = await textOf(got)
  t.true(text.includes(referralLetterInput.what))
  for (const known of [samplePetitioner.name, samplePetitioner.address, samplePetitioner.phone])
    t.false(text.includes(known ?? ''))
  t.false(`${got?.subject} ${got?.text}`.includes(referralLetterInput.title))

  await mail(t, officer, href, 'saraban@example.go.th')
  await told.put({state: 'handed-over'})
  t.deepEqual(await smtp.deliver(), [])
  t.deepEqual(await deps.db.selectFrom('dispatch').select('id').execute(), [])

  const other = await (await sorted()).sent()
  await mail(t, officer, (await papersOn(officer, other.address))[0]?.href)
  await writeFixtureInTransaction(deps, (_, tx) => wipeDataAttachedToRecords(tx, {Link: [other.id]}))
  t.deepEqual(await deps.db.selectFrom('dispatch').select('id').execute(), [], 'nor is a destroyed one remembered')
})

test('an emailed letter has the office address and telephone number from when it was issued, and the attachments that its module supplies', async (t) => {
  const {deps, officer, sorted} = await setUpReferralOffice(t)
  const smtp = await startTestMailServer(t, deps)
  const set = (key: 'office.address' | 'office.phone', value: string) =>
    writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตั้งค่า', {[key]: value}))
  await set('office.address', 'ศาลากลางจังหวัดมุกดาหาร ถนนวิวิธสุรการ มห 49000')
  await set('office.phone', '0 4261 0000')
  const link = await (await sorted()).sent()
  await set('office.phone', '0 4261 9999')
  const photo = {name: 'สะพาน.png', bytes: sampleFileBytes.png, subject: 'Link', subjectId: link.id}
  await writeFixtureInTransaction(deps, (_, tx) => storeFile(tx, photo))
  const files = await filesOfRecord(deps.db, 'Link', link.id)
  const papers: DispatchSource['papers'] = async (...asked) =>
    (await referralMail.papers(...asked)).map((paper) => ({
      ...paper,
      contentFor: (reader) => paper.contentFor(reader).then((content) => content && {...content, files}),
    }))
  deps.modules = [{name: 'photos', dispatches: {Link: async () => ({papers})}}, ...deps.modules]
  await mail(t, officer, (await papersOn(officer, link.address))[0]?.href, 'saraban@example.go.th')
  const [got] = await smtp.deliver()
  t.regex(await textOf(got), /เอกสารแนบ 2 ไฟล์.*ถนนวิวิธสุรการ มห 49000.*โทร\. 0 4261 0000/s)
  t.notRegex(await textOf(got), /(ศาลากลางจังหวัดมุกดาหาร\s*){2}/)
  t.deepEqual(got?.attachments.find(({filename}) => filename === photo.name)?.content, Buffer.from(sampleFileBytes.png))
})

test('an emailed referral letter omits text that names a petitioner, even if that person’s petition was merged into the case later', async (t) => {
  const {deps, officer, sorted, matter: enter} = await setUpReferralOffice(t)
  const smtp = await startTestMailServer(t, deps)
  const lead = await sorted()
  const link = await lead.sent({what: 'ถนนขาดหน้าบ้านนายสมปอง ทองดี'})
  const joined = await enter({}, {name: 'นายสมปอง ทองดี', address: null, phone: null, email: null})
  await joined.put({state: 'joined', joinedToId: lead.id})
  await mail(t, officer, (await papersOn(officer, link.address))[0]?.href, 'saraban@example.go.th')
  const text = await textOf((await smtp.deliver())[0])
  t.true(text.includes(referralLetterInput.title))
  t.notRegex(text, /สมปอง/)
})

async function sendEditedInvitation(t: ExecutionContext, head: object, sentence = '') {
  const office = await committee(t, {items: []})
  const {secretary, committeeId} = office
  const plan = {committeeId, heldOn: '26/2/2570', startsAt: '09:30', place: 'ที่เดิม'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  for (const item of items) await postAcceptedForm(t, secretary, `${meeting}/items`, item)
  const editor = editDocumentWordingPath('invitation', meeting.split('/').at(-1) ?? '')
  t.is((await submitEditedWording(secretary, editor, (text) => text + sentence, head)).status, 303)
  await postWithCurrentVersion(t, secretary, `${meeting}/notice`, {letter: 'ว 99', sentOn: '15/1/2570'})
  return {
    ...office,
    send: () => office.sent(0, meeting),
    invitation: (await secretary.getJson(`${meeting}/invitation`)).json(),
  }
}

test('an emailed letter has its edited subject and addressee, the office’s contact details, and an unsigned copy', async (t) => {
  const {deps, send, invitation} = await sendEditedInvitation(t, {subject: 'เชิญประชุมนัดพิเศษ', to: 'อนุกรรมการทุกท่าน'})
  t.is(invitation.secrecy, null)
  const contact = {
    'office.name': 'สำนักงานจังหวัดน่าน',
    'office.phone': '0 5400 0000',
    'office.email': 'saraban@example.go.th',
  }
  await writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตั้งค่า', contact))
  const {chair, outside} = await send()
  for (const got of [chair, outside]) {
    t.is(got?.subject, 'เชิญประชุมนัดพิเศษ')
    t.is(got?.replyTo?.value[0]?.address, 'saraban@example.go.th')
    t.regex(got?.text ?? '', /\nเรียน อนุกรรมการทุกท่าน\n.*สำนักงานจังหวัดน่าน\nผู้ส่ง .*โทร\. 0 5400 0000\nตอบกลับได้ที่ saraban@/s)
    t.is((await textOf(got)).match(/ไม่มีลายมือชื่อ/g)?.length, 1, 'the agenda has no signature')
  }
  t.is((await textOf(outside)).match(/ไม่แสดง/g)?.length, 1)
})

test('an invitation that mentions a secret item is secret, and is not emailed', async (t) => {
  const {send, invitation} = await sendEditedInvitation(t, {}, ' โดยจะพิจารณาเรื่องลงโทษทางวินัย')
  t.is(invitation.secrecy, 'ลับ')
  const {chair, outside} = await send()
  t.notRegex(await textOf(chair), /ลงโทษทางวินัย/)
  t.regex(chair?.text ?? '', /\nเรียน นายสมชาย/)
  t.regex(outside?.text ?? '', /\nเรียน ผู้เกี่ยวข้อง.*ตอบกลับได้ที่ \S+@/s)
})
