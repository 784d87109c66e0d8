// Checks that an office with only four accounts can record and complete every action that may need verification by a
// second person.
import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {salaryLinePath} from '#modules/salary/round/round.ts'
import {loadApprovalKinds} from '#services/approvals'
import {runJobs} from '#services/jobs'
import {changeOfficial} from '../../modules/compliance/support.ts'
import {type Client, type TestResponse, testDeps} from '../../support/app.ts'
import {readActionsSignedOnPaper, sampleScanUpload, submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {auditSignerCases} from '../../support/modules/audit/audit-signers.ts'
import {dismissComplaintInput, openComplaintInMinimalOffice} from '../../support/modules/integrity/small-case.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  postWithCurrentVersion,
  runJobsOrFail,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {type HrPaperOffice, setUpHrOfficeForPaperEntry} from '../../support/modules/personnel/hr-papers.ts'
import {salaryRoundsTestPath} from '../../support/modules/salary/salary.ts'
import {replaceAccountRoles} from '../../support/people.ts'
import {readOpenAlertTexts} from '../../support/services/alerts.ts'
import {
  createAuditInFieldwork,
  createControlReportAndRiskPlan,
  importUnansweredFinding,
  submitAcceptedWithScan,
  today,
} from '../../support/services/paper-acts.ts'

type Staff = 'admin' | 'hr' | 'auditor' | 'secretary'

/**
 * A test case for one kind of document that is signed on paper and entered later. `kind` names the approval type or the
 * action. `second` is the only account that should be asked to check the entry against its scan.
 */
type Row = {
  kind: string
  about?: string
  second: Staff
  type(t: ExecutionContext, office: HrPaperOffice): Promise<TestResponse>
}

const reason = 'พิมพ์ผิด'
const signedBy = ({governor}: HrPaperOffice) => ({doneOn: today, signer: governor.name})

/**
 * Records the governor's signature on the pending request, after the opinion of the Chief of the Provincial Office if
 * the route has that step.
 */
async function signOpenRequest(
  {deps, governor, chief}: HrPaperOffice,
  {client}: {client: Client},
  outcome = 'approve',
) {
  const {id} = await deps.db.selectFrom('decision').select('id').where('state', '=', 'open').executeTakeFirstOrThrow()
  const path = `/decisions/${id}/paper`
  const pens: Record<string, string> =
    'signer-2' in (await client.getJson(path)).json().form.fields
      ? {
          signer: chief.officialId,
          outcome: 'agree',
          'signer-2': governor.officialId,
          'outcome-2': outcome,
          'signedOn-2': today,
        }
      : {signer: governor.officialId, outcome}
  return submitWithScan(client, path, {...pens, signedOn: today}, [{...sampleScanUpload, field: 'scan'}])
}

async function reportedAudit(t: ExecutionContext, office: HrPaperOffice) {
  const engagement = await createAuditInFieldwork(t, office)
  const days = {fieldworkEndedOn: '30/11/2569', reportSubmittedOn: '15/12/2569'}
  await submitAcceptedWithScan(t, office.auditor, `${engagement}/report/from-paper`, {...signedBy(office), ...days})
  return engagement
}

const amendments = auditSignerCases
  .filter(({via}) => via === 'amended')
  .map(
    ({act, open}): Row => ({
      kind: act.replace('-approved', ''),
      second: 'hr',
      async type(t, office) {
        const {typist, path} = await open(t, office)
        return submitWithScan(typist.client, path, signedBy(office))
      },
    }),
  )

const cases = (
  [
    ['admin', 'auditor'],
    ['secretary', 'auditor'],
    ['chief', 'auditor'],
    ['hr', 'secretary'],
    ['auditor', 'secretary'],
  ] as const
).map(
  ([about, second]): Row => ({
    ...{kind: 'discipline', about, second},
    type: async (_, office) =>
      (await openComplaintInMinimalOffice(office, office[about])).record('screened', dismissComplaintInput),
  }),
)

const exceptions = (
  [
    ['clerk', 'auditor'],
    ['secretary', 'auditor'],
    ['auditor', 'secretary'],
  ] as const
).map(
  ([about, second]): Row => ({
    ...{kind: 'rule-exception', about, second},
    async type(_, office) {
      const {deps, hr} = office
      await changeOfficial(deps, office[about].officialId, {retiresOn: '2060-10-01'})
      await runComplianceCheck(deps)
      const results = deps.db.selectFrom('ruleResult').select('id').where('subjectId', '=', office[about].officialId)
      const {id} = await results.where('ruleId', '=', 'civil-service/retirement-date').executeTakeFirstOrThrow()
      const exception = {justification: 'รอคำวินิจฉัย', evidence: 'หนังสือ', untilOn: '15/2/2570', ...signedBy(office)}
      return hr.client.upload(`/compliance/results/${id}/exception/from-paper`, exception, sampleScanUpload)
    },
  }),
)

/** Records the signature on an order that raises the pay of the head of HR, and of `other` if given. */
async function ownOrder(
  {deps, order, post, pen, hr}: HrPaperOffice,
  columns: {secret: number},
  other?: {officialId: string},
) {
  const path = await order({}, hr, '/personnel/orders')
  if (other) await post(`${path}/lines`, {officialId: other.officialId, toSalary: '26000'})
  await deps.db.updateTable('personnelOrder').set(columns).execute()
  return pen(path, 'approve')
}

const rows: Row[] = [
  ...amendments,
  ...cases,
  ...exceptions,
  {
    kind: 'engagement-report',
    second: 'hr',
    async type(t, office) {
      const engagement = await reportedAudit(t, office)
      const report = `${engagement}/report`
      // A report recorded from paper cannot be amended, so simulate a report that was written and decided in Mukda.
      const {deps, auditor} = office
      const {id: engagementId, unitId} = await deps.db.selectFrom('engagement').selectAll().executeTakeFirstOrThrow()
      const recorded = {recordedAt: deps.clock.now(), recordedByName: auditor.name, version: 1}
      const first = {
        id: newId(),
        engagementId,
        unitId,
        edition: 1,
        summary: 'สรุป',
        state: 'noted',
        ...recorded,
      } as const
      await deps.db.updateTable('engagement').set({atReport: null, conclusion: 'ถูกต้อง'}).execute()
      await deps.db.updateTable('engagementObjective').set({conclusion: 'ถูกต้อง'}).execute()
      await deps.db.insertInto('engagementReport').values(first).execute()
      await submitAcceptedWithScan(t, office.auditor, `${report}/revision`, {reason}, [])
      await submitAcceptedWithScan(t, office.auditor, `${report}/edit`, {summary: 'สรุปฉบับแก้ไข', rating: ''}, [])
      await postAndAssertAccepted(t, office.auditor, `${report}/proposal`, {route: 'governor', note: ''})
      return signOpenRequest(office, office.auditor, 'note')
    },
  },
  {
    kind: 'finding-edition',
    second: 'hr',
    async type(t, office) {
      const {deps, auditor} = office
      const engagementId = idFromPath(await reportedAudit(t, office))
      const finding = `/audit/findings/${await importUnansweredFinding(t, office)}`
      await deps.db.updateTable('finding').set({engagementId}).execute()
      const {location} = await submitAcceptedWithScan(t, auditor, `${finding}/editions/withdrawal`, {reason}, [])
      await postAndAssertAccepted(t, auditor, `${location?.split('?')[0]}/proposal`, {route: 'governor', note: ''})
      return signOpenRequest(office, auditor)
    },
  },
  {
    kind: 'risk-plan',
    second: 'auditor',
    async type(t, office) {
      // This office gives the internal control role to its committee secretary.
      const {deps, secretary: typist, provinceId} = office
      await replaceAccountRoles(deps, typist.accountId, {
        roles: ['committee-secretary', 'control-secretary'],
        unitId: provinceId,
      })
      const {plan} = await createControlReportAndRiskPlan(t, office, office.treasury, typist)
      await submitAcceptedWithScan(t, typist, `${plan}/from-paper`, signedBy(office))
      await submitAcceptedWithScan(
        t,
        typist,
        (await readActionsSignedOnPaper(typist.client, plan))[0]?.withdraw ?? '',
        {reason},
        [],
      )
      return submitWithScan(typist.client, `${plan}/from-paper`, signedBy(office))
    },
  },
  {
    kind: 'rule-change',
    second: 'auditor',
    async type(t, office) {
      const rule = '/compliance/rules/civil-service/probation-evaluated'
      const change = await postAndAssertAccepted(t, office.hr, `${rule}/end`, {fromDay: '1/1/2568', reason: 'เลิกใช้'})
      await runJobs(office.deps)
      await postAndAssertAccepted(t, office.hr, `${change}/proposal`, {route: 'governor'})
      return signOpenRequest(office, office.hr)
    },
  },
  {
    kind: 'disposal-list',
    second: 'auditor',
    async type(t, office) {
      const {deps, hr, clerk} = office
      const {path, record: recordStep} = await openComplaintInMinimalOffice(office, clerk)
      await recordStep('screened', dismissComplaintInput)
      await deps.db.updateTable('docket').set({receivedOn: '2010-01-04', closedOn: '2010-02-01'}).execute()
      await postAndAssertAccepted(t, hr, '/duties/privacy/retention/docket/list', {records: idFromPath(path)})
      return signOpenRequest(office, hr)
    },
  },
  {
    kind: 'decoration-list',
    second: 'auditor',
    async type(t, office) {
      const {deps, client, hr, clerk} = office
      const list = await office.post('/duties/development/documents/new?matter=decoration-list&year=2570', {})
      await postAndAssertAccepted(t, {client}, '/duties/decorations?view=reach', {ids: `${clerk.officialId}-order`})
      // Users cannot nominate themselves, so simulate a nomination by a colleague who has since left.
      await deps.db.updateTable('decorationProposal').set({officialId: hr.officialId}).execute()
      return submitWithScan(client, `${list}/from-paper`, signedBy(office))
    },
  },
  {kind: 'personnel-order', second: 'auditor', type: (_, office) => ownOrder(office, {secret: 0})},
  {kind: 'personnel-order', about: 'a secret', second: 'auditor', type: (_, office) => ownOrder(office, {secret: 1})},
  {
    kind: 'personnel-order',
    about: 'a secret of both overseers',
    second: 'secretary',
    type: (_, office) => ownOrder(office, {secret: 1}, office.auditor),
  },
  {
    kind: 'performance-agreement',
    second: 'auditor',
    async type(_, {agreement, send: sendForm, home, hr}) {
      const path = await agreement({kind: 'agency.person', unitId: home, official: hr.name})
      return sendForm(`${path}/from-paper`, {doneOn: '15/10/2569'})
    },
  },
  {
    kind: 'gift-ruled',
    second: 'auditor',
    async type(t, office) {
      const {client, hr, governor} = office
      const gift = {what1: 'ผ้าไหม', value1: '900', giver: 'ผู้รับจ้าง', giverIs: 'connected', occasion: 'ปีใหม่'}
      const report = `/integrity/gifts/officials/${hr.officialId}/from-paper`
      const path = await postAndAssertAccepted(t, {client}, report, {...gift, receivedOn: today, doneOn: today})
      return submitWithScan(
        client,
        `${path}/paper-decision`,
        {ruling: 'returned', decidedOn: today, decidedByName: governor.name},
        [],
      )
    },
  },
  {
    kind: 'misconduct-ordered',
    second: 'auditor',
    type(_, {client, hr, chief}) {
      const breach = {standard: 'มุ่งผลสัมฤทธิ์ของงาน', what: 'ละเลยงาน', measure: 'warning', orderedOn: today}
      return submitWithScan(
        client,
        `/duties/ethics/breaches/of/${hr.officialId}`,
        {...breach, orderedBy: chief.name},
        [],
      )
    },
  },
  {
    kind: 'agreement-reported',
    second: 'auditor',
    async type(_, {agreement, send: sendForm, page, post, home, hr, auditor}) {
      const path = await agreement({kind: 'agency.person', fiscalYear: '2569', unitId: home, official: hr.name})
      await confirmAsSecondPerson(auditor.client, await sendForm(`${path}/from-paper`, {doneOn: '15/10/2568'}))
      for (const item of (await page(`${path}/reports/6`)).items)
        await post(`${item.href}/results/6`, {note: 'ไม่มีข้อมูล', version: '0'})
      return sendForm(`${path}/reports/6/from-paper`, {doneOn: '10/4/2569', achievements: 'ตามหนังสือ', signer: hr.name})
    },
  },
  {kind: 'leave-decided', second: 'auditor', type: (_, {leave, hr}) => leave({}, hr)},
  {
    kind: 'appraisal-scores',
    second: 'auditor',
    type: async (_, office) => office.send(await office.scores(office.hr, office.auditor), {doneOn: '15/10/2569'}),
  },
  {
    kind: 'appraisal-reviewed',
    second: 'auditor',
    async type(t, office) {
      const {deps, hr} = office
      const round = await office.round()
      await office.announce(round)
      await office.post(`${round}/forms`, {})
      await runJobsOrFail(t, deps)
      const {address, share} = await loadOfficialAppraisal(deps, hr.officialId)
      // Users cannot enter their own scores, so a colleague enters them and then leaves.
      const colleague = await office.account('hr-officer', await office.official('ช่วย งานคน'))
      await postWithCurrentVersion(t, colleague.client, `${share()}/indicators`, {
        ...appraisalIndicatorInput,
        agreed: 'yes',
      })
      await postWithCurrentVersion(t, colleague.client, `${share()}/scores`, uniformLevelsInput('4'))
      await replaceAccountRoles(deps, colleague.accountId)
      return office.send(`${address}/review/paper`, {agrees: 'yes', on: today}, [])
    },
  },
  {
    kind: 'individual-plan-signed',
    second: 'auditor',
    async type(t, {client, post, send: sendForm, hr}) {
      const plan = await post('/duties/development/plans/new', {names: hr.name})
      const activity = {need: 'การทำงานเป็นทีม', way: 'ร่วมคณะทำงาน', method: 'work', startsOn: today, endsOn: today}
      await postWithCurrentVersion(t, client, `${plan}/activities/new`, activity)
      return sendForm(`${plan}/paper`, {signedOn: today}, [])
    },
  },
  {
    kind: 'own-increase-answered',
    second: 'auditor',
    async type(_, {deps, send: sendForm, page, hr}) {
      await sendForm(`${salaryRoundsTestPath}/tables/new`, {validFrom: '1/10/2560', source: 'ตารางของสำนักงาน'}, [])
      await sendForm(`${salaryRoundsTestPath}/new`, {round: '2026-10-01-officials'}, [])
      const own = deps.db.selectFrom('salaryLine').select('id').where('officialId', '=', hr.officialId)
      return sendForm(
        (await page(salaryLinePath((await own.executeTakeFirstOrThrow()).id))).answer,
        {score: '88.5'},
        [],
      )
    },
  },
]

/**
 * Actions that users may not enter about themselves if their account is linked to their personnel file. To reach the
 * second person's verification anyway, the tests use an account that has the official's name but no linked file.
 */
const byUntiedAccount = [
  'agreement-reported',
  'personnel-order',
  'performance-agreement',
  'leave-decided',
  'appraisal-scores',
  'appraisal-reviewed',
  'individual-plan-signed',
  'gift-ruled',
  'misconduct-ordered',
]

const withoutScan = [
  'leave-decided',
  'appraisal-reviewed',
  'individual-plan-signed',
  'own-increase-answered',
  'gift-ruled',
  'misconduct-ordered',
]

for (const {kind, about, second, type} of rows)
  test(`${kind}${about ? ` about ${about}` : ''} recorded from paper is verified by the ${second} account`, async (t) => {
    const office = await setUpHrOfficeForPaperEntry(t, {untied: byUntiedAccount.includes(kind)})
    const sent = await type(t, office)
    t.true(isAwaitingVerification(sent), `${sent.status} ${extractFormErrors(sent.text)}`)
    const path = sent.location ?? ''
    const {client} = office[second]
    t.regex((await client.get('/')).text, /ตรวจเทียบการลงนามกับไฟล์สแกน/)
    const {files} = await readPageJson(office[second], path)
    t.is(files.length, withoutScan.includes(kind) ? 0 : 1)
    for (const {href} of files) t.is((await client.get(href)).status, 200)
    const unasked: Staff[] = ['admin', second === 'secretary' ? 'auditor' : 'secretary']
    for (const other of unasked) t.not((await office[other].client.post(path, {outcome: 'confirmed'})).status, 303)
    await confirmAsSecondPerson(client, sent)
  })

test('every approval type that can require a second person’s verification has a test case for a minimal office with four accounts', async (t) => {
  const kinds = [...(await loadApprovalKinds((await testDeps(t)).modules))]
  // Two approval types need no test case. `service-link` (a petition's referral) cannot be entered by a person whom
  // the petition concerns, because they cannot open it. `risk-report` has a conflict-of-interest check (`stake`) only
  // because it shares code with the risk plan.
  const covered = ['service-link', 'risk-report', ...rows.map(({kind}) => kind)]
  t.deepEqual(
    kinds.flatMap(([name, {stake}]) => (stake && !covered.includes(name) ? name : [])),
    [],
  )
})

test('a pending entry that no longer needs a second person can still be confirmed, and then raises no alert', async (t) => {
  const office = await setUpHrOfficeForPaperEntry(t)
  const {deps, hr, auditor, secretary, clerk} = office
  const {path, record: recordStep} = await openComplaintInMinimalOffice(office, clerk, {what: `ร่วมกับ ${auditor.name}`})
  const sent = await recordStep('screened', dismissComplaintInput)
  await deps.db.updateTable('docketBar').set({liftedReason: 'ชื่อพ้อง'}).where('why', '=', 'named').execute()
  await confirmAsSecondPerson(secretary.client, sent)
  t.is((await readPageJson(hr, path)).steps[0].fromPaper.note, `ตรวจเทียบโดย ${secretary.name}`)
  t.deepEqual(await readOpenAlertTexts(auditor.client), [])
})
