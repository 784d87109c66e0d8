import test, {type ExecutionContext} from 'ava'
import type {Office, Role} from '#core'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {disposableMatters} from '#modules/damrongtham/disposal/matters.store.ts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {referralLetterInput, setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../../support/modules/damrongtham/petitions.ts'
import {createTestPerson} from '../../../support/people.ts'

const entry = '/damrongtham/matters/new'
const bribe = {what: 'รับเงินสองแสนจากผู้รับเหมา', channel: 'มาด้วยตนเอง', nature: 'complaint', petitionerKind: 'unnamed'}
const ours = {end: 'ours', nature: 'complaint', topic: 'ถนน น้ำ และไฟฟ้า'}
const toNacc = {...referralLetterInput, what: bribe.what, title: 'เงินสองแสน', outside: 'สำนักงาน ป.ป.ช.'}

async function office(t: ExecutionContext) {
  const centre = await setUpReferralOffice(t)
  const {deps, nobody, province, officer} = centre
  const petitions = await setUpPetitionPortals(t, centre)
  const at = (id: string) => ({id, address: `/damrongtham/matters/${id}`})

  async function enter(fields: object = {}, who = officer) {
    const answer = await who.postJson(entry, {...bribe, ...fields})
    t.is(answer.status, 200, answer.text)
    return at(answer.json().id)
  }
  async function called(name: string, roles: Role[], unitId = province) {
    const {cookie, accountId} = await createTestPerson(deps, {name, roles, unitId})
    return {client: nobody.as(cookie), accountId}
  }
  async function standIn(post: Office, roles: Role[] = []) {
    const {client, accountId} = await called(`แทน ${newId()}`, roles)
    const order = {orderNumber: '1/2569', orderedOn: '2026-01-01', fromDay: '2026-01-01', position: 'นักวิเคราะห์'}
    const recorded = {recordedByName: 'ทดสอบ', recordedAt: deps.clock.now(), awaitsSecond: 0, version: 1}
    const place = {unitId: province, agencies: JSON.stringify([province])}
    await deps.db
      .insertInto('mandate')
      .values({id: newId(), kind: 'acting-for', office: post, accountId, ...order, ...recorded, ...place})
      .execute()
    return client
  }
  async function propose(matter: {address: string}, fields: object = {}) {
    const answer = await officer.post(`${matter.address}/links/new`, {...toNacc, ...fields})
    t.is(answer.status, 303, answer.text)
    return centre.linkAt(answer.location ?? '')
  }
  async function sign(who: Client, link: Awaited<ReturnType<typeof propose>>) {
    const {id, version} = await link.paper()
    return (await who.post(`/decisions/${id}/signature`, {version: String(version), outcome: 'approve'})).status
  }
  const statuses = (path: string, ...readers: Client[]) =>
    Promise.all(readers.map(async (who) => (await who.get(path)).status))
  const errors = async (answer: ReturnType<Client['postJson']>) => Object.keys((await answer).json().error.fields)
  return {...centre, ...petitions, enter, called, standIn, propose, sign, statuses, errors}
}

test('a matter about the governor is hidden from the governor but readable by the Chief of the Provincial Office', async (t) => {
  const {deps, enter, officer, chief, governor, statuses} = await office(t)
  await governor.get('/')
  const matter = await enter({named: ['governor']})
  const attachment = {field: 'files', name: 'โอน.txt', bytes: Buffer.from('200')}
  await officer.upload(`${matter.address}/noting`, {words: 'มีใบโอน'}, attachment)
  const file = (await officer.getJson(matter.address)).json().notes[0].files[0].href
  await runComplianceCheck(deps, {full: true})
  await runJobs(deps)
  for (const address of [matter.address, file]) t.deepEqual(await statuses(address, governor, chief), [404, 200])
  const lists = ['/damrongtham', '/damrongtham/matters', '/damrongtham/matters?q=1/2570', '/search?q=ผู้รับเหมา']
  const history = `/trail?subject=Matter&subjectId=${matter.id}`
  t.regex((await chief.get(history)).text, /ปิดกั้นผู้เกี่ยวข้องไม่ให้เข้าถึงเรื่อง/)
  t.notRegex((await governor.get(history)).text, /1\/2570|ผู้ที่ไม่มีสิทธิ์เห็นเรื่อง/)
  for (const page of lists) t.true((await chief.get(encodeURI(page))).text.includes(matter.id), page)
  for (const page of [...lists, '/trail', '/', '/monday', '/compliance/results'])
    t.false((await governor.get(encodeURI(page))).text.includes(matter.id), page)
})

test('until staff record whom a petition is about, it is hidden from everyone whom its text mentions', async (t) => {
  const {enter, called, take, officer, chief, governor, statuses} = await office(t)
  const deputy = (await called('นายรอง รักงาน', ['deputy-governor'])).client
  const readers = [governor, deputy, chief]
  const cases = [
    ['ผู้ว่าฯ รับเงิน 200,000 บาทจากผู้รับเหมา', [404, 200, 200]],
    ['หัวหน้าสำนักงานจังหวัดกับรอง รักงาน เรียกเงิน', [200, 404, 404]],
    ['เรียน ท่านผู้ว่าราชการจังหวัด ผู้ว่าจ้างไม่จ่ายค่าแรง ผมเป็นผู้ว่างงาน', [200, 200, 200]],
    ['พ่อเมืองรับเงินจากผู้รับเหมา', [404, 200, 200]],
  ] as const
  for (const [what, wanted] of cases)
    t.deepEqual(await statuses((await enter({what})).address, ...readers), [...wanted], what)

  const plea = await enter({what: 'ขอให้ผู้ว่าฯ ช่วยซ่อมถนน'})
  t.regex((await officer.get(`${plea.address}/sorting`)).text, /value="governor"[^>]* checked/)
  t.deepEqual(await statuses(plea.address, governor), [404])
  await take(plea, 'sorting', {...ours, named: ['nobody']})
  t.deepEqual(await statuses(plea.address, governor), [200])
  await take(plea, 'correction', {...bribe, receivedOn: '2027-01-04', what: 'ผู้ว่าฯ กับหัวหน้าสำนักงานจังหวัดรับเงิน'})
  t.deepEqual(await statuses(plea.address, governor, chief), [200, 404])
})

test('a petition is not shown as being about nobody before staff have recorded whom it is about, and triage requires that information', async (t) => {
  const {enter, post, take, errors, officer} = await office(t)
  const open = await enter()
  const answered = await enter({named: ['nobody']})
  t.regex((await officer.get(open.address)).text, /ยังไม่ได้ระบุว่าเกี่ยวข้องกับผู้ใด/)
  t.notRegex((await officer.get(answered.address)).text, /ยังไม่ได้ระบุว่า/)
  const {unasked} = (await officer.getJson('/damrongtham')).json()
  t.is(unasked.count, 1)
  t.like((await officer.getJson(unasked.href)).json().items, {length: 1, 0: {id: open.id}})
  t.deepEqual(await errors(post(open, 'sorting', ours)), ['named'])
  await take(answered, 'sorting', ours)
  t.deepEqual(await errors(post(open, 'concern')), ['named'])
  const wrong = {...bribe, what: '', named: ['nobody', 'governor'], accused: 'ไม่มี คนนี้', headOf: 'x'}
  t.deepEqual((await errors(officer.postJson(entry, wrong))).sort(), ['accused', 'headOf', 'named', 'what'])
})

test('a petition submitted through the public form (/tell) is visible only to the centre’s staff until it is triaged', async (t) => {
  const {send, take, rowOf, officer, chief, governor, statuses} = await office(t)
  const matter = await send()
  // The upgrade recognises petitions from the public page by this value of `recordedByName`, which means "petitioner".
  t.is((await rowOf(matter.id)).recordedByName, 'ผู้ร้อง')
  t.deepEqual(await statuses(matter.address, officer, chief, governor), [200, 404, 404])
  t.false((await governor.get('/damrongtham/matters')).text.includes(matter.id))
  await take(matter, 'sorting', {...ours, end: 'hr', named: ['nobody']})
  t.deepEqual(await statuses(matter.address, chief), [404])
  await take(matter, 'sorting', {...ours, named: ['head-of-office']})
  t.deepEqual(await statuses(matter.address, chief, governor), [404, 200])
  await matter.visitor.postJson('/tell/follow/words', {reference: matter.reference, words: 'ผู้ว่าฯ ก็รับเงินด้วย'})
  t.deepEqual(await statuses(matter.address, governor), [404])
})

test('a person can be barred from reading a petition after it was registered, and lifting the bar requires a reason', async (t) => {
  const {deps, enter, post, take, errors, officer, chief, statuses} = await office(t)
  const matter = await enter({named: ['nobody']})
  t.deepEqual(await statuses(matter.address, chief), [200])
  await take(matter, 'concern', {named: ['head-of-office']})
  await take(matter, 'sorting', {...ours, named: []})
  t.deepEqual(await errors(post(matter, 'concern', {named: ['nobody']})), ['named'])
  t.deepEqual(await statuses(matter.address, chief), [404])
  const lifted = (await officer.getJson(`${matter.address}/concern`)).json().form.fields.lifted.options[0].value
  t.deepEqual(await errors(post(matter, 'concern', {lifted: [lifted]})), ['reason'])
  await take(matter, 'concern', {lifted: [lifted], reason: 'เลือกผิดคน'})
  t.regex((await chief.get(matter.address)).text, /เลือกผิดคน/)
  t.deepEqual(await deps.db.selectFrom('matterBar').selectAll().execute(), [])
})

test('when the main petition of a merged group is withdrawn, the petition that replaces it is hidden from the same people', async (t) => {
  const {enter, head, officer, governor, statuses} = await office(t)
  const lead = await enter({named: ['governor']})
  const heir = await enter({named: ['nobody']})
  t.is((await officer.post(`${lead.address}/joining`, {ids: [heir.id]})).status, 303)
  const {version} = (await head.getJson(`${lead.address}/closing`)).json().form
  const withdrawal = {outcome: 'withdrawn', words: 'ขอถอนเรื่อง', version: String(version)}
  t.is((await head.post(`${lead.address}/closing`, withdrawal)).status, 303)
  t.deepEqual(await statuses(heir.address, governor, officer), [404, 200])
})

test('people barred from one petition are barred from all petitions merged with it, and stay barred from the main petition after a split', async (t) => {
  const {enter, take, governor, statuses} = await office(t)
  const seen = (...all: {address: string}[]) => Promise.all(all.map(({address}) => statuses(address, governor)))
  const lead = await enter()
  const barred = await enter({named: ['governor']})
  const third = await enter()
  await take(lead, 'joining', {ids: [barred.id, third.id]})
  t.deepEqual(await seen(lead, barred, third), [[404], [404], [404]])
  for (const each of [barred, third]) await take(each, 'parting', {reason: 'คนละเรื่อง'})
  t.deepEqual(await seen(lead, barred, third), [[404], [404], [200]])
  t.deepEqual(await seen(await enter({about: '2/2570'})), [[404]])
})

test('a merged petition stays hidden from the same people if it is withdrawn, or split off after its petitioner was notified', async (t) => {
  const {enter, take, head, officer, governor, statuses} = await office(t)
  const lead = await enter({named: ['governor']})
  const withdrawn = await enter({named: ['nobody']})
  const parted = await enter({named: ['nobody']})
  await take(lead, 'sorting', ours)
  await take(lead, 'joining', {ids: [withdrawn.id, parted.id]})
  await take(withdrawn, 'closing', {outcome: 'withdrawn'}, head)
  await take(lead, 'telling', {what: 'progress', way: 'in-person', words: 'ส่งเรื่องผู้ว่าฯ ไป ป.ป.ช. แล้ว'})
  await take(parted, 'parting', {reason: 'คนละเรื่อง'})
  const seen = await Promise.all([withdrawn, parted].map(({address}) => statuses(address, governor, officer)))
  t.deepEqual(seen.flat(), [404, 200, 404, 200])
})

test('after a petition about the governor is destroyed, its placeholder page is still hidden from the governor', async (t) => {
  const {enter, bySystem, officer, governor, statuses} = await office(t)
  const barred = await enter({named: ['governor']})
  const other = await enter({named: ['nobody']})
  for (const {id} of [barred, other]) await bySystem((tx) => disposableMatters.destroy(tx, id))
  t.deepEqual(await statuses(barred.address, governor, officer), [404, 200])
  t.deepEqual(await statuses(other.address, governor), [200])
})

test('a reminder is not prepared for the signature of somebody whom the matter concerns', async (t) => {
  const {sorted, take, night, officer} = await office(t)
  const matter = await sorted()
  const link = await matter.sent()
  await take(matter, 'concern', {named: ['head-of-office', 'governor']})
  await night('2027-02-26')
  const {text} = await officer.get(`${link.address}/reminders/1`)
  const signature = /ขอแสดงความนับถือ[\s\S]*?<\/div>/.exec(text)?.[0] ?? ''
  t.regex(signature, /ตำแหน่ง \.{10}/)
  t.notRegex(signature, /หัวหน้าสำนักงานจังหวัด|ผู้ว่าราชการ/)
})

test('the centre’s own staff can be barred from a petition about them, as long as someone remains who can close the petition', async (t) => {
  const {enter, called, post, take, errors, head, officer, statuses} = await office(t)
  const clerk = (await called('นางสาวศูนย์ ใจดี', ['centre-officer'])).client
  const matter = await enter({named: ['centre-head'], accused: 'ศูนย์ ใจดี'}, clerk)
  t.deepEqual(await statuses(matter.address, head, clerk, officer), [404, 404, 200])
  for (const who of [head, clerk])
    for (const page of ['/', '/damrongtham/matters', '/damrongtham/matters?q=1/2570', '/damrongtham/outside'])
      t.false((await who.get(page)).text.includes(matter.id), page)
  t.deepEqual((await clerk.postJson('/damrongtham/matters/alike', bribe)).json().similar, [])
  const own = /ผู้ทดสอบ \w{6}/.exec((await officer.get('/')).text)?.[0]
  t.deepEqual(await errors(post(matter, 'concern', {accused: own})), ['named'])
  await take(matter, 'sorting', ours)
  await take(matter, 'closing', {outcome: 'solved', words: 'คืนเงินแล้ว'})
  const other = await enter()
  await take(other, 'sorting', {...ours, named: ['nobody']})
  t.is((await post(other, 'closing', {outcome: 'solved', words: 'แล้ว'})).status, 403)
})

test('a matter about the governor is referred to an outside body in a numbered letter that is not signed on the governor’s behalf', async (t) => {
  const {enter, take, propose, sign, officer, chief, governor, statuses} = await office(t)
  const matter = await enter({named: ['governor']})
  await take(matter, 'sorting', ours)
  const link = await propose(matter, {outside: 'กระทรวงมหาดไทย'})
  t.is(await sign(chief, link), 303)
  const {letter: number} = await link.row()
  t.regex(number ?? '', /\(ศดธ\.\)\/1$/)
  const paper = /<main[\s\S]*<\/main>/.exec((await officer.get(`${link.address}/print`)).text)?.[0] ?? ''
  t.regex(paper, /ลับ[\s\S]*เพื่อโปรดพิจารณา[\s\S]*หัวหน้าสำนักงานจังหวัด/)
  t.notRegex(paper, /ปฏิบัติราชการแทน|ผู้ว่าราชการ/)
  for (const page of [link.address, `${link.address}/print`, `/decisions/${(await link.paper()).id}`])
    t.deepEqual(await statuses(page, governor), [404], page)
  for (const page of ['/damrongtham/links?show=all', '/trail'])
    t.false((await governor.get(page)).text.includes(link.id), page)
})

test('the subject of a secret letter appears neither in its file name nor in the window title', async (t) => {
  const {enter, take, propose, sign, officer, chief} = await office(t)
  const matter = await enter({named: ['governor']})
  await take(matter, 'sorting', ours)
  const link = await propose(matter, {outside: 'กระทรวงมหาดไทย'})
  async function names() {
    const {text} = await officer.get(`${link.address}/print`)
    const {headers} = await officer.get(`${link.address}/print?as=word`)
    const file = decodeURIComponent(headers.get('content-disposition')?.split("''")[1] ?? '')
    return [/<title>(.*?) ·/.exec(text)?.[1], file]
  }
  t.deepEqual(await names(), ['เอกสารลับ', 'เอกสารลับ.docx'])
  await sign(chief, link)
  t.deepEqual(await names(), ['เอกสารลับ', 'เอกสารลับ.docx'])
})

test('a letter about the Chief of the Provincial Office bypasses the Chief, the acting Chief and the front office', async (t) => {
  const {enter, take, as, standIn, propose, sign, officer, chief, governor, statuses} = await office(t)
  const acting = await standIn('head-of-office')
  const front = await as('front-office')
  const matter = await enter({named: ['nobody']})
  await take(matter, 'sorting', ours)
  const link = await propose(matter)
  const first = `/decisions/${(await link.paper()).id}`
  t.deepEqual(await statuses(link.address, chief, acting), [200, 200])
  await take(matter, 'concern', {named: ['head-of-office']})
  t.is((await link.row()).state, 'returned')
  await link.act(officer, 'correct', toNacc)
  const second = `/decisions/${(await link.paper()).id}`
  for (const page of [link.address, first, second])
    t.deepEqual(await statuses(page, chief, acting, front), [404, 404, 404], page)
  t.deepEqual([await sign(chief, link), await sign(await standIn('governor'), link)], [404, 404])
  t.like((await link.page(governor)).next, [{name: 'sign'}])
  t.is(await sign(governor, link), 303)
  const {text} = await officer.get(`${link.address}/print`)
  t.regex(text, /ผู้ว่าราชการจังหวัด/)
  t.notRegex(text, /ปฏิบัติราชการแทน/)
})

test('a letter submitted before the governor was excluded is returned, and can be signed after resubmission', async (t) => {
  const {enter, take, propose, sign, officer, chief} = await office(t)
  const matter = await enter({named: ['nobody']})
  await take(matter, 'sorting', ours)
  const link = await propose(matter)
  await take(matter, 'concern', {named: ['governor']})
  t.is((await link.row()).state, 'returned')
  await link.act(officer, 'correct', toNacc)
  await take(matter, 'noting', {words: 'รอลงนาม'})
  t.is(await sign(chief, link), 303)
})

test('a referral letter is signed by a deputy governor whom the petition is not about, and cannot be submitted if it is about every signer', async (t) => {
  const {enter, take, called, propose, sign, officer, governor} = await office(t)
  const one = (await called('นายหนึ่ง รักงาน', ['deputy-governor'])).client
  const two = (await called('นายสอง รักงาน', ['deputy-governor'])).client
  const matter = await enter({named: ['head-of-office'], accused: 'หนึ่ง รักงาน'})
  await take(matter, 'sorting', ours)
  const link = await propose(matter)
  t.deepEqual([await sign(one, link), await sign(governor, link), await sign(two, link)], [404, 404, 303])
  await take(matter, 'concern', {named: ['deputy-governor', 'governor']})
  const refused = await officer.post(`${matter.address}/links/new`, {...toNacc, outside: 'กระทรวงมหาดไทย'})
  t.is(refused.status, 409)
  t.regex(refused.text, /ผู้มีอำนาจลงนามทุกตำแหน่ง/)
})

test('an agency head whom a matter concerns loses access to its referral, and no such referral can be sent to that agency', async (t) => {
  const {sorted, take, as, errors, district, officer, contact, statuses} = await office(t)
  const sheriff = await as('unit-head', district)
  const matter = await sorted()
  const link = await matter.sent()
  t.deepEqual(await statuses(link.address, sheriff), [200])
  await take(matter, 'concern', {headOf: district})
  t.deepEqual(await statuses(link.address, sheriff, await as('unit-head', district), contact), [404, 404, 200])
  for (const page of ['/', '/damrongtham/links']) t.false((await sheriff.get(page)).text.includes(link.id), page)
  const other = await sorted()
  await take(other, 'concern', {headOf: district})
  t.deepEqual(
    await errors(officer.postJson(`${other.address}/links/new`, {...referralLetterInput, agencyId: district})),
    ['agencyId'],
  )
})

test('the Chief of the Provincial Office loses access to an approval request that they signed once its petition is recorded as being about them', async (t) => {
  const {enter, take, propose, sign, chief, statuses} = await office(t)
  const matter = await enter({named: ['nobody']})
  await take(matter, 'sorting', ours)
  const link = await propose(matter)
  t.is(await sign(chief, link), 303)
  const {id} = await link.paper()
  const seen = async () => [
    ...(await statuses(`/decisions/${id}`, chief)),
    (await chief.get('/decisions/signed')).text.includes(id),
  ]
  t.deepEqual(await seen(), [200, true])
  await take(matter, 'concern', {named: ['head-of-office']})
  t.deepEqual(await seen(), [404, false])
})

test('excluding the head of the centre from a matter also hides its letter’s approval request', async (t) => {
  const {enter, take, propose, head, officer, statuses} = await office(t)
  const matter = await enter({named: ['nobody']})
  await take(matter, 'sorting', ours)
  const request = `/decisions/${(await (await propose(matter)).paper()).id}`
  t.deepEqual(await statuses(request, head, officer), [200, 200])
  await take(matter, 'concern', {named: ['centre-head']})
  t.deepEqual(await statuses(request, head, officer), [404, 200])
})

test('when a petition is corrected to reference a restricted petition, it is hidden from the people who are barred from the restricted one', async (t) => {
  const {enter, take, governor, statuses} = await office(t)
  await enter({named: ['governor']})
  const later = await enter()
  t.deepEqual(await statuses(later.address, governor), [200])
  await take(later, 'correction', {...bribe, receivedOn: '2027-01-04', about: '1/2570'})
  t.deepEqual(await statuses(later.address, governor), [404])
})
