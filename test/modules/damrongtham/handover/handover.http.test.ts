import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {decryptPetitionerIdentity} from '#modules/damrongtham/matter/petitioner.ts'
import {decryptComplainantIdentity} from '#modules/integrity/complainant/complainant.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {buildStepContext, type NewStep, writeStep} from '#modules/integrity/step/step-write.ts'
import {addDays, formatDay} from '#thai'
import type {Client} from '../../../support/app.ts'
import {namedPetitionerInput, setUpPetitionPortals} from '../../../support/modules/damrongtham/petitions.ts'
import {complaintInput, namedComplainantInput} from '../../../support/modules/integrity/complaints.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

const accusation = {
  ...namedPetitionerInput,
  title: 'ปลัดเรียกเงิน',
  what: `ข้าพเจ้า ${namedPetitionerInput.name} ถูกเรียกค่าน้ำชา`,
}
const handing = {category: 'corruption', against: 'ปลัดอำเภอ'}
const toCentre = {kind: 'sent-on', details: {to: 'ศูนย์ดำรงธรรม', route: 'service'}} as const

async function bothGroups(t: ExecutionContext) {
  const hr = await setUpComplaintCaseOffice(t)
  const {deps, bySystem} = hr
  const clerk = await hr.colleague('ศูนย์ ใจดี', ['centre-officer'])
  const lastDocket = () => deps.db.selectFrom('docket').selectAll().orderBy('id', 'desc').executeTakeFirstOrThrow()
  const write = async (step: NewStep) => {
    const {id} = await lastDocket()
    return bySystem(async (tx) => (await writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), step)).id)
  }
  const matters = () => deps.db.selectFrom('matter').selectAll().orderBy('id').execute()
  const names = async () =>
    (await deps.db.selectFrom('petitioner').selectAll().orderBy('id').execute()).map(
      (row) => decryptPetitionerIdentity(deps.keys, row)?.name,
    )
  return {...hr, ...(await setUpPetitionPortals(t, {...hr, officer: clerk})), clerk, lastDocket, write, matters, names}
}

test('a petition handed over to HR becomes a complaint case, and the centre keeps only its number, date and notification date', async (t) => {
  const {deps, send, take, follow, clerk, head, chief, governor, lastDocket, matters, names} = await bothGroups(t)
  const one = await send(accusation)
  const again = await send(accusation)
  await clerk.upload(
    `${one.address}/noting`,
    {words: 'มีใบโอนเงิน'},
    {field: 'files', name: 'โอน.txt', bytes: Buffer.from('500')},
  )
  const file = (await clerk.getJson(one.address)).json().notes[0].files[0].href
  await runComplianceCheck(deps, {full: true})
  await take(one, 'handover', {...handing, named: ['head-of-office']})

  const docket = await lastDocket()
  t.like(docket, {channel: 'damrongtham', letter: one.reference, what: 'ข้าพเจ้า นาย[ผู้ร้อง] ถูกเรียกค่าน้ำชา'})
  const path = `/integrity/dockets/${docket.id}`
  const {text} = await head.get(path)
  t.regex(text, /มีใบโอนเงิน/)
  t.is((await head.get(/\/files\/\w+/.exec(text)?.[0] ?? '')).text, '500')
  const sealed = await deps.db.selectFrom('complainant').selectAll().execute()
  t.deepEqual(
    sealed.map((row) => decryptComplainantIdentity(deps.keys, row)?.name),
    [namedPetitionerInput.name, namedPetitionerInput.name],
  )

  const left = JSON.stringify([await matters(), await deps.db.selectFrom('matterNote').selectAll().execute()])
  const secrets = new RegExp(`เรียกเงิน|น้ำชา|ใบโอน|ป่าไร่|ปลัดอำเภอ|${docket.reference}|${docket.id}`)
  t.notRegex(left, secrets)
  t.deepEqual(await names(), [undefined, undefined])
  const pages = [one.address, `${one.address}/handover/print`, '/', '/trail', '/compliance/results']
  for (const who of [clerk, chief]) for (const page of pages) t.notRegex((await who.get(page)).text, secrets, page)
  const statuses = (who: Client) =>
    Promise.all(
      [one.address, `${one.address}/handover/print?as=word`, `${one.address}/noting`, file, path].map(
        async (page) => (await who.get(page)).status,
      ),
    )
  t.deepEqual(await statuses(clerk), [200, 200, 404, 404, 404])
  for (const who of [chief, governor]) t.deepEqual(await statuses(who), [404, 404, 404, 404, 404])
  t.false((await chief.get('/trail')).text.includes(one.reference))

  const followed = await follow(again.code)
  t.like(followed, {progress: 'handed-over', reference: again.reference, told: [], words: null})
  t.is((await follow(one.code, '/report')).reference, docket.reference)
})

test('the date on which HR notified the petitioner is copied to the matter, and cleared when that step is withdrawn', async (t) => {
  const {deps, send, take, follow, clerk, head, lastDocket} = await bothGroups(t)
  const one = await send(accusation)
  await take(one, 'handover', handing)
  const {id} = await lastDocket()
  const today = deps.clock.today()
  deps.clock.today = () => '2027-01-19'
  t.not(today, '2027-01-19')
  const told = await head.postJson(`/integrity/dockets/${id}/steps/new/told`, {
    onDay: '2027-01-19',
    what: 'progress',
    words: 'ลับ',
  })
  t.true(told.status < 300, told.text)
  const toldOn = async () => (await clerk.getJson(one.address)).json().toldOn
  t.is(await toldOn(), '2027-01-19')
  t.like(await follow(one.code), {handedOver: {toldOn: '2027-01-19'}, told: []})
  const step = await deps.db.selectFrom('docketStep').select('id').where('kind', '=', 'told').executeTakeFirstOrThrow()
  await head.postJson(`/integrity/dockets/${id}/steps/${step.id}/withdrawal`, {reason: 'บันทึกผิดแฟ้ม'})
  t.is(await toldOn(), null)
})

test('a petition that HR returns to the centre keeps its number and tracking code, and can be handed over again', async (t) => {
  const {send, take, follow, write, matters, names} = await bothGroups(t)
  const one = await send(accusation)
  await take(one, 'handover', handing)
  await write({kind: 'note', details: {}, words: 'พยานปากแรก'})
  await write(toCentre)
  await write({kind: 'told', details: {what: 'result'}})
  t.like(await matters(), [{id: one.id, state: 'new', title: accusation.title, petitionerKind: 'secret'}])
  t.is((await matters()).length, 1)
  t.notRegex(JSON.stringify(await matters()), /พยาน/)
  t.deepEqual(await names(), [namedPetitionerInput.name])
  t.true((await follow(one.code, '/report')).atCentre)
  await take(one, 'handover', handing)
  t.is((await follow(one.code, '/report')).progress, 'received')
})

test('once HR’s referral of a complaint to the centre is signed, the complaint becomes a petition that omits the accused and the witnesses', async (t) => {
  const {docket, matters, clerk} = await bothGroups(t)
  const one = await docket({witnesses: 'นายพยาน เห็นจริง', against: 'เจ้าหน้าที่การเงิน'})
  await one.take('screened', {end: 'service', words: 'เป็นเรื่องบริการ'})
  await one.send('sent-on', {to: 'ศูนย์ดำรงธรรม', words: 'โปรดช่วยเร่งรัด'})
  t.deepEqual(await matters(), [])
  await one.sign()
  const [matter] = await matters()
  const {text} = await clerk.get(`/damrongtham/matters/${matter?.id}`)
  t.regex(text, /ขอเงินก่อนเบิกจ่าย[\s\S]*โปรดช่วยเร่งรัด/)
  t.notRegex(text, new RegExp(`เห็นจริง|จำเลย|การเงิน|${one.reference}`))
})

test('a complaint that HR refers to the centre omits a secret complainant’s name, and omits its text if it is about someone who can read petitions', async (t) => {
  const {nobody, write, matters, names, follow} = await bothGroups(t)
  const codes = []
  for (const more of [{}, {what: 'สอง', wantsSecrecy: true}, {what: 'สาม', named: ['governor']}]) {
    codes.push((await nobody.postJson('/report', {...complaintInput, ...namedComplainantInput, ...more})).json().code)
    await write(toCentre)
  }
  t.deepEqual(await names(), [namedComplainantInput.name, undefined, namedComplainantInput.name])
  const [open, secret, withheld] = await matters()
  t.like(open, {petitionerKind: 'secret', mayShare: 0, what: complaintInput.what})
  t.like(secret, {petitionerKind: 'unnamed', replyWay: 'page'})
  t.notRegex(JSON.stringify(withheld), /สาม|เรียกรับเงิน/)
  t.is((await follow(codes[1])).reference, '2/2570')
})

const answerBy = async (deps: Deps, subject: string) => {
  await runComplianceCheck(deps, {full: true})
  return deps.db
    .selectFrom('ruleResult')
    .select('dueOn')
    .where('subject', '=', subject)
    .where('ruleId', '=', 'prime-minister/complaint-answered-in-15-days')
    .where('outcome', 'in', ['due', 'breached'])
    .execute()
}

test('a handover does not restart the 15-day reply deadline, and the centre’s notification of the petitioner still counts', async (t) => {
  const {deps, send, take, rowOf, head, lastDocket} = await bothGroups(t)
  const silent = await send(accusation)
  const informed = await send({...accusation, title: 'อีกเรื่อง'})
  const {receivedOn} = await rowOf(silent.id)
  deps.clock.today = () => addDays(receivedOn, 10)
  await take(informed, 'telling', {what: 'progress', way: 'phone', words: 'รับเรื่องแล้ว'})
  for (const one of [informed, silent]) await take(one, 'handover', handing)
  const dueOn = addDays(receivedOn, 15)
  t.deepEqual(await answerBy(deps, 'complaint'), [{dueOn}])
  const {text} = await head.getJson(`/integrity/dockets/${(await lastDocket()).id}`)
  t.false(text.includes(addDays(receivedOn, 25)))
  t.true(text.includes(dueOn))
})

test('the 15-day reply deadline does not restart when HR refers a complaint to the centre', async (t) => {
  const {deps, nobody, write, matters, follow, clerk, lastDocket} = await bothGroups(t)
  const {code} = (await nobody.postJson('/report', {...complaintInput, ...namedComplainantInput})).json()
  const {receivedOn} = await lastDocket()
  deps.clock.today = () => addDays(receivedOn, 10)
  await write(toCentre)
  const dueOn = addDays(receivedOn, 15)
  t.deepEqual(await answerBy(deps, 'centre-matter'), [{dueOn}])
  t.is((await follow(code)).dueOn, dueOn)
  t.true((await clerk.getJson(`/damrongtham/matters/${(await matters())[0]?.id}`)).text.includes(dueOn))
  t.true((await clerk.get('/')).text.includes(`ครบกำหนด ${formatDay(dueOn, 'th', 'short')}`))

  await nobody.postJson('/report', {...complaintInput, ...namedComplainantInput, what: 'สอง'})
  deps.clock.today = () => addDays(receivedOn, 12)
  await write({kind: 'told', details: {what: 'progress'}})
  await write(toCentre)
  t.deepEqual(await answerBy(deps, 'centre-matter'), [{dueOn}])
})

test('people barred from reading a case stay barred when it moves from the centre to HR or from HR to the centre', async (t) => {
  const {nobody, send, take, write, matters, colleague, chief, governor, lastDocket, deps} = await bothGroups(t)
  await colleague('รอง รักงาน', ['deputy-governor'])
  const one = await send(accusation)
  await take(one, 'concern', {named: ['hr-head', 'head-of-office'], accused: 'รอง รักงาน'})
  await take(one, 'handover', handing)
  const docket = await lastDocket()
  t.is(docket.desk, 'governor')
  t.is((await deps.db.selectFrom('docketBar').select('id').where('docketId', '=', docket.id).execute()).length, 3)

  await nobody.postJson('/report', {...complaintInput, ...namedComplainantInput, named: ['governor']})
  await write(toCentre)
  const path = `/damrongtham/matters/${(await matters()).at(-1)?.id}`
  t.deepEqual([(await governor.get(path)).status, (await chief.get(path)).status], [404, 200])
})

test('a petition at the centre is hidden from relatives of the accused, just as a complaint case at HR is', async (t) => {
  const {send, take, head, chief, governor, accused} = await bothGroups(t)
  const entry = {kinship: 'spouse', relative: accused.name, neededFor: 'investigator', basis: 'แจ้งเอง'}
  await head.post(`/personnel/officials/${chief.officialId}/entries/family`, entry)
  const one = await send()
  await take(one, 'sorting', {end: 'ours', nature: 'complaint', topic: 'ที่ทำกิน', accused: accused.name})
  t.deepEqual([(await chief.get(one.address)).status, (await governor.get(one.address)).status], [404, 200])
})

test('a complaint that HR refers to the centre is hidden from a centre officer whom its text names', async (t) => {
  const {nobody, write, matters, colleague, clerk} = await bothGroups(t)
  const named = await colleague('สมปอง ทองดี', ['centre-officer'])
  await nobody.postJson('/report', {...complaintInput, ...namedComplainantInput, what: 'นายสมปอง ทองดี ไม่ยอมรับเรื่อง'})
  await write(toCentre)
  const path = `/damrongtham/matters/${(await matters()).at(-1)?.id}`
  t.deepEqual([(await named.get(path)).status, (await clerk.get(path)).status], [404, 200])
})

test('HR can neither reword nor withdraw a complaint that the centre handed over', async (t) => {
  const {send, take, head, lastDocket} = await bothGroups(t)
  await take(await send(accusation), 'handover', handing)
  const {id} = await lastDocket()
  for (const form of ['rewording', 'withdrawal'])
    t.is((await head.post(`/integrity/dockets/${id}/${form}`, {reason: 'บันทึกผิด'})).status, 409)
})
