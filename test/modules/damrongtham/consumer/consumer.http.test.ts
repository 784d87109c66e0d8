import test, {type ExecutionContext} from 'ava'
import {seedConsumerDisputes} from '#example/damrongtham/matter-progress.ts'
import {runComplianceCheck} from '#modules/compliance'
import {consumerNotices} from '#modules/damrongtham/consumer/consumer.ts'
import type {NewMatter} from '#modules/damrongtham/matter/matter.actions.ts'
import type {PetitionerIdentity} from '#modules/damrongtham/matter/petitioner.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {samplePetitioner, setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {loadServiceCounterTaskDeadlines, serveCentreOfficeOnDate} from '../../../support/modules/damrongtham/counter.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'

const sheet = {
  firmName: 'ร้านโขงการไฟฟ้า',
  goods: 'ตู้เย็น',
  price: '12,900',
  damage: 'ไม่เย็น',
  wish: 'ขอเงินคืน',
  evidenceComplete: 'yes',
  notices: [...consumerNotices],
  noticesToldOn: '4/1/2570',
  mayName: 'yes',
}
const invitation = (plannedOn: string) => ({plannedOn, beginsAt: '๙.๓๐', venue: 'ห้องไกล่เกลี่ย'})
const record = (heldOn: string, result: string) => ({heldOn, result, present: 'สองฝ่าย'})

async function dispute(
  t: ExecutionContext,
  entry: Partial<NewMatter> = {},
  identity: PetitionerIdentity = samplePetitioner,
) {
  const office = await setUpDamrongthamCentre(t)
  const matter = await office.matter({nature: 'consumer', ...entry}, identity)
  await matter.put({state: 'ours'})
  const at = `${matter.address}/consumer`
  const on = async (today: string) => {
    const {officer, deps} = await serveCentreOfficeOnDate(t, office, today)
    const send = (step: string, form: object) => officer.postJson(`${at}/${step}`, form)
    return {
      officer,
      deps,
      send,
      async take(step: string, form: object) {
        t.is((await officer.get(`${at}/${step}`)).status, 200, step)
        const answer = await send(step, form)
        t.is(answer.status, 200, answer.text)
        t.is((await officer.get(matter.address)).status, 200)
      },
      wrong: async (step: string, form: object) => Object.keys((await send(step, form)).json().error.fields),
      next: async () =>
        (await matter.page(officer)).next.flatMap(({name}: {name: string}) => name.match(/^consumer-(.*)/)?.[1] ?? []),
      dues: () => loadServiceCounterTaskDeadlines(deps, office, 'consumer.due.'),
      paper: async (name: string) => (await officer.get(`${at}/papers/${name}`)).text,
    }
  }
  return {...office, ...matter, at, on}
}

test('mediation that starts on 1 February ends on Sunday 2 May, and a dispute known to be unsettled on 3 May must be referred by 2 June', async (t) => {
  const {on, page} = await dispute(t)
  const february = await on('2027-02-01')
  await february.take('sheet', sheet)
  await february.take('invitation', invitation('1/2/2570'))
  await february.take('record', record('1/2/2570', 'again'))
  t.deepEqual(await february.dues(), {mediation: '2027-05-02'})
  t.deepEqual(await february.wrong('invitation', invitation('3/5/2570')), ['plannedOn'])
  t.deepEqual(await (await on('2027-05-02')).next(), ['invitation'])

  const may = await on('2027-05-03')
  t.deepEqual(await may.next(), ['unsettled'])
  await may.take('unsettled', {unsettledWhy: 'expired', unsettledKnownOn: '3/5/2570'})
  t.deepEqual(await may.dues(), {referral: '2027-06-02'})
  await runComplianceCheck(may.deps, {full: true})
  const results = may.deps.db
    .selectFrom('ruleResult')
    .select('outcome')
    .where('subject', '=', 'consumer-dispute')
    .orderBy('ruleId')
  t.deepEqual(
    (await results.execute()).map(({outcome}) => outcome),
    ['met', 'breached', 'due'],
  )
  await may.take('referral', {opinion: 'ควรคืนเงิน', referredOn: '3/5/2570'})
  t.regex(await may.paper('referral'), /ประธานคณะอนุกรรมการ[\s\S]*12,900 บาท[\s\S]*ไกล่เกลี่ยแล้ว 1 ครั้ง/)
  await may.take('outcome', {decidedOn: '3/5/2570', decision: 'ให้คืนเงิน'})
  t.is((await page(may.officer)).state, 'checked')
  t.deepEqual(await may.dues(), {})
})

test('missing notices and evidence become tasks, and a third mediation meeting is rejected', async (t) => {
  const {take, send, wrong, next, dues, paper} = await (await dispute(t)).on('2027-01-15')
  t.deepEqual(await wrong('sheet', {...sheet, firmName: '', firmTaxNumber: '123', boughtOn: '16/1/2570'}), [
    'firmName',
    'firmTaxNumber',
    'boughtOn',
  ])
  await take('sheet', {...sheet, evidenceComplete: '', notices: ['limitation']})
  t.deepEqual(await next(), ['sheet', 'evidence'])
  t.deepEqual(await dues(), {notices: '2027-01-04', evidence: '2027-02-03'})
  t.is((await send('sheet', {...sheet, version: 0})).status, 409, 'a second tab')
  await take('sheet', {...sheet, evidenceComplete: '', version: 1})
  await take('evidence', {evidenceWanted: 'ใบรับประกัน', evidenceAskedOn: '5/1/2570'})
  t.regex(await paper('evidence'), /ใบรับประกัน/)
  await take('evidence-came', {evidence: 'ใบรับประกัน'})
  await take('invitation', invitation('8/1/2570'))
  await take('invitation', invitation('11/1/2570'))
  t.regex(await paper('invitation?round=1'), /11 มกราคม พ.ศ. 2570 เวลา 09.30 น./)
  t.regex(await paper('invitation?round=1&edition=1'), /8 มกราคม/)
  await take('record', record('11/1/2570', 'again'))
  await take('invitation', invitation('14/1/2570'))
  t.deepEqual(await wrong('record', record('10/1/2570', 'again')), ['result', 'heldOn'])
  await take('record', record('14/1/2570', 'failed'))
  t.is((await send('invitation', invitation('20/1/2570'))).status, 409)
  t.deepEqual(await dues(), {referral: '2027-02-13'})
})

test('a settlement awaits notification of the petitioner; mediation statements are visible only to the centre and are hidden after a handover', async (t) => {
  const {on, page, put, governor, at, address: path, id} = await dispute(t)
  const {take, wrong, next, paper, officer, dues} = await on('2027-01-15')
  await take('sheet', sheet)
  await take('invitation', invitation('14/1/2570'))
  const offered = {...record('14/1/2570', 'agreed'), offer: 'ยอมลดครึ่งหนึ่ง'}
  t.deepEqual(await wrong('record', offered), ['mayRecord'])
  await take('record', {...offered, mayRecord: 'yes'})
  await take('agreement', {settledOn: '14/1/2570', terms: 'คืนหกพันบาท'})
  t.is((await page()).state, 'checked')
  t.regex(await paper('agreement'), /คืนหกพันบาท[\s\S]*\(นางบัวลา ผาสุข\)[\s\S]*ผู้รับมอบอำนาจ/)
  t.regex(await paper('record?round=1'), /ลับ[\s\S]*ยอมลด/)
  const above = (await governor.get(path)).text
  t.regex(above, /ร้านโขงการไฟฟ้า/)
  t.notRegex(above, /ยอมลด|หกพัน|บัวลา/)
  t.is((await governor.get(`${at}/papers/record?round=1`)).status, 403)
  t.is((await governor.postJson(`${at}/sheet`, sheet)).status, 403)

  await take('unsettled', {unsettledWhy: 'broken', unsettledKnownOn: '15/1/2570'})
  t.deepEqual(await next(), ['referral'])
  await put({state: 'handed-over'})
  for (const rest of ['sheet', 'papers/agreement']) t.is((await officer.get(`${at}/${rest}`)).status, 404)
  t.deepEqual(await dues(), {})
  t.notRegex((await governor.get(`/trail?subject=ConsumerDispute&id=${id}`)).text, /ร้านโขง/)
})

test('the buyer’s name is printed only with consent, each printing is audited, and the name is never stored in a document', async (t) => {
  const {on, deps} = await dispute(t, {}, {...samplePetitioner, name: 'บัวลา <b>&'})
  const {take, paper} = await on('2027-01-15')
  await take('sheet', sheet)
  await take('invitation', invitation('20/1/2570'))
  for (const name of ['notices', 'invitation?round=1']) t.regex(await paper(name), /บัวลา &lt;b&gt;&amp;/)
  t.regex(await paper('invitation?round=1&as=word'), /^PK/)
  await take('sheet', {...sheet, mayName: ''})
  t.notRegex(await paper('invitation?round=1'), /บัวลา/)
  const stored = await Promise.all(
    (['issuedPaper', 'eventPayload'] as const).map((table) => deps.db.selectFrom(table).selectAll().execute()),
  )
  t.notRegex(JSON.stringify(stored), /บัวลา/)
  const printed = deps.db.selectFrom('event').select('id').where('type', '=', 'damrongtham.consumer.printed')
  t.is((await printed.execute()).length, 3)

  const secret = await (await dispute(t, {petitionerKind: 'secret'})).on('2027-01-15')
  await secret.take('sheet', sheet)
  t.notRegex(await secret.paper('notices'), /บัวลา/)
})

test('redacting a third party also covers the dispute sheet and the mediation records', async (t) => {
  const {on, head, address: path} = await dispute(t)
  const {take} = await on('2027-01-15')
  await take('sheet', {...sheet, damage: 'ช่างสมหมายซ่อมไม่ได้'})
  await take('invitation', invitation('14/1/2570'))
  await take('record', {...record('14/1/2570', 'again'), present: 'สองฝ่ายและสมหมาย'})
  t.is((await head.post(`${path}/hiding`, {phrases: 'สมหมาย', reason: 'เจ้าตัวขอ'})).status, 303)
  t.notRegex((await head.get(path)).text, /สมหมาย/)
})

test('a consumer dispute in mediation can neither be merged into another petition nor closed as unsolved', async (t) => {
  const {on, head, address: path, id, matter, page} = await dispute(t)
  const {take} = await on('2027-01-15')
  await take('sheet', sheet)
  await take('invitation', invitation('14/1/2570'))
  t.false((await page(head)).next.some(({name}: {name: string}) => name === 'closing'))
  t.is((await head.post(`${(await matter()).address}/joining`, {ids: id})).status, 422)
  const ending = {outcome: 'not-solved', words: 'ร้านไม่ยอม', elsewhere: 'ศาล', version: '2'}
  t.is((await head.post(`${path}/closing`, ending)).status, 422)
  await take('record', record('14/1/2570', 'failed'))
  t.is((await head.post(`${path}/closing`, ending)).status, 303)
})

test('the demo data includes disputes with every outcome', async (t) => {
  const {deps, matter, bySystem} = await setUpDamrongthamCentre(t)
  const all = []
  for (let count = 0; count < 6; count++) all.push(await matter({nature: 'consumer', receivedOn: '2026-12-01'}))
  for (const {put} of all) await put({state: 'ours'})
  const rows = await deps.db.selectFrom('matter').selectAll().orderBy('number').execute()
  await bySystem((tx) => seedConsumerDisputes(tx, deps, rows))
  const states = await Promise.all(all.map(async ({page}) => (await page()).state))
  t.deepEqual(states, ['checked', 'ours', 'ours', 'ours', 'checked', 'ours'])
})

test('a dispute is proposed to its committee with the names of the people whom its matter concerns', async (t) => {
  const {on, deps, province, id, address: path} = await dispute(t)
  const {take, officer} = await on('2027-01-15')
  await take('sheet', sheet)
  await take('invitation', invitation('14/1/2570'))
  await take('record', record('14/1/2570', 'failed'))
  await take('referral', {opinion: 'ควรคืนเงิน', referredOn: '15/1/2570'})
  await insertTestOfficial(deps, province, {firstName: 'หุ้นส่วน', surname: 'ของร้าน'})
  const {version} = await deps.db.selectFrom('matter').select('version').executeTakeFirstOrThrow()
  await postAcceptedForm(t, officer, `${path}/concern`, {accused: 'หุ้นส่วน ของร้าน', version: String(version)})
  const committeeId = await insertTestCommittee(deps, province, {kind: 'fact-finding'})
  await postAcceptedForm(t, officer, '/meetings/offers', {subject: 'ConsumerDispute', ids: id, committeeId})
  const {concerned} = await deps.db.selectFrom('agendaOffer').select('concerned').executeTakeFirstOrThrow()
  t.regex(concerned, /ร้านโขงการไฟฟ้า.*หุ้นส่วน ของร้าน/)
  await take('sheet', {...sheet, firmName: 'นายเจ้าของ ตัวจริง'})
  const corrected = await deps.db.selectFrom('agendaOffer').select('concerned').executeTakeFirstOrThrow()
  t.regex(corrected.concerned, /^[^ร]*นายเจ้าของ ตัวจริง.*หุ้นส่วน ของร้าน/, 'the list follows a corrected business')
})
