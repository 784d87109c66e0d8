import test from 'ava'
import {type Action, can, type Subject, transact} from '#core'
import {newId} from '#lib'
import {ledgerPath} from '#modules/audit/analytics/ledger/ledger.ts'
import {findAccountActor, sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {storeFile} from '#services/files'
import {depsWithDatabase, serve} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {setUpFindingResponses} from '../../support/modules/audit/answers.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {setUpOpenedEngagement} from '../../support/modules/audit/engagements.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {insertTestLedger} from '../../support/modules/audit/ledgers.ts'
import {workingPaperInput} from '../../support/modules/audit/working-papers.ts'
import {insertTestFinding} from '../../support/modules/compliance/rule-subjects.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {
  assessorAppointmentInput,
  assessorInput,
  assessorsUrl,
  engagementSampleInput,
  setUpAssessmentWithAssessor,
} from '../../support/modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../support/modules/quality/quality.ts'
import {cellOf, type ListCell} from '../../support/pages/list-rows.ts'
import {createTestPerson} from '../../support/people.ts'
import {accessByRoute} from '../../support/permissions/addresses.ts'
import {sampleScanUpload} from '../../support/services/pen-office.ts'

/** Matches the routes that an assessor may use on their own assessment. */
const ofAssessment =
  /^(GET|POST) \/audit\/quality\/assessments\/:id(\/(sample|notes|scores|practices|draft|conclusion|reopening|print).*)?$/
const ofSampled = /^GET \/audit\/engagements\/:id(\/.*)?$/
const ofPlanning =
  /^GET \/audit(\/(plans|charter|long-term-plans|annual-reports|risk(\/grid|\/print)?|universe(\/filters|\/export\.xlsx)?))?$/
/** The list pages and the standards page, which an assessor may open. */
const lists = [
  'GET /audit/quality',
  'GET /audit/quality/standards',
  'GET /audit/quality/assessments',
  'GET /audit/engagements',
  'GET /audit/engagements/export.xlsx',
]

onceOf(test)(
  'an assessor can open their own assessment and its sampled engagements, but no other restricted route',
  async (t) => {
    const {outsider, assessment, sampled, others, chief} = await setUpAssessmentWithAssessor(t)
    const own = idFromPath(assessment)
    const elsewhere = idFromPath(
      await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput({kind: 'ministry'})),
    )
    const found: string[] = []
    // Two forms validate their fields before they check the permission: adding a working paper and moving an audit
    // procedure. This input is valid for both, so that the request reaches the permission check.
    const input = {...workingPaperInput, reference: 'B-1', to: 'up', version: '1'}
    let openToChief = 0
    const ask = async (method: string, target: string) => {
      const {status} = method === 'GET' ? await outsider.client.get(target) : await outsider.client.post(target, input)
      if (method === 'GET' && (await chief.client.get(target)).status === 200) openToChief++
      if (status !== 403 && status !== 404) found.push(`${method} ${target} ${status}`)
    }
    for (const [address, may] of Object.entries(accessByRoute)) {
      if (may === 'public' || may === 'everybody' || lists.includes(address) || ofPlanning.test(address)) continue
      const [method = '', path = ''] = address.split(' ')
      const of = (id: string) => path.replace(':id', id).replace(/:\w+/g, () => newId())
      await ask(method, of(newId()))
      // Another assessment, and an engagement outside the sample, must be hidden from the assessor.
      if (path.startsWith('/audit/quality/assessments/:id')) await ask(method, of(elsewhere))
      if (path.startsWith('/audit/engagements/:id')) await ask(method, of(others[0] ?? ''))
      if (path.startsWith('/audit/quality/assessments/:id') && !ofAssessment.test(address)) await ask(method, of(own))
      if (path.startsWith('/audit/engagements/:id') && !ofSampled.test(address)) await ask(method, of(sampled[0] ?? ''))
    }
    t.deepEqual(found, [])
    t.true(openToChief > 60, `${openToChief} of the refused pages exist`)
    for (const path of [assessment, `/audit/engagements/${sampled[0]}`])
      t.is((await outsider.client.get(path)).status, 200, path)
  },
)

const linksIn = (html: string) =>
  new Set([...html.matchAll(/<a[^>]* href="(\/[^"#]*)/g)].map(([, href = '']) => href.replaceAll('&amp;', '&')))

test('an assessor’s lists contain only the records that the assessor may open', async (t) => {
  const {outsider, assessment, sampled} = await setUpAssessmentWithAssessor(t)
  const hrefs = (page: {items: {href: string}[]}) => page.items.map(({href}) => href).sort()
  t.deepEqual(hrefs(await readPageJson(outsider, '/audit/quality/assessments')), [assessment])
  const list = await readPageJson(outsider, '/audit/engagements?year=2569')
  t.deepEqual(hrefs(list), sampled.map((id) => `/audit/engagements/${id}`).sort())
  const exported = await downloadWorkbookAsCsv(outsider.client, list.export.href)
  t.is(exported.text.split('\n').filter((line) => !/^(\* |,*$)/.test(line)).length - 1, sampled.length)
  t.is(list.lead, 'งานตรวจสอบที่ท่านมีสิทธิ์ดู')
  const page = await readPageJson(outsider, `/audit/engagements/${sampled[0]}`)
  for (const {href} of page.rooms) t.is((await outsider.client.get(href)).status, 200, href)
  for (const shown of ['/', assessment, `${assessment}/sample`, '/audit/quality/standards'])
    for (const href of linksIn((await outsider.client.get(shown)).text))
      t.true((await outsider.client.get(href)).status < 400, `${shown} leads to ${href}`)
  const records = (await readPageJson(outsider, '/trail')).items.map(
    (item: {record: string; cells: ListCell[]}) => cellOf(item, 'record').lines[0]?.text ?? item.record,
  )
  t.deepEqual([...new Set(records)].sort(), ['บทบาท', 'หน่วยงาน'])
})

onceOf(test)('an assessor can read the ledgers of sampled engagements only', async (t) => {
  const {deps, outsider, sampled, others, unit} = await setUpAssessmentWithAssessor(t)
  const statuses = []
  for (const id of [sampled[0] ?? '', others[0] ?? '']) {
    const ledger = await insertTestLedger(deps, {id, unitId: unit}, 'payments', [{day: '2026-10-05', amount: 100}])
    for (const page of ['', '/tests']) statuses.push((await outsider.client.get(ledgerPath(ledger) + page)).status)
  }
  t.deepEqual(statuses, [200, 200, 404, 404])
})

test('an assessor can open the conformance evidence beside each score, until the evidence is withdrawn', async (t) => {
  const {outsider, chief, assessment} = await setUpAssessmentWithAssessor(t)
  const input = {conforms: 'yes', words: 'คำสั่งจังหวัดที่ 12/2568', fromDay: '1/1/2570', toDay: ''}
  const bytes = Buffer.from('%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF')
  const form = '/audit/quality/standards/7.2/evidence/new'
  t.is((await chief.client.upload(form, input, {field: 'files', name: 'คำสั่ง.pdf', bytes})).status, 303)
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  const proofs = async () => (await readPageJson(outsider, `${assessment}/practices/1210.1`)).evidence.proofs
  const proof = (await proofs()).find(({name}: {name: string}) => name === input.words)
  t.is((await outsider.client.get(proof.files[0].href)).status, 200)
  t.is((await outsider.client.get('/audit/quality/standards/7.2')).status, 404, 'the unit’s own page')
  const [added] = (await readPageJson(chief, '/audit/quality/standards/7.2')).standards[0].evidence
  await postAndAssertAccepted(t, chief, added.withdraw, {reason: 'คำสั่งถูกยกเลิก', version: '1'})
  t.false((await proofs()).some(({name}: {name: string}) => name === input.words))
})

const subjects: Subject[] = [
  'Engagement',
  'WorkingPaper',
  'Finding',
  'QualityAssessment',
  'AssessorNote',
  'Assessor',
  'Official',
]
const actions: Action[] = [
  'read',
  'inspect',
  'work',
  'review',
  'lead',
  'edit',
  'score',
  'sample',
  'write',
  'grant',
  'draft',
]

test('an assessor has no permission on any row outside their assessment and its sample', async (t) => {
  const {deps, outsider, assessment, sampled, others, unit, agencyId, place} = await setUpAssessmentWithAssessor(t)
  const actor = await findAccountActor(deps.db, outsider.accountId, deps.clock.today())
  if (!actor) return t.fail()
  const ability = await deps.abilityOf(actor)
  const own = new Set([idFromPath(assessment), ...sampled])
  const ids = [idFromPath(assessment), ...sampled, ...others, newId(), null]
  let allowed = 0
  for (const subject of subjects)
    for (const action of actions)
      for (const id of ids)
        for (const engagementId of ids)
          for (const accountId of [outsider.accountId, newId(), null]) {
            const row = {
              id,
              engagementId,
              assessmentId: id,
              accountId,
              unitId: unit,
              agencyId,
              onPaper: 0,
              kind: 'peer',
            }
            if (!can(ability, action, subject, row)) continue
            allowed++
            const key = subject === 'WorkingPaper' || subject === 'Finding' ? engagementId : id
            t.true(key !== null && own.has(key), `${action} ${subject} ${JSON.stringify(row)}`)
            if (subject === 'AssessorNote') t.is(accountId, outsider.accountId)
          }
  t.true(allowed > 0)
  const mine = await insertTestFinding(deps, place, {engagementId: sampled[0] ?? ''})
  const hidden = await insertTestFinding(deps, place, {engagementId: others[0] ?? ''})
  t.is((await outsider.client.get(`/audit/findings/${mine}`)).status, 200)
  t.is((await outsider.client.get(`/audit/findings/${hidden}`)).status, 404)
})

test('the day after an assessor’s access ends, pages return 403 with the end date', async (t) => {
  const {deps, outsider, assessment, sampled} = await setUpAssessmentWithAssessor(t)
  const later = depsWithDatabase(deps.db, {today: '2027-07-01'})
  const client = await serve(t, later)
  const token = await openSession(deps.db, {
    accountId: outsider.accountId,
    now: later.clock.now(),
    address: '127.0.0.1',
    agent: 'test',
  })
  const then = client.as(`${sessionCookie}=${token}`)
  for (const path of [
    '/audit/plans',
    '/audit/risk',
    assessment,
    `${assessment}/notes`,
    `/audit/engagements/${sampled[0]}`,
  ]) {
    const answer = await then.get(path)
    t.is(answer.status, 403, path)
    t.regex(answer.text, /สิ้นสุดเมื่อ 30 มิ\.ย\. 2570/)
  }
  t.is((await then.post(`${assessment}/notes`, {words: 'พิมพ์ค้างไว้', version: '0'})).status, 403)
})

test('a former assessor still opens the files that another role allows', async (t) => {
  const {deps, place} = await setUpAssessmentWithAssessor(t)
  const {accountId, cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: place.provinceId})
  await deps.db.updateTable('assessmentAssessor').set({accountId, fromDay: '2026-01-01', toDay: '2026-06-30'}).execute()
  const official = await insertOfficialFromForm(deps, 1, place.agencyId)
  const {name, bytes} = sampleScanUpload
  const fileId = await transact(deps, await consoleCaller(deps), (tx) =>
    storeFile(tx, {subject: 'Official', subjectId: official.id, name, bytes}),
  )
  const client = (await serve(t, deps)).as(cookie)
  t.is((await client.get(`/files/${fileId}`)).status, 200)
  const refused = await client.get(`/files/${newId()}`)
  t.deepEqual([refused.status, refused.text.includes('สิ้นสุดเมื่อ 30 มิ.ย. 2569')], [403, true])
})

onceOf(test)(
  'an assessor can read but not change the charter, plans, risks, annual reports and self-assessments',
  async (t) => {
    const {deps, chief, staff, plan, road, engagement} = await setUpOpenedEngagement(t)
    await deps.db
      .updateTable('engagement')
      .set({title: 'งานที่ไม่ได้สุ่ม', state: 'fieldwork', startedOn: '2027-01-10'})
      .execute()
    const self = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
    const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2569'})
    const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
    const {client, accountId} = await staff(null, 'นางสาวพิมพ์ใจ รัตนากร')
    const account = await deps.db
      .selectFrom('account')
      .select('accountName')
      .where('id', '=', accountId)
      .executeTakeFirst()
    t.is((await client.get(plan)).status, 404)
    await postAndAssertAccepted(
      t,
      chief,
      `${assessment}/assessors`,
      assessorAppointmentInput(
        idFromPath(await postAndAssertAccepted(t, chief, assessorsUrl, assessorInput())),
        account,
      ),
    )
    const links = new Set<string>()
    const planning = ['', '/charter', '/long-term-plans', '/risk', '/risk/grid'].map((it) => `/audit${it}?year=2571`)
    for (const path of [...planning, plan, road, report, self, `${self}/practices/1210.1`]) {
      const {status, text} = await client.get(path)
      t.deepEqual([status, text.includes('งานที่ไม่ได้สุ่ม')], [200, false], path)
      for (const href of linksIn(text)) if (!href.includes('/practices/')) links.add(href.replaceAll('&#x3D;', '='))
    }
    const dead = []
    for (const href of links) if ((await client.get(href)).status >= 400) dead.push(href)
    t.deepEqual(dead, [])
    t.regex((await chief.client.get(road)).text, /งานที่ไม่ได้สุ่ม/)
    t.is((await client.get(engagement)).status, 404)
    t.false((await client.get('/')).text.includes(self))
    for (const path of [`${plan}/editions`, `${road}/removal`, `${report}/edit`, `${self}/scores`, `${self}/reopening`])
      t.is((await client.post(path, {reason: 'แก้ไข', version: '1'})).status, 403, path)
  },
)

test('an assessor can read a sampled report’s approval request, and gets no link to the assessment comparison', async (t) => {
  const {deps, chief, governor, staff, address, answers, issued, sendsUp} = await setUpFindingResponses(t)
  await answers(await issued())
  const paper = await sendsUp()
  await postAndAssertAccepted(t, governor, `${paper}/signature`, acknowledgeDecisionInput)
  const list = '/audit/quality/assessments'
  for (const year of ['2569', '2570']) await postAndAssertAccepted(t, chief, list, {year})
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('qualityAssessment').set({completedOn: '2027-01-10'}).execute(),
  )
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
  const outsider = await staff(null, 'นางสาวพิมพ์ใจ รัตนากร')
  const account = await deps.db
    .selectFrom('account')
    .select('accountName')
    .where('id', '=', outsider.accountId)
    .executeTakeFirst()
  await postAndAssertAccepted(
    t,
    chief,
    `${assessment}/assessors`,
    assessorAppointmentInput(idFromPath(await postAndAssertAccepted(t, chief, assessorsUrl, assessorInput())), account),
  )
  t.is((await outsider.client.get(paper)).status, 404)
  await postAndAssertAccepted(t, chief, `${assessment}/sample`, engagementSampleInput({size: '1'}))
  const dead = []
  for (const path of [list, address, paper])
    for (const href of linksIn((await outsider.client.get(path)).text))
      if (/decisions|comparison/.test(href) && (await outsider.client.get(href)).status >= 400) dead.push(href)
  t.deepEqual(dead, [])
  t.is((await outsider.client.get(paper)).status, 200)
  t.truthy((await readPageJson(chief, list)).comparison)
})
