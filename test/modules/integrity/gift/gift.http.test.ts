import test, {type ExecutionContext} from 'ava'
import {anonymousActor, buildAbility, can, grantProvinceKey, type Mandate, mandateAgencyKey, translator} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {findGiftPolicyDeclarationDate} from '#modules/integrity'
import {giftAbilities} from '#modules/integrity/gift/gift.ts'
import {wordMediaType} from '#services/documents'
import {runJobs} from '#services/jobs'
import {collectYearlyReportGenerators} from '#services/live-pages'
import type {Client} from '../../../support/app.ts'
import {readListedResults} from '../../../support/modules/compliance/results.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {listStoredFileIds, samplePngUpload} from '../../../support/services/attachments.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'
import {depsWithToday} from '../../compliance/support.ts'

const silk = {
  what1: 'ผ้าไหม',
  value1: '3,000.01',
  giver: 'บริษัท โขงทองก่อสร้าง จำกัด',
  giverIs: 'connected',
  receivedOn: '1/1/2570',
  occasion: 'ปีใหม่',
}

async function giftOffice(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, province: provinceId} = office
  const official = await office.colleague('ซื่อ ตรงดี')
  async function report(who: Client = official, more: Record<string, string> = {}) {
    const {status, location, text} = await who.post('/integrity/gifts/new', {...silk, ...more})
    t.is(status, 303, text)
    const path = location ?? ''
    const page = async () => (await who.getJson(path)).json()
    const send = async (by: Client, step: string, fields: object) =>
      by.postJson(`${path}/${step}`, {version: (await page()).version, ...fields})
    return {address: path, page, send}
  }
  const live = async (name: string, fiscalYear = 2570) =>
    collectYearlyReportGenerators(deps).get(name)?.({
      deps,
      db: deps.db,
      provinceId,
      fiscalYear,
      on: '2027-01-15',
      t: translator('th'),
    })
  const results = async () => {
    await runJobs(deps)
    return deps.db.selectFrom('ruleResult').select(['outcome', 'dueOn']).where('subject', '=', 'gift-report').execute()
  }
  return {...office, official, report, live, results}
}

const asks = async (who: Client, text: string) => (await who.get('/')).text.includes(text)

test('a gift above the customary limit is reported, ordered to be returned, returned and closed', async (t) => {
  const {official, governor, report, results} = await giftOffice(t)
  const {address: path, page, send} = await report(official, {value1: '3,000', what2: 'บัตร <b>', value2: '0.01'})
  t.deepEqual(await results(), [{outcome: 'due', dueOn: '2027-02-14'}])
  t.true(await asks(governor, 'วินิจฉัยรายงานการรับของขวัญ'))
  t.deepEqual(listInvalidFields(await send(governor, 'decision', {ruling: 'kept'})), ['ruling'])
  t.is((await send(governor, 'decision', {ruling: 'returned'})).status, 200)
  t.is((await send(governor, 'decision', {ruling: 'handed-over'})).status, 409)
  t.is((await send(official, 'edit', silk)).status, 409)
  t.true(await asks(official, 'ส่งคืนของขวัญแก่ผู้ให้'))
  t.truthy(await findTodayTaskLinkingTo(official, `${path}/settlement`))
  const wrong = await send(official, 'settlement', {outcome: 'handed-over', settledOn: '31/12/2569'})
  t.deepEqual(listInvalidFields(wrong), ['settledOn', 'settledWords'])
  await send(official, 'settlement', {outcome: 'returned', settledOn: '15/1/2570'})
  t.like(await page(), {state: 'closed', amount: 300_001, main: null})
  t.like(await results(), [{outcome: 'met'}])
  t.regex(
    (await official.get(`${path}/print`)).text,
    /นายซื่อ ตรงดี.*บัตร &lt;b&gt;.*3,000\.01.*นายเกรียง.*<p>ผู้ว่าราชการ.*ส่งคืนผู้ให้แล้ว/s,
  )
  t.is((await official.get(`${path}/print?as=word`)).headers.get('content-type'), wordMediaType)
})

test('the deadline to return a gift starts at the ruling, and missing it is reported as a departure from practice, not a breach of law', async (t) => {
  const {deps, official, officer, governor, report, results} = await giftOffice(t)
  const {address: path, send} = await report(official, {receivedOn: '13/1/2570'})
  await send(governor, 'decision', {ruling: 'returned'})
  await send(official, 'settlement', {outcome: 'returned', settledOn: '15/1/2570'})
  await results()
  const returnedOn = async (settledOn: string) => {
    await deps.db.updateTable('gift').set({decidedOn: '2027-01-20', settledOn}).execute()
    await runComplianceCheck(depsWithToday(deps, '2027-03-01'), {full: true})
    return readListedResults(officer, '/compliance/results?subject=gift-report')
  }
  t.like(await returnedOn('2027-02-16'), [{outcome: 'met'}])
  t.like(await returnedOn('2027-02-20'), [{outcome: 'breached', missed: true, dueOn: '2027-02-19'}])
  t.notRegex((await official.get(path)).text, /ไม่เป็นไปตามเกณฑ์/)
})

test('a gift ordered to be handed over cannot be closed as returned, but a gift that cannot be returned can be handed over', async (t) => {
  const {official, governor, report} = await giftOffice(t)
  const done = {settledOn: '15/1/2570', settledWords: 'ผู้ให้ไม่รับคืน มอบให้ฝ่ายพัสดุ'}
  for (const ruling of ['handed-over', 'returned']) {
    const {address: path, page, send} = await report()
    await send(governor, 'decision', {ruling})
    if (ruling === 'handed-over') {
      t.deepEqual(listInvalidFields(await send(official, 'settlement', {...done, outcome: 'returned'})), ['outcome'])
      t.notRegex((await official.get(`${path}/settlement`)).text, /value="returned"/)
    }
    await send(official, 'settlement', {...done, outcome: 'handed-over'})
    t.is((await page()).state, 'closed')
  }
})

test('the printed report offers only the decisions that can be recorded', async (t) => {
  const {official, report} = await giftOffice(t)
  const offered = async (value1: string) =>
    (await official.get(`${(await report(official, {value1})).address}/print`)).text.match(/(?<=\) )ให้(ส่ง|รับ)/g)
  t.deepEqual(await offered('3,000'), ['ให้ส่ง', 'ให้ส่ง', 'ให้รับ'])
  t.deepEqual(await offered('3,000.01'), ['ให้ส่ง', 'ให้ส่ง'])
})

test('a low-value gift or a gift from a relative may be kept, and the report of an already returned gift is closed as soon as it is ruled on', async (t) => {
  const {official, governor, report} = await giftOffice(t)
  for (const more of [{value1: '3,000'}, {giverIs: 'relative'}] as Record<string, string>[]) {
    const {page, send} = await report(official, more)
    await send(governor, 'decision', {ruling: 'kept'})
    t.is((await page()).state, 'closed')
  }
  const {page, send} = await report()
  await send(official, 'settlement', {outcome: 'returned', settledOn: '2/1/2570'})
  t.is((await page()).state, 'reported')
  t.deepEqual(listInvalidFields(await send(governor, 'decision', {ruling: 'handed-over'})), ['ruling'])
  await send(governor, 'decision', {ruling: 'returned'})
  t.is((await page()).state, 'closed')
})

test('the deadline for a gift to a family member runs from when the official learnt of it, and a withdrawn report has no deadline', async (t) => {
  const {official, report, results, live} = await giftOffice(t)
  const family = {receivedOn: '1/11/2569', receiver: 'นางดี ตรงดี', relation: 'มารดา'}
  const {address: path, send} = await report(official, family)
  t.like(await results(), [{outcome: 'undecided'}])
  await send(official, 'edit', {...silk, ...family, knownOn: '10/1/2570'})
  t.deepEqual(await results(), [{outcome: 'due', dueOn: '2027-02-14'}])
  const stale = await official.post(`${path}/edit`, {...silk, occasion: 'อีกแท็บ', version: '1'})
  t.true(stale.status === 409 && stale.text.includes('อีกแท็บ'))
  await send(official, 'withdrawal', {reason: 'ส่งซ้ำ'})
  t.deepEqual(await results(), [])
  t.regex(JSON.stringify(await live('gift-report')), /ไม่มีรายงาน/)
})

test('an invalid gift report shows all its errors at once and expands the collapsed sections that contain them', async (t) => {
  const {official} = await giftOffice(t)
  const typed = {what3: 'ปากกา', receivedOn: '16/1/2570', relation: 'บุตร', agencyId: 'x'}
  t.deepEqual(
    listInvalidFields(await official.postJson('/integrity/gifts/new', typed)).sort(),
    'agencyId giver giverIs occasion receivedOn receiver value1 value3 what1'.split(' '),
  )
  const {text} = await official.post('/integrity/gifts/new', typed)
  t.true(text.includes('value="ปากกา"'))
  t.is(text.match(/<details class="past" open>/g)?.length, 2)
})

test('no one rules on their own gift, and the governor’s report goes to the ministry', async (t) => {
  const {governor, head, officer, report} = await giftOffice(t)
  const answer = {ruling: 'handed-over', decidedByName: 'ปลัดกระทรวงมหาดไทย', decidedOn: '15/1/2570'}
  t.is((await (await report(head)).send(head, 'paper-decision', answer)).status, 403)
  const {page, send} = await report(governor)
  t.is((await send(governor, 'decision', answer)).status, 403)
  t.is((await send(officer, 'paper-decision', answer)).status, 409)
  t.true(await asks(officer, 'เสนอรายงานการรับของขวัญต่อกระทรวง'))
  await send(officer, 'sending', {sentUpTo: answer.decidedByName, sentUpLetter: 'มห 0017/1', sentUpOn: '15/1/2570'})
  t.deepEqual(listInvalidFields(await send(officer, 'paper-decision', {...answer, decidedByName: governor.name})), [
    'decidedByName',
  ])
  await send(officer, 'paper-decision', answer)
  t.is((await page()).state, 'decided')
  t.regex(JSON.stringify((await page()).history), /มห 0017\/1/)
})

test('an acting governor can rule on neither their own gift nor the governor’s, and a delegate can rule on none', (t) => {
  const decides = (kind: Mandate['kind']) => {
    const mandate: Mandate = {
      id: 'm',
      kind,
      office: 'governor',
      position: '',
      matters: null,
      limit: null,
      agencyIds: ['p'],
    }
    const reach = new Map([[grantProvinceKey(mandateAgencyKey(mandate, 'p')), ['p']]])
    const actor = {
      ...anonymousActor,
      kind: 'account' as const,
      accountId: 'he',
      officialId: 'his',
      mandates: [mandate],
    }
    const gift = {unitId: 'p', accountId: 'other', officialId: null, ofGovernor: 0}
    return [gift, {...gift, accountId: 'he'}, {...gift, officialId: 'his'}, {...gift, ofGovernor: 1}].map((row) =>
      can(buildAbility([giftAbilities], actor, reach), 'decide', 'Gift', row),
    )
  }
  t.deepEqual(decides('acting-for'), [true, false, false, false])
  t.deepEqual(decides('delegated'), [false, false, false, false])
})

test('only the reporter, the governor and HR can see a gift report, its attachment or its compliance result', async (t) => {
  const {deps, official, governor, officer, colleague, results, live} = await giftOffice(t)
  const sent = await official.upload('/integrity/gifts/new', silk, {
    field: 'files',
    name: 'a.pdf',
    bytes: sampleFileBytes.pdf,
  })
  await results()
  const {id} = await deps.db.selectFrom('file').select('id').executeTakeFirstOrThrow()
  const own = [sent.location ?? '', `${sent.location}/print`, `/files/${id}`]
  for (const who of [official, governor, officer]) for (const path of own) t.is((await who.get(path)).status, 200, path)
  const roles = [
    'administrator',
    'deputy-governor',
    'front-office',
    'head-of-office',
    'chief-auditor',
    'unit-head',
  ] as const
  const other = await colleague('หลาย หน้าที่', [...roles, 'agency-hr-clerk'])
  for (const path of own) t.is((await other.get(path)).status, 404, path)
  const rule = '/compliance/rules/prime-minister/gift-reported'
  for (const path of ['/', '/integrity/gifts', '/trail', '/compliance/results', rule])
    t.notRegex((await other.get(path)).text, /ผ้าไหม|โขงทอง/, path)
  t.regex((await officer.get('/compliance/results')).text, /ผ้าไหม/)
  const published = JSON.stringify(await live('gift-report'))
  t.regex(published, /ของกำนัล 1 ครั้ง/)
  t.notRegex(published, /ผ้าไหม|โขงทอง|ซื่อ/)
})

test('a year’s No Gift Policy is declared by the governor’s signature, and everyone can then read it', async (t) => {
  const {deps, province, official, officer, governor, live} = await giftOffice(t)
  const list = '/integrity/gift-policies'
  const propose = (text: string) => officer.post(`${list}/new`, {fiscalYear: '2570', words: text, route: 'governor'})
  const first = await propose('ร่างแรก')
  t.is((await propose('ซ้ำ')).status, 409)
  t.deepEqual((await official.getJson(list)).json().items, [])
  await governor.postJson(`${first.location}/signature`, {outcome: 'return', returnTo: '0', words: 'แก้', version: 1})
  t.deepEqual([await findGiftPolicyDeclarationDate(deps.db, province, 2570), await live('gift-policy')], [null, null])
  await governor.postJson(`${(await propose('งดรับ งดให้')).location}/signature`, {outcome: 'approve', version: 1})
  t.is(await findGiftPolicyDeclarationDate(deps.db, province, 2570), '2027-01-15')
  t.regex(JSON.stringify(await live('gift-policy')), /งดรับ งดให้.*นายเกรียง.*มาตรา 128/)
  t.is(await live('gift-policy', 2569), null)
  const {items} = (await officer.getJson(list)).json()
  t.is(items.length, 1)
  t.regex((await official.get(items[0].href)).text, /ประกาศจังหวัดมุกดาหาร.*งดรับ งดให้.*15 มกราคม.*นายเกรียง/s)
})

test('a gift reported on paper by an official without an account is recorded, and each step can be corrected separately', async (t) => {
  const {deps, officer, official, province} = await giftOffice(t)
  const form = `/integrity/gifts/officials/${await insertTestOfficial(deps, province)}/from-paper`
  t.is(await submitWithReason(official, form), 404)
  t.is(await submitWithReason(officer, `/integrity/gifts/officials/${officer.officialId}/from-paper`), 404)
  t.is((await officer.post(form, {...silk, doneOn: '31/12/2569'})).status, 422)
  const path = (await officer.post(form, {...silk, doneOn: '4/1/2570'})).location ?? ''
  t.is((await official.get(path)).status, 404)
  t.is(
    await submitWithReason(officer, `${path}/paper-decision`, {
      ruling: 'returned',
      decidedByName: 'นายวิชัย ปกครองดี',
      decidedOn: '6/1/2570',
    }),
    303,
  )
  t.is(await submitWithReason(officer, `${path}/settlement`, {outcome: 'returned', settledOn: '7/1/2570'}), 303)
  t.is(await submitWithReason(officer, `${path}/correction`, {value1: '5,000'}), 303)
  const mark = await readLastActionSignedOnPaper(officer, path)
  t.is(await submitWithReason(officer, mark.correct, {doneOn: '7/1/2570'}), 422)
  t.is(await submitWithReason(officer, mark.correct, {doneOn: '5/1/2570'}), 303)
  t.is(await submitWithReason(officer, `${path}/mistake`, {step: 'ruling'}), 303)
  t.like(await deps.db.selectFrom('gift').selectAll().executeTakeFirstOrThrow(), {
    accountId: null,
    reportedOn: '2027-01-05',
    amount: 500_000,
    state: 'reported',
    ruling: null,
    outcome: 'returned',
  })
  t.is(await submitWithReason(officer, `${path}/mistake`, {step: 'settlement'}), 303)
  t.is(await submitWithReason(officer, mark.withdraw), 303)
  t.like(await deps.db.selectFrom('gift').selectAll().executeTakeFirstOrThrow(), {state: 'withdrawn', outcome: null})
})

test('only the governor can withdraw a ruling that the governor made on screen', async (t) => {
  const {deps, officer, official, governor, report} = await giftOffice(t)
  const {address: path, send} = await report(official, {value1: '300'})
  await send(governor, 'decision', {ruling: 'kept'})
  for (const who of [officer, official])
    t.deepEqual(listInvalidFields(await send(who, 'mistake', {step: 'ruling', reason: 'ผิด'})), ['step'])
  t.is(await submitWithReason(official, `${path}/correction`), 403)
  t.is(await submitWithReason(officer, `${path}/correction`, {value1: '30,000'}), 409)
  t.is(await submitWithReason(governor, `${path}/mistake`, {step: 'ruling'}), 303)
  t.is(await submitWithReason(official, `${path}/withdrawal`), 303)
  t.is(await submitWithReason(official, `${path}/mistake`, {step: 'withdrawal'}), 303)
  t.like(await deps.db.selectFrom('gift').selectAll().executeTakeFirstOrThrow(), {state: 'reported', outcome: null})
})

test('a No Gift Policy signed on paper is recorded with its date, and can be corrected and withdrawn', async (t) => {
  const {deps, officer, official, province} = await giftOffice(t)
  const form = '/integrity/gift-policies/from-paper'
  const paper = {fiscalYear: '2570', words: 'งดรับ', doneOn: '25/10/2569', signer: 'นายวิชัย ปกครองดี'}
  t.is((await sendWithScan(official, form, paper)).status, 403)
  t.deepEqual(listInvalidFields(await officer.postJson(form, {...paper, fiscalYear: '2569'})).sort(), [
    'doneOn',
    'scans',
  ])
  t.is((await sendWithScan(officer, form, paper)).status, 303)
  const [{href}] = (await officer.getJson('/integrity/gift-policies')).json().items
  const mark = await readLastActionSignedOnPaper(officer, href)
  t.is(await submitWithReason(official, mark.correct), 404)
  t.is(await submitWithReason(officer, mark.correct, {doneOn: '15/10/2569', signer: 'นายวิชิต ปกครองดี'}), 303)
  t.is(await findGiftPolicyDeclarationDate(deps.db, province, 2570), '2026-10-15')
  t.regex((await official.get(`${href}/print`)).text, /15 ตุลาคม.*วิชิต/s)
  t.is(await submitWithReason(officer, mark.withdraw), 303)
  t.is(await findGiftPolicyDeclarationDate(deps.db, province, 2570), null)
  t.notRegex((await officer.get(`${href}/print`)).text, /วิชิต/)
})

test('the record of sending a gift report to the ministry can be withdrawn even after the ruling, and out-of-order dates are rejected', async (t) => {
  const {deps, officer, governor, report} = await giftOffice(t)
  const {address: path, send} = await report(governor)
  await deps.db.updateTable('gift').set({reportedOn: '2027-01-05'}).execute()
  const sendUp = (sentUpOn: string) =>
    send(officer, 'sending', {sentUpTo: 'ปลัดกระทรวง', sentUpLetter: 'มห 1', sentUpOn})
  const rule = (decidedOn: string) =>
    send(officer, 'paper-decision', {ruling: 'returned', decidedByName: 'ปลัดกระทรวง', decidedOn})
  await sendUp('6/1/2570')
  t.deepEqual(listInvalidFields(await rule('5/1/2570')), ['decidedOn'])
  await rule('8/1/2570')
  t.deepEqual(listInvalidFields(await send(governor, 'mistake', {step: 'sending', reason: 'ผิด'})), ['step'])
  t.is(await submitWithReason(officer, `${path}/mistake`, {step: 'sending'}), 303)
  t.like(await deps.db.selectFrom('gift').selectAll().execute(), [
    {state: 'decided', sentUpOn: null, sentUpLetter: null},
  ])
  for (const day of ['4/1/2570', '9/1/2570']) t.deepEqual(listInvalidFields(await sendUp(day)), ['sentUpOn'])
  t.is((await sendUp('8/1/2570')).status, 200)
  t.is(await submitWithReason(officer, `${path}/correction`, {receivedOn: '6/1/2570'}), 422)
  t.is(await submitWithReason(officer, `${path}/settlement`, {outcome: 'returned', settledOn: '3/1/2570'}), 303)
  t.is(await submitWithReason(officer, `${path}/correction`, {receivedOn: '4/1/2570'}), 422)
  t.is(await submitWithReason(officer, `${path}/correction`, {receivedOn: '3/1/2570'}), 303)
})

test('the correction form can remove a gift’s wrong attachment, but not the scan of its paper report', async (t) => {
  const {deps, officer, official} = await giftOffice(t)
  const form = `/integrity/gifts/officials/${official.officialId}/from-paper`
  const path = (await sendWithScan(officer, form, {...silk, doneOn: '4/1/2570'})).location
  await sendWithScan(officer, `${path}/settlement`, {outcome: 'returned', settledOn: '5/1/2570'}, [samplePngUpload])
  const [scan = '', wrong = ''] = await listStoredFileIds(deps)
  t.regex((await officer.get(`${path}/correction`)).text, /wrong\.png/)
  t.is(await submitWithReason(officer, `${path}/correction`, {wrongScans: scan}), 422)
  t.is(await submitWithReason(officer, `${path}/correction`, {wrongScans: wrong}), 303)
  t.deepEqual(await listStoredFileIds(deps), [scan])
})
