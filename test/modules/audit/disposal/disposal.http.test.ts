import test from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {buildAuditUnitWorkSummary, loadAuditUnitWorkRecords} from '#modules/audit'
import {recordDistribution} from '#modules/audit/fieldwork/report/distribution.actions.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {loadModuleRoutes} from '#web'
import {buildTextUpload} from '../../../support/modules/audit/answers.ts'
import {auditRetentionExpiredOn, setUpAuditDisposals} from '../../../support/modules/audit/audit-disposals.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {
  engagementLifecycleStages,
  setUpEngagementWithUsers,
  submitLinkedForm,
  today,
} from '../../../support/modules/audit/engagement-walk.ts'
import {submitTortStep} from '../../../support/modules/audit/external-findings.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../support/modules/audit/follow-up.ts'
import {insertTestLedger} from '../../../support/modules/audit/ledgers.ts'
import {createEngagementInState, workingPaperInput} from '../../../support/modules/audit/working-papers.ts'
import {privacyRootPath} from '../../../support/modules/privacy/disposals.ts'
import {dumpRowsByTable, findTablesContaining} from '../../../support/modules/privacy/remains.ts'
import {engagementSampleInput, setUpAssessmentWithAssessor} from '../../../support/modules/quality/assessors.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {workbookWithLayouts} from '../../../support/services/sent-tables.ts'

const word = 'ควายเผือก'
const closed = {state: 'closed', closedOn: '2027-01-15'} as const
const gone = /ถูกทำลายตามบัญชีที่ได้รับอนุมัติเมื่อวันที่ 16 ม.ค. 2580/

/** Texts that users enter during the standard test audit. */
const typed = [
  'ซื้อซ้ำ',
  'ตรวจรับครบถ้วน',
  'มห 0017.6/',
  'สัญญาจ้าง',
  'ตรวจสัญญา',
  'ใบสำคัญ',
  'ก.pdf',
  'เรียกเงินคืน',
  'ระบุจำนวนเงิน',
  'ควรปรับปรุง',
  'หัวหน้ากลุ่มงานบัญชี',
]

test('destroying an audit removes all of its text, including manually deleted records, and leaves no way to reach it', async (t) => {
  t.timeout(60_000)
  const office = await setUpEngagementWithUsers(t)
  const {deps, people, engagement, made} = office
  const {chief, auditor, contact, peer, hr} = people
  for (const {state, come} of engagementLifecycleStages) {
    await come(t, office)
    if (state !== 'fieldwork') continue
    await submitLinkedForm(t, auditor, `${engagement}/team/impairments/new`, {what: word, declaredOn: '1/1/2570'})
    const {id} = await deps.db.selectFrom('impairment').select('id').executeTakeFirstOrThrow()
    await submitLinkedForm(t, auditor, `${engagement}/team/impairments/${id}/end`, {
      endedOn: '2/1/2570',
      endReason: word,
    })
    const paper = await postAndAssertAccepted(t, auditor, `${engagement}/papers`, {
      ...workingPaperInput,
      title: word,
      reference: 'Z-1',
    })
    // The deleted paper's file stays behind, because another paper shares it.
    const shared = buildTextUpload(`${word}.txt`)
    const kept = await postAndAssertAccepted(t, auditor, `${engagement}/papers`, {
      ...workingPaperInput,
      reference: 'Z-2',
    })
    for (const each of [paper, kept])
      t.is((await auditor.client.upload(`${each}/evidence`, {}, {...shared, field: 'file'})).status, 303)
    for (const [who, step] of [
      [auditor, 'signature'],
      [chief, 'review'],
    ] as const)
      await postAndAssertAccepted(t, who, `${kept}/${step}`, {version: String((await readPageJson(who, kept)).version)})
    await postAndAssertAccepted(t, auditor, (await readPageJson(auditor, paper)).evidence[0].removal.action)
    await postAndAssertAccepted(t, auditor, `${paper}/removal`, {})
    const bytes = workbookWithLayouts({
      headings: ['เลขที่เอกสาร', 'วันที่', 'ผู้รับเงิน', 'จำนวนเงิน'],
      rows: [['ฎ.1', {date: '2026-10-05'}, word, 1]],
    })
    const file = {field: 'file', name: `${word}.xlsx`, bytes}
    const upload = () => auditor.client.upload(`${engagement}/ledgers/new`, {kind: 'payments', title: word}, file)
    const [, mistaken] = [await upload(), await upload()]
    await runJobs(deps)
    await postAndAssertAccepted(t, auditor, `${mistaken.location}/removal`, {})
  }
  await runJobs(deps)
  for (const each of [word, ...typed]) t.notDeepEqual(await findTablesContaining(deps, each), [], each)
  for (const table of ['signOff', 'followUp'] as const)
    await t.throwsAsync(deps.db.deleteFrom(table).execute(), {message: /append-only/})
  const {on, offered, destroyed} = await setUpAuditDisposals(t, office)
  on('2037-01-15')
  t.deepEqual(await offered(), [])
  on(auditRetentionExpiredOn)
  t.deepEqual(await destroyed(), ['destroyed'])

  for (const each of [word, ...typed]) t.deepEqual(await findTablesContaining(deps, each), [], each)
  for (const table of ['file', 'fileChunk', 'sentTable', 'ledgerRow', 'searchEntry'] as const)
    t.deepEqual(await deps.db.selectFrom(table).selectAll().execute(), [], table)
  t.deepEqual((await verifyTrail(deps)).problems, [])
  t.deepEqual(await offered(), [])

  const notice = `/audits/${idFromPath(engagement)}`
  for (const [who, path] of [
    [auditor, engagement],
    [contact, notice],
  ] as const) {
    const {text} = await who.client.get(path)
    t.regex(text, gone)
    t.is(text.includes('หัวหน้าตรวจสอบ'), who === auditor, 'its history')
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  for (const who of [contact, peer, hr]) t.is((await who.client.get(engagement)).status, 404)
  t.is((await hr.client.get(notice)).status, 404)

  const before = (await dumpRowsByTable(deps)).get('event')
  const below = (await loadModuleRoutes(deps)).stack.filter(({path}) =>
    /^\/audit\/(engagements\/:id\/|findings\/:id)/.test(String(path)),
  )
  t.true(below.length > 150)
  for (const {path, methods} of below) {
    const id = String(path).includes('engagements') ? idFromPath(engagement) : (made.finding ?? '')
    const pagePath = String(path).replace(':paper/', 'report/').replace(/:\w+/g, id)
    const {status} = await (methods.includes('GET') ? chief.client.get(pagePath) : chief.client.post(pagePath, {}))
    t.true([404, 409, 422].includes(status), `${methods} ${path} ${status}`)
  }
  const sent = {recipients: [], others: word, letter: 'ก', sentOn: auditRetentionExpiredOn, way: 'letter'} as never
  await t.throwsAsync(
    transact(deps, chief.caller, (tx) =>
      recordDistribution(tx, deps, idFromPath(engagement), 'follow-up-report', sent),
    ),
    {message: /distribution.problem.over/},
  )
  t.deepEqual((await dumpRowsByTable(deps)).get('event'), before)

  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const period = `/audit/findings/report?from=${today}&to=${today}`
  const past = [
    '/audit/schedule?year=2570',
    '/audit/schedule/comparison?year=2570',
    '/audit/quality/monitoring/2570-2',
    '/audit/quality?on=2027-01-15',
  ]
  for (const page of [report, `${report}/print`, period, ...past])
    t.regex((await chief.client.get(page)).text, /ถูกทำลายแล้ว ตัวเลขนี้จึงไม่รวม/, page)
  t.notRegex((await chief.client.get('/audit/quality')).text, /ตัวเลขนี้จึงไม่รวม/)
  const measured = async (quarter: string, name: string) =>
    (await readPageJson(chief, `/audit/quality/monitoring/${quarter}`)).measures.find(
      ({id}: {id: string}) => id === name,
    ).groups
  t.like(await measured('2571-1', 'planCarriedOut'), [{tone: 'good'}])
  t.deepEqual(await measured('2570-2', 'papersReviewed'), [])
  const {begun} = buildAuditUnitWorkSummary(
    await loadAuditUnitWorkRecords(deps.db, office.unit, '2027-01-01', auditRetentionExpiredOn),
    '2027-01-01',
    auditRetentionExpiredOn,
  )
  t.deepEqual(begun, [])
  for (const kind of ['compliance.check', 'search.index']) await scheduleJob(deps.db, {kind})
  await runJobs(deps)
  for (const table of ['ruleResult', 'ruleResultPast'] as const)
    t.deepEqual(
      await deps.db
        .selectFrom(table)
        .select('id')
        .where('subjectId', 'in', [idFromPath(engagement), made.finding ?? ''])
        .execute(),
      [],
    )
})

test('a cancelled audit’s retention period starts when its last finding or tort case ends', async (t) => {
  const office = await setUpAuditedAgency(t)
  const {deps, chief, engagementId, issued, bring} = office
  const {on, offered, approved} = await setUpAuditDisposals(t, office)
  const id = await issued({damage: '100'})
  const finding = `/audit/findings/${id}`
  await bring({state: 'cancelled', cancelledOn: '2027-01-15'})
  const end = (changes: object) =>
    writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set(changes).execute())
  on('2047-01-01')
  t.deepEqual(await offered(), [], 'its finding is open')
  await submitTortStep(t, chief, finding, 'reported', {onDay: '15/1/2570', amount: '100', occurredOn: '1/3/2569'})
  await end({state: 'closed', closedOn: '2028-01-15'})
  t.deepEqual(await offered(), [], 'its tort case is open')
  on('2029-01-15')
  await submitTortStep(t, chief, finding, 'closed', {onDay: '15/1/2572', words: word})
  on('2039-01-15')
  t.deepEqual(await offered(), [])
  on('2039-01-16')
  t.deepEqual(await offered(), [engagementId])
  const list = await approved()
  await submitLinkedForm(t, chief, `${finding}/tort/withdrawal`, {reason: 'บันทึกผิด'})
  t.deepEqual(await list.destroy(), ['changed'])
  t.is((await chief.client.get(finding)).status, 200)
})

test('an audit cannot be destroyed while a legal hold covers its reference number, all audits, or a person who is named in it or worked on it', async (t) => {
  const office = await setUpAuditInFieldwork(t)
  const {deps, chief, auditor, staff, unit, engagementId, add, bring} = office
  const {on, offered, hold} = await setUpAuditDisposals(t, office)
  const dpo = await staff('privacy-officer', 'ผู้คุ้มครองข้อมูล')
  await add({owner: 'นายบุญมา ดีงาม'})
  await insertTestLedger(deps, {id: engagementId, unitId: unit}, 'payments', [{party: 'นางบัว ริมโขง', amount: 1}])
  await bring({state: 'cancelled', cancelledOn: '2027-01-15'})
  on(auditRetentionExpiredOn)
  const {firstName, surname} = await deps.db
    .selectFrom('official')
    .selectAll()
    .where('id', '=', auditor.caller.actor.officialId ?? '')
    .executeTakeFirstOrThrow()
  for (const [who, scope, fields] of [
    [chief, 'record', {kind: 'audit', reference: '๑/2570'}],
    [dpo, 'kind', {kind: 'audit'}],
    [dpo, 'person', {person: 'บุญมา ดีงาม'}],
    [dpo, 'person', {person: 'บัว ริมโขง'}],
    [dpo, 'person', {person: `${firstName} ${surname}`}],
  ] as const) {
    const held = await hold(who.client, scope, fields)
    t.deepEqual(await offered(), [], JSON.stringify(fields))
    await held.release()
  }
  await hold(dpo.client, 'person', {person: 'คนอื่น ไม่เกี่ยว'})
  t.deepEqual(await offered(), [engagementId])
  for (const who of [auditor, dpo]) t.is((await who.client.get(`${privacyRootPath}/retention/audit/list`)).status, 404)
  const asked = (reference: string) =>
    dpo.client.postJson(`${privacyRootPath}/holds/new/record`, {kind: 'audit', reference, reason: 'ก'})
  t.deepEqual((await asked('1/2570')).text, (await asked('9/2570')).text)
})

test('the Chief of the Provincial Office, as an auditee, cannot see or sign the disposal lists and legal holds of audits', async (t) => {
  const office = await setUpAuditInFieldwork(t)
  const {chief, governor, bring} = office
  const {on, listed, hold, head} = await setUpAuditDisposals(t, office)
  await bring({state: 'cancelled', cancelledOn: '2027-01-15'})
  on(auditRetentionExpiredOn)
  const list = await listed()
  const held = await hold(chief.client, 'record', {kind: 'audit', reference: '1/2570'})
  for (const {address: path} of [list, held])
    t.deepEqual([(await head.get(path)).status, (await governor.client.get(path)).status], [404, 200])
  t.is(await list.sign(head, {outcome: 'agree'}), 404)
})

test('an audit cannot be destroyed while another audit uses one of its attachments as evidence', async (t) => {
  const office = await setUpAuditedAgency(t)
  const {deps, unit, agency, chief, contact, address: path, engagementId, bring} = office
  const {on, offered, destroyed} = await setUpAuditDisposals(t, office)
  await postAndAssertAccepted(t, chief, `${path}/requests`, {
    what: 'สัญญา',
    letter: 'ก',
    askedOn: today,
    dueOn: '30/1/2570',
  })
  const [asked] = (await readPageJson(contact, '/audits')).requests
  await contact.client.upload(`${asked.href}/delivery`, {note: ''}, buildTextUpload('สัญญา.txt'))
  const later = await createEngagementInState(deps, unit, agency, 'fieldwork')
  const paper = await postAndAssertAccepted(t, chief, `/audit/engagements/${later}/papers`, {
    ...workingPaperInput,
    reference: 'A-1',
  })
  const files = async () => (await deps.db.selectFrom('file').select('id').execute()).map(({id}) => id)
  await postAndAssertAccepted(t, chief, `${paper}/evidence/sent`, {sent: await files()})
  await bring(closed)
  await writeFixtureInTransaction(deps, (db) => db.updateTable('engagement').set(closed).execute())
  on(auditRetentionExpiredOn)
  t.deepEqual([await offered(), await destroyed(), (await files()).length], [[later], ['destroyed'], 1])
  t.deepEqual([await offered(), await destroyed(), await files()], [[engagementId], ['destroyed'], []])
})

test('a consulting engagement cannot be destroyed while it affects the independence of an audit in progress', async (t) => {
  const office = await setUpAuditInFieldwork(t, {kind: 'consulting', ...closed})
  const {deps, unit, agency, engagementId} = office
  const {on, offered} = await setUpAuditDisposals(t, office)
  const audit = await createEngagementInState(deps, unit, agency, 'fieldwork')
  const begun = (startedOn: string) =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('engagement').set({startedOn}).where('id', '=', audit).execute(),
    )
  on(auditRetentionExpiredOn)
  await begun('2028-01-15')
  t.deepEqual(await offered(), [])
  await begun('2028-01-16')
  t.deepEqual(await offered(), [engagementId])
})

test('the history of a deleted working paper that is not linked to an audit is purged once every audit that it could have belonged to is destroyed', async (t) => {
  const office = await setUpAuditInFieldwork(t, closed)
  const {deps, unit, agency, chief} = office
  const {on, destroyed} = await setUpAuditDisposals(t, office)
  await createEngagementInState(deps, unit, agency, 'fieldwork')
  const removed = {type: 'audit.working-paper.removed', subject: 'WorkingPaper', subjectId: newId(), unitId: unit}
  await transact(deps, chief.caller, async (tx) => tx.record({...removed, before: {paperTitle: word}}))
  on(auditRetentionExpiredOn)
  await destroyed()
  t.deepEqual(await findTablesContaining(deps, word), ['event_payload'])
  await writeFixtureInTransaction(deps, (db) => db.updateTable('engagement').set(closed).execute())
  await destroyed()
  t.deepEqual(await findTablesContaining(deps, word), [])
})

test('engagements sampled by an open quality assessment cannot be destroyed, and destroyed engagements cannot be sampled', async (t) => {
  const office = await setUpAssessmentWithAssessor(t)
  const {deps, chief, assessment, sampled, others} = office
  const {on, offered, destroyed} = await setUpAuditDisposals(t, office)
  await writeFixtureInTransaction(deps, async (db, tx) => {
    await db.updateTable('engagement').set(closed).execute()
    for (const subjectId of others) tx.record({type: 'audit.engagement.closed', subject: 'Engagement', subjectId})
  })
  on(auditRetentionExpiredOn)
  t.deepEqual((await offered()).sort(), others.toSorted())
  await destroyed()
  const sample = `${assessment}/sample`
  t.is((await chief.client.post(`${sample}/engagements`, {engagementId: others[0] ?? '', reason: 'ก'})).status, 422)
  for (const {replace} of (await readPageJson(chief, sample)).items)
    t.is((await chief.client.post(replace, {reason: 'ก'})).status, 409)
  await postAndAssertAccepted(t, chief, sample, engagementSampleInput({size: '7', reason: 'ก', version: '1'}))
  t.is((await readPageJson(chief, sample)).items.length, sampled.length)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('qualityAssessment').set({completedOn: auditRetentionExpiredOn}).execute(),
  )
  t.deepEqual((await offered()).sort(), sampled.toSorted())
})
