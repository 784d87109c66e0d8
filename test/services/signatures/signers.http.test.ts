import test from 'ava'
import {listDeclaredDocuments} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {changeOfficial} from '../../modules/compliance/support.ts'
import {testDeps} from '../../support/app.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {auditSignerCases} from '../../support/modules/audit/audit-signers.ts'
import {riskResultInput} from '../../support/modules/control/paper-year.ts'
import {
  createCommitteeOfOfficeHolders,
  createControlReportAndRiskPlan,
  submitAcceptedWithScan,
  today,
} from '../../support/services/paper-acts.ts'
import {
  declareSignerTests,
  declareUnregisteredSignerTests,
  type SignerTestCase,
} from '../../support/services/signer-table.ts'

const fields = {doneOn: today}

const rows: SignerTestCase[] = [
  ...auditSignerCases,
  ...(
    [
      ['control-report-signed', 'report'],
      ['risk-plan-approved', 'plan'],
    ] as const
  ).map(
    ([act, paper]): SignerTestCase => ({
      act,
      async open(t, office) {
        const year = await createControlReportAndRiskPlan(t, office)
        return {typist: year.typist, path: `${year[paper]}/from-paper`, fields}
      },
    }),
  ),
  ...(
    [
      ['treasury', 'treasurer'],
      ['home', 'chief'],
    ] as const
  ).map(
    ([agency, head]): SignerTestCase => ({
      act: 'control-assessment-sent',
      via: head,
      async open(t, office) {
        const {typist, assessment} = await createControlReportAndRiskPlan(t, office, office[agency])
        return {typist, signer: office[head], path: `${assessment}/from-paper`, fields}
      },
    }),
  ),
  {
    act: 'risk-results-reported',
    async open(t, office) {
      const {typist, plan} = await createControlReportAndRiskPlan(t, office)
      await submitAcceptedWithScan(t, typist, `${plan}/from-paper`, {...fields, signer: office.governor.name})
      const {id} = await office.deps.db.selectFrom('plannedRisk').select('id').executeTakeFirstOrThrow()
      await submitAcceptedWithScan(t, typist, `${plan}/risks/${id}/result`, riskResultInput, [])
      return {typist, path: `${plan}/results/from-paper`, fields}
    },
  },
  {
    act: 'meeting-held',
    open: async (t, office) => ({
      typist: office.secretary,
      signer: office.treasurer,
      path: '/meetings/from-paper',
      fields: {doneOn: '18/11/2569', number: '4', committeeId: await createCommitteeOfOfficeHolders(t, office)},
    }),
  },
  {
    act: 'pmqa-approved',
    async open(t, {hr}) {
      const year = await postAndAssertAccepted(t, hr, '/duties/years/new', {kind: 'pmqa', fiscalYear: '2570'})
      await submitAcceptedWithScan(t, hr, `${year}/pmqa/profile`, {mission: 'บริหารงานจังหวัด'}, [])
      return {typist: hr, path: `${year}/pmqa/from-paper`, fields}
    },
  },
  ...['plan', 'report'].map(
    (kind): SignerTestCase => ({
      act: `ethics-${kind}-approved`,
      async open(t, {hr}) {
        const year = await postAndAssertAccepted(t, hr, '/duties/years/new', {kind: 'ethics', fiscalYear: '2569'})
        const at = year.replace('/years', '/ethics/years')
        await postAndAssertAccepted(t, hr, `${at}/responsible`, {responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล'})
        await postAndAssertAccepted(t, hr, `${at}/planned`, {kind: 'training', title: 'อบรม', plannedOn: '1/8/2569'})
        return {typist: hr, path: `${at}/${kind}/from-paper`, fields}
      },
    }),
  ),
  {
    act: 'misconduct-ordered',
    open: async (_, {hr, clerk, treasurer}) => ({
      ...{typist: hr, signer: treasurer, concerned: clerk, field: 'orderedBy', files: []},
      path: `/duties/ethics/breaches/of/${clerk.officialId}`,
      fields: {standard: 'มุ่งผลสัมฤทธิ์ของงาน', what: 'ละเลยงาน', measure: 'warning', orderedOn: today},
    }),
  },
  {
    act: 'gift-policy-declared',
    open: async (_, {hr}) => ({
      typist: hr,
      path: '/integrity/gift-policies/from-paper',
      fields: {...fields, fiscalYear: '2570', words: 'งดรับ'},
    }),
  },
  {
    act: 'gift-ruled',
    async open(t, {hr, deputy}) {
      const silk = {
        what1: 'ผ้าไหม',
        value1: '900',
        giver: 'ผู้รับจ้าง',
        giverIs: 'connected',
        occasion: 'ปีใหม่',
        receivedOn: today,
      }
      const gift = await postAndAssertAccepted(t, hr, `/integrity/gifts/officials/${deputy.officialId}/from-paper`, {
        ...silk,
        ...fields,
      })
      const ruling = {ruling: 'returned', decidedOn: today}
      return {
        typist: hr,
        concerned: deputy,
        path: `${gift}/paper-decision`,
        fields: ruling,
        field: 'decidedByName',
        files: [],
      }
    },
  },
  {
    act: 'docket-step',
    async open(t, {hr, clerk}) {
      const origin = {channel: 'commander', sender: 'สำนักงานคลังจังหวัด', receivedOn: '1/9/2569', signed: 'no'}
      const complaint = {title: 'ละทิ้งหน้าที่', category: 'duty', accused: clerk.name, what: 'ไม่มาปฏิบัติราชการหลายครั้ง'}
      const docket = (
        await postAndAssertAccepted(t, hr, '/integrity/complaints/new', {...origin, ...complaint})
      ).replace(/\?.*/, '')
      const post = {personnelType: 'ข้าราชการ', rank: 'วิชาการ ชำนาญการ', administration: 'provincial'}
      await postAndAssertAccepted(t, hr, `${docket}/steps/new/post-stated`, {...post, onDay: today, source: 'ก.พ. 7'})
      const step = {onDay: '4/9/2569', marks: ['signed', 'identified', 'enough'], end: 'ours', words: 'อยู่ในอำนาจ'}
      return {typist: hr, concerned: clerk, path: `${docket}/steps/new/screened?paper=1`, fields: step}
    },
  },
  {
    act: 'rule-exception',
    async open(_, {deps, hr, auditor, deputy}) {
      await changeOfficial(deps, deputy.officialId, {retiresOn: '2060-10-01'})
      await runComplianceCheck(deps)
      const results = deps.db.selectFrom('ruleResult').select('id').where('subjectId', '=', deputy.officialId)
      const {id} = await results.where('ruleId', '=', 'civil-service/retirement-date').executeTakeFirstOrThrow()
      const exception = {...fields, justification: 'รอคำวินิจฉัย', evidence: 'หนังสือ', untilOn: '15/2/2570'}
      const path = `/compliance/results/${id}/exception/from-paper`
      return {typist: hr, concerned: deputy, second: auditor, path, fields: exception}
    },
  },
  {
    act: 'role-ordered',
    async open(t, {deps, admin, hr, deputy, account, provinceId}) {
      const {accountId} = await account('committee-secretary', deputy)
      const grant = {role: 'governor', unitId: provinceId, fromDay: today, reason: 'ตามคำสั่ง'}
      await postAndAssertAccepted(t, admin, `/accounts/${accountId}/grants`, grant)
      const {id} = await deps.db
        .selectFrom('roleGrant')
        .select('id')
        .where('role', '=', 'governor')
        .executeTakeFirstOrThrow()
      return {
        typist: hr,
        concerned: deputy,
        path: '/role-orders/new',
        fields: {...fields, paperNumber: '1/2570', grants: id},
      }
    },
  },
]

declareSignerTests(test, rows)

declareUnregisteredSignerTests(test, rows, {
  'agency-answered': 0,
  'agency-progressed': 0,
  'control-assessment-sent': 0,
  'control-report-signed': 1,
})

const withoutSigner = [
  'docket-received',
  'engagement-draft-report',
  'engagement-final-report',
  'engagement-notified',
  'fieldwork-begun',
  'finding-followed-up',
  'finding-issued',
  'gift-reported',
  'link-answered',
  'link-sent',
  'matter-received',
  'petitioner-told',
  'quality-assessment-completed',
  'resolution-answered',
  'resolution-taken',
  'risks-assessed',
]

/**
 * Modules whose signers are tested elsewhere: HR's actions in signers-of-hr.http.test.ts, and signatures on an approval
 * route in the approval tests.
 */
const elsewhere = ['personnel', 'performance', 'salary', 'development', 'decision', 'documents']

test('every action recorded from paper has a signer test case, or has no signer', async (t) => {
  const modules = (await testDeps(t)).modules.filter(({name}) => !elsewhere.includes(name))
  const declared = [
    ...listDeclaredDocuments(modules).map(({paper}) => paper),
    ...modules.map(({lateActs}) => lateActs),
  ].flatMap((acts = {}) => Object.keys(acts))
  t.deepEqual(declared.sort(), [...new Set(rows.map(({act}) => act)), ...withoutSigner].sort())
})
