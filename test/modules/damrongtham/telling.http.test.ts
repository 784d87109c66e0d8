import test from 'ava'
import {applyDemoMatterSteps} from '#example/damrongtham/matter-progress.ts'
import {runComplianceCheck} from '#modules/compliance'
import {consoleCaller} from '../../support/console.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpCentreWithPortal} from '../../support/modules/damrongtham/petitions.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'

const ours = {end: 'ours', nature: 'complaint', topic: 'ที่ทำกิน', named: ['nobody']}
const ofOfficials = 'การใช้อำนาจของเจ้าหน้าที่รัฐ'
const result = {what: 'result', way: 'phone', words: 'ซ่อมถนนแล้ว'}
const nextOn = ({next}: {next: {name: string}[]}) => next.map(({name}) => name)

test('triage can give advice and close a matter in one step, and directing a petitioner elsewhere requires naming the body', async (t) => {
  const {matter, take, post, rowOf, deps, officer} = await setUpCentreWithPortal(t)
  const one = await matter()
  const other = await matter()
  await take(one, 'sorting', {...ours, end: 'advised', words: 'ยื่นคำร้องที่ อบต.', way: 'in-person'})
  t.like(await rowOf(one.id), {state: 'closed', outcome: 'advised', toldOn: deps.clock.today()})
  t.deepEqual(listInvalidFields(await post(other, 'sorting', {...ours, end: 'referred'})), ['words', 'elsewhere'])
  await take(other, 'sorting', {...ours, end: 'referred', words: 'เป็นคดีแพ่ง', elsewhere: 'อัยการ', way: 'later'})
  t.like(await rowOf(other.id), {outcome: 'referred', toldOn: null})
  t.regex((await officer.get('/')).text, /แจ้งผลแก่ผู้ร้อง/)
  t.regex((await officer.getJson(`${other.address}/telling`)).json().form.fields.words.value, /คดีแพ่ง\n.*อัยการ/)
  t.is((await post(one, 'sorting', ours)).status, 409)
})

test('triage suggests a handover for a topic assigned to HR, and keeping the matter requires a reason', async (t) => {
  const {matter, take, post, officer} = await setUpCentreWithPortal(t)
  const one = await matter({topic: ofOfficials})
  const {options} = (await officer.getJson(`${one.address}/sorting`)).json().form.fields.end
  t.is(options.find(({selected}: {selected: boolean}) => selected).value, 'hr')
  t.deepEqual(listInvalidFields(await post(one, 'sorting', {...ours, topic: ofOfficials})), ['words'])
  await take(one, 'sorting', {...ours, topic: ofOfficials, words: 'เป็นพนักงานเทศบาล'})
  t.is((await one.page()).state, 'ours')
})

test('a result can be notified only after the agency’s answer is checked, and only once', async (t) => {
  const {matter, take, post, head} = await setUpCentreWithPortal(t)
  const one = await matter()
  await one.put({state: 'answered'})
  t.is((await post(one, 'telling', result)).status, 409)
  await take(one, 'telling', {...result, what: 'progress'})
  t.notRegex((await one.page()).notes[0].words, /ซ่อมถนน/)
  await one.put({state: 'checked'})
  t.deepEqual(nextOn(await one.page(head)), ['telling'])
  const both = await Promise.all([post(one, 'telling', result), post(one, 'telling', result)])
  t.deepEqual(both.map(({status}) => status < 300).sort(), [false, true])
  t.is((await post(one, 'telling', {...result, words: 'ซ่อมเสร็จแล้ว'})).status, 409)
  t.is((await post(one, 'telling', {...result, what: 'progress', words: 'ซ่อม ถนนแล้ว'})).status, 409)
  t.deepEqual(nextOn(await one.page(head)), ['asking', 'closing'])
  await take(one, 'asking', {helped: 'no'})
  t.is((await post(one, 'asking', {helped: 'yes'})).status, 409)

  await one.put({state: 'sent'})
  await one.put({state: 'checked'})
  await take(one, 'telling', {...result, words: 'ซ่อมใหม่ทั้งสายแล้ว'})
})

test('the notification form suggests the agency’s answer once the centre has accepted it', async (t) => {
  const {sorted, officer} = await setUpReferralOffice(t)
  const one = await sorted()
  const link = await one.sent()
  const offered = async () => JSON.stringify((await officer.getJson(`${one.address}/telling`)).json())
  await link.act(officer, 'answer', {words: 'ถมดินเสร็จแล้ว', onDay: '15/1/2570'})
  t.notRegex(await offered(), /ถมดิน/)
  await link.act(officer, 'accepted')
  t.regex(await offered(), /ถมดิน/)
})

test('a notification requires a channel that reaches the petitioner and a valid date', async (t) => {
  const {matter, post} = await setUpCentreWithPortal(t)
  const one = await matter({petitionerKind: 'unnamed', replyWay: 'none'}, null)
  const refused = await post(one, 'telling', {what: 'progress', way: 'phone', onDay: '2027-01-03'})
  t.deepEqual(listInvalidFields(refused), ['way', 'onDay', 'words'])
})

test('a letter to a petitioner is archived as it was sent, and is printed with the address only after the petitioner’s identity is unlocked', async (t) => {
  const {matter, take, officer, governor, contact, head, deps} = await setUpCentreWithPortal(t)
  const one = await matter({replyWay: 'letter'})
  await take(one, 'telling', {what: 'progress', way: 'letter', letter: 'มห 0017.1/9', words: 'ส่งช่างไปแล้ว'})
  const [letter = ''] =
    /\/damrongtham\/matters\/\w+\/telling\/\w+\/print/.exec((await officer.get(one.address)).text) ?? []
  await deps.db.updateTable('matterNote').set({words: 'อื่น'}).execute()
  const {text} = await governor.get(letter)
  t.regex(text, /0017\.1\/9[\s\S]*ส่งช่างไปแล้ว/)
  t.notRegex(text, /บัวลา/)
  t.deepEqual([(await officer.get(`${letter}?as=word`)).status, (await contact.get(letter)).status], [200, 404])
  const copy = letter.replace('/print', '/copy')
  t.notRegex((await officer.get(copy)).text, /บัวลา/)
  await officer.post(copy, {reason: 'จ่าหน้าซอง'})
  t.regex((await officer.get(copy)).text, /นางบัวลา[\s\S]*12 หมู่ 3/)
  for (const page of [await head.get(copy), await governor.get(copy), await officer.get(letter)])
    t.notRegex(page.text, /บัวลา/)
})

test('the head closes and reopens petitions, an officer closes requests for advice, and a petition awaiting an agency can be closed only as withdrawn', async (t) => {
  const {matter, take, post, head, governor, rowOf} = await setUpCentreWithPortal(t)
  const one = await matter()
  const advice = await matter({nature: 'advice'})
  const solved = {outcome: 'solved', words: 'ซ่อมแล้ว'}
  await one.put({state: 'sent'})
  const tries = [await post(one, 'closing', solved), await post(one, 'closing', solved, governor)]
  t.deepEqual(
    [...tries, await post(one, 'closing', solved, head)].map(({status}) => status),
    [403, 403, 409],
  )
  await take(one, 'closing', {outcome: 'withdrawn'}, head)
  t.is((await post(one, 'reopening', {words: 'เปลี่ยนใจ'})).status, 403)
  t.deepEqual(listInvalidFields(await post(one, 'reopening', {}, head)), ['words'])
  await take(one, 'reopening', {words: 'เปลี่ยนใจ'}, head)
  t.like(await rowOf(one.id), {state: 'ours', outcome: null, closedOn: null})
  await advice.put({state: 'ours'})
  await take(advice, 'closing', {outcome: 'advised', words: 'แนะนำแล้ว'})
})

test('closing as not solved after a result was notified requires a reason, an alternative body and a new notification', async (t) => {
  const {matter, take, post, head, follow} = await setUpCentreWithPortal(t)
  const one = await matter()
  await one.put({state: 'checked'})
  await take(one, 'telling', result)
  t.deepEqual(listInvalidFields(await post(one, 'closing', {outcome: 'not-solved'}, head)), ['words', 'elsewhere'])
  await take(one, 'closing', {outcome: 'not-solved', words: 'ถนนขาดอีก ไม่มีงบ', elsewhere: 'อบจ.'}, head)
  t.deepEqual(nextOn(await one.page()), ['telling'])
  t.regex((await follow(one.code)).closing, /ไม่มีงบ\n.*อบจ/)
})

test('the Today page lists petitions to triage and petitioners to notify for the centre’s staff, and petitions to close only for its head', async (t) => {
  const {matter, head, officer, governor, take} = await setUpCentreWithPortal(t)
  const [, untold, done] = [await matter(), await matter(), await matter()]
  await untold.put({state: 'sent'})
  await done.put({state: 'checked'})
  await take(done, 'telling', result)
  const wanted = [/คัดกรองเรื่องร้องทุกข์/, /แจ้งความคืบหน้าแก่ผู้ร้อง/, /19 ม\.ค\. 2570/, /พิจารณายุติเรื่อง/]
  const found = []
  for (const who of [head, officer, governor]) {
    const {text} = await who.get('/')
    found.push(wanted.map((labels) => Number(labels.test(text))).join(''))
  }
  t.deepEqual(found, ['1111', '1110', '0000'])
})

test('the rules on replying to petitioners and on routing petitions to HR are checked for each petition, and only its readers see the results', async (t) => {
  const {deps, matter, take, officer, as} = await setUpCentreWithPortal(t)
  const late = await matter({receivedOn: '2026-12-01'})
  const told = await matter()
  const silent = await matter({replyWay: 'none'})
  const astray = await matter({topic: ofOfficials})
  await take(told, 'sorting', ours)
  await take(told, 'telling', result)
  await astray.put({state: 'sent'})
  for (const full of [true, false]) await runComplianceCheck(deps, {full})
  const rows = await deps.db
    .selectFrom('ruleResult')
    .selectAll()
    .where('subject', '=', 'centre-matter')
    .orderBy('ruleId')
    .execute()
  t.deepEqual(
    [late, told, silent, astray].map(({id}) =>
      rows
        .filter(({subjectId}) => subjectId === id)
        .map(({outcome}) => outcome)
        .join(),
    ),
    ['not-applicable,breached', 'met,met', 'not-applicable,not-applicable', 'undecided,due'],
  )
  t.regex((await officer.get(late.address)).text, /ไม่ได้แจ้งผู้ร้องเรียนภายใน/)
  const list = '/compliance/results?subject=centre-matter'
  t.regex((await officer.get(list)).text, /เรื่องที่ 1\/2570/)
  t.notRegex((await (await as('hr-head')).get(list)).text, /เรื่องที่ 1\/2570/)
})

test('applyDemoMatterSteps can bring a demo petition to each possible outcome', async (t) => {
  const {deps, matter, rowOf} = await setUpCentreWithPortal(t)
  const ends = []
  for (const steps of [
    ['advised'],
    ['referred'],
    ['handed-over'],
    ['ours', 'progress', 'withdrawn'],
    ['ours', 'result', 'helped', 'solved'],
    ['ours', 'not-solved', 'result'],
  ] as const) {
    const {id} = await matter({replyWay: 'letter'})
    await applyDemoMatterSteps(deps, await consoleCaller(deps), id, '2027-01-05', steps)
    const {outcome, state, toldOn} = await rowOf(id)
    ends.push(`${outcome ?? state}${toldOn ? '' : ' untold'}`)
  }
  t.deepEqual(ends, ['advised', 'referred', 'handed-over untold', 'withdrawn', 'solved', 'not-solved'])
})

test('an officer cannot open the form that closes a complaint', async (t) => {
  const {matter, head, officer} = await setUpReferralOffice(t)
  const {address, put} = await matter()
  await put({state: 'ours'})
  const form = `${address}/closing`
  t.deepEqual([(await head.get(form)).status, (await officer.get(form)).status], [200, 403])
})
