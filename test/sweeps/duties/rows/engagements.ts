import {submitWithScan} from '../../../support/modules/audit/audit-paper.ts'
import {
  approveInput,
  planItemInput,
  postAndAssertAccepted,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {
  addFormerTreasuryPosting,
  buildChiefAuditorContext,
  setUpEngagementStartedOnPaper,
} from '../../../support/modules/audit/duties.ts'
import {engagementLifecycleStages, setUpEngagementWithUsers} from '../../../support/modules/audit/engagement-walk.ts'
import {setUpOpenedEngagement} from '../../../support/modules/audit/engagements.ts'
import {
  insertTestWorkingPaper,
  setUpAuditInFieldwork,
  writeFixtureInTransaction,
} from '../../../support/modules/audit/findings.ts'
import {setUpEngagementReadyForReport} from '../../../support/modules/audit/reports.ts'
import type {DeadlineRuleTestCase, RuleTestCases} from '../row.ts'

const reason = 'พิมพ์ผิด'
const today = '15/1/2570'
const leaving = {toDay: '14/1/2570', reason: 'ขาดความเป็นอิสระ'}

const referral = (name: string, kind: string, dueOn: string): DeadlineRuleTestCase => ({
  rule: `comptroller-general/${name}`,
  async arrange(t) {
    const office = await setUpAuditInFieldwork(t)
    await postAndAssertAccepted(t, office.chief, `${office.address}/referrals/new`, {
      kind,
      particulars: 'รายละเอียด',
      arisesOn: today,
    })
    return {...buildChiefAuditorContext(t, office), dueOn, perform: (settledOn, form) => form.send({settledOn})}
  },
})

export const rows: RuleTestCases = {
  deadlines: [
    referral('obstruction-reported', 'obstruction', '2027-01-30'),
    referral('accepted-risk-taken-up', 'accepted-risk', '2027-02-14'),
    referral('expert-terms-approved', 'expert', '2027-01-15'),
    {
      rule: 'comptroller-general/serious-finding-reported-at-once',
      async arrange(t) {
        const office = await setUpAuditInFieldwork(t)
        await office.add({severity: 'ร้ายแรง', seriousNotedOn: today})
        return {
          ...buildChiefAuditorContext(t, office),
          dueOn: '2027-01-18',
          perform: (reportedOn, form) => form.send({reportedOn, letter: 'มห 1/1'}),
        }
      },
    },
    {
      rule: 'comptroller-general/audit-report-within-two-months',
      arrange: async (t) => ({
        ...buildChiefAuditorContext(t, await setUpEngagementReadyForReport(t)),
        dueOn: '2027-02-28',
        perform: (submittedOn, form) => form.send({submittedOn, summary: 'พบข้อบกพร่อง'}),
      }),
    },
  ],
  breaches: [
    {
      rule: 'internal-auditors/work-programme-approved-first',
      arrange: async (t) => ({
        ...buildChiefAuditorContext(t, await setUpEngagementStartedOnPaper(t, {programmeApprovedOn: '20/11/2569'})),
        resolve: (form) => form.send({programmeApprovedOn: '2/11/2569', reason}),
      }),
    },
    {
      rule: 'comptroller-general/engagement-in-approved-plan',
      arrange: async (t) => ({
        ...buildChiefAuditorContext(
          t,
          await setUpEngagementStartedOnPaper(t, {notifiedOn: '1/9/2569', startedOn: '9/9/2569'}),
        ),
        resolve: (form) => form.send({doneOn: '9/11/2569', reason}),
      }),
    },
    {
      rule: 'comptroller-general/auditor-one-year-look-back',
      async arrange(t) {
        const office = await setUpAuditInFieldwork(t)
        await addFormerTreasuryPosting(office, office.auditor)
        return {...buildChiefAuditorContext(t, office), resolve: (form) => form.send(leaving)}
      },
    },
    {
      rule: 'internal-auditors/impairments-disclosed',
      async arrange(t) {
        const office = await setUpAuditInFieldwork(t)
        await postAndAssertAccepted(t, office.chief, `${office.address}/team/impairments`, {
          what: 'ญาติเป็นคู่สัญญา',
          declaredOn: today,
        })
        return {
          ...buildChiefAuditorContext(t, office),
          resolve: (form) => form.send({safeguard: 'ให้ผู้อื่นสอบทาน', disclosureLetter: 'มห 1/1'}),
        }
      },
    },
  ],
  enforced: [
    {
      rules: ['comptroller-general/auditor-one-year-look-back'],
      async prove(t) {
        const office = await setUpOpenedEngagement(t)
        const {chief, auditor, engagement} = office
        await addFormerTreasuryPosting(office, auditor)
        const assign = ({caller}: typeof chief) =>
          chief.client.post(`${engagement}/team/members`, {
            officialId: caller.actor.officialId ?? '',
            role: 'lead',
            fromDay: today,
          })
        t.is((await assign(auditor)).status, 422)
        t.is((await assign(chief)).status, 303)
      },
    },
    {
      rules: ['comptroller-general/engagement-in-approved-plan'],
      async prove(t) {
        const office = await setUpAuditPlanning(t)
        const {deps, chief, governor, agency, plan} = office
        const special = {title: 'ตรวจพิเศษ', agencyId: agency, kind: 'special', personDays: '5'}
        t.is((await chief.client.post('/audit/engagements', special)).status, 422)
        await postAndAssertAccepted(t, chief, '/audit/engagements', {...special, specialReason: 'สั่งตรวจ'})
        await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
        const {lineageId} = await deps.db.selectFrom('planItem').select('lineageId').executeTakeFirstOrThrow()
        t.is((await chief.client.post(`/audit/engagements/planned/${lineageId}`, {})).status, 404)
        await postAndAssertAccepted(t, governor, `${await office.propose()}/signature`, approveInput)
        await postAndAssertAccepted(t, chief, `/audit/engagements/planned/${lineageId}`)
      },
    },
    {
      rules: ['internal-auditors/work-programme-approved-first'],
      async prove(t) {
        const office = await setUpEngagementWithUsers(t)
        const start = async (onDay: string) =>
          (await submitWithScan(office.chief.client, `${office.engagement}/start`, {onDay}, [])).status
        for (const {come} of engagementLifecycleStages.slice(1, 3)) {
          t.is(await start(today), 409)
          await come(t, office)
        }
        t.deepEqual([await start('14/1/2570'), await start(today)], [422, 303])
      },
    },
    {
      rules: ['internal-auditors/final-communication-complete', 'internal-auditors/working-papers-reviewed-by-another'],
      async prove(t) {
        const {deps, chief, report, engagement, bring} = await setUpEngagementReadyForReport(t, {conclusion: null})
        await postAndAssertAccepted(t, chief, `${report}/edit`, {summary: 'พบข้อบกพร่อง', version: '0'})
        const submit = async () => (await chief.client.post(`${report}/proposal`, {route: 'governor'})).status
        t.is(await submit(), 409)
        await bring({conclusion: 'ควรปรับปรุง'})
        await insertTestWorkingPaper(deps, await engagement(), 'A-1', {state: 'prepared'})
        t.is(await submit(), 409)
        await writeFixtureInTransaction(deps, (db) => db.updateTable('workingPaper').set({state: 'reviewed'}).execute())
        t.is(await submit(), 303)
      },
    },
  ],
}
