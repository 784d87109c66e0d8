import {fill} from '../../support/audit/audit-paper.ts'
import {approval, item, planned, send} from '../../support/audit/audit-plans.ts'
import {asHead, cameFromTreasury, startedOnPaper} from '../../support/audit/duties.ts'
import {engagementOffice, stages} from '../../support/audit/engagement-walk.ts'
import {opened} from '../../support/audit/engagements.ts'
import {audited, paperOf, past} from '../../support/audit/findings.ts'
import {answered} from '../../support/audit/reports.ts'
import type {DeadlineRow, Rows} from '../row.ts'

const reason = 'พิมพ์ผิด'
const today = '15/1/2570'
const leaving = {toDay: '14/1/2570', reason: 'ขาดความเป็นอิสระ'}

const referral = (name: string, kind: string, dueOn: string): DeadlineRow => ({
  rule: `comptroller-general/${name}`,
  async arrange(t) {
    const office = await audited(t)
    await send(t, office.chief, `${office.address}/referrals/new`, {kind, particulars: 'รายละเอียด', arisesOn: today})
    return {...asHead(t, office), dueOn, perform: (settledOn, form) => form.send({settledOn})}
  },
})

export const rows: Rows = {
  deadlines: [
    referral('obstruction-reported', 'obstruction', '2027-01-30'),
    referral('accepted-risk-taken-up', 'accepted-risk', '2027-02-14'),
    referral('expert-terms-approved', 'expert', '2027-01-15'),
    {
      rule: 'comptroller-general/serious-finding-reported-at-once',
      async arrange(t) {
        const office = await audited(t)
        await office.add({severity: 'ร้ายแรง', seriousNotedOn: today})
        return {
          ...asHead(t, office),
          dueOn: '2027-01-18',
          perform: (reportedOn, form) => form.send({reportedOn, letter: 'มห 1/1'}),
        }
      },
    },
    {
      rule: 'comptroller-general/audit-report-within-two-months',
      arrange: async (t) => ({
        ...asHead(t, await answered(t)),
        dueOn: '2027-02-28',
        perform: (submittedOn, form) => form.send({submittedOn, summary: 'พบข้อบกพร่อง'}),
      }),
    },
  ],
  breaches: [
    {
      rule: 'internal-auditors/work-programme-approved-first',
      arrange: async (t) => ({
        ...asHead(t, await startedOnPaper(t, {programmeApprovedOn: '20/11/2569'})),
        resolve: (form) => form.send({programmeApprovedOn: '2/11/2569', reason}),
      }),
    },
    {
      rule: 'comptroller-general/engagement-in-approved-plan',
      arrange: async (t) => ({
        ...asHead(t, await startedOnPaper(t, {notifiedOn: '1/9/2569', startedOn: '9/9/2569'})),
        resolve: (form) => form.send({doneOn: '9/11/2569', reason}),
      }),
    },
    {
      rule: 'comptroller-general/auditor-one-year-look-back',
      async arrange(t) {
        const office = await audited(t)
        await cameFromTreasury(office, office.auditor)
        return {...asHead(t, office), resolve: (form) => form.send(leaving)}
      },
    },
    {
      rule: 'internal-auditors/impairments-disclosed',
      async arrange(t) {
        const office = await audited(t)
        await send(t, office.chief, `${office.address}/team/impairments`, {what: 'ญาติเป็นคู่สัญญา', declaredOn: today})
        return {
          ...asHead(t, office),
          resolve: (form) => form.send({safeguard: 'ให้ผู้อื่นสอบทาน', disclosureLetter: 'มห 1/1'}),
        }
      },
    },
  ],
  enforced: [
    {
      rules: ['comptroller-general/auditor-one-year-look-back'],
      async prove(t) {
        const office = await opened(t)
        const {chief, auditor, engagement} = office
        await cameFromTreasury(office, auditor)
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
        const office = await planned(t)
        const {deps, chief, governor, agency, plan} = office
        const special = {title: 'ตรวจพิเศษ', agencyId: agency, kind: 'special', personDays: '5'}
        t.is((await chief.client.post('/audit/engagements', special)).status, 422)
        await send(t, chief, '/audit/engagements', {...special, specialReason: 'สั่งตรวจ'})
        await send(t, chief, `${plan}/items`, item(office))
        const {lineageId} = await deps.db.selectFrom('planItem').select('lineageId').executeTakeFirstOrThrow()
        t.is((await chief.client.post(`/audit/engagements/planned/${lineageId}`, {})).status, 404)
        await send(t, governor, `${await office.propose()}/signature`, approval)
        await send(t, chief, `/audit/engagements/planned/${lineageId}`)
      },
    },
    {
      rules: ['internal-auditors/work-programme-approved-first'],
      async prove(t) {
        const office = await engagementOffice(t)
        const start = async (onDay: string) =>
          (await fill(office.chief.client, `${office.engagement}/start`, {onDay}, [])).status
        for (const {come} of stages.slice(1, 3)) {
          t.is(await start(today), 409)
          await come(t, office)
        }
        t.deepEqual([await start('14/1/2570'), await start(today)], [422, 303])
      },
    },
    {
      rules: ['internal-auditors/final-communication-complete', 'internal-auditors/working-papers-reviewed-by-another'],
      async prove(t) {
        const {deps, chief, report, engagement, bring} = await answered(t, {conclusion: null})
        await send(t, chief, `${report}/edit`, {summary: 'พบข้อบกพร่อง', version: '0'})
        const submit = async () => (await chief.client.post(`${report}/proposal`, {route: 'governor'})).status
        t.is(await submit(), 409)
        await bring({conclusion: 'ควรปรับปรุง'})
        await paperOf(deps, await engagement(), 'A-1', {state: 'prepared'})
        t.is(await submit(), 409)
        await past(deps, (db) => db.updateTable('workingPaper').set({state: 'reviewed'}).execute())
        t.is(await submit(), 303)
      },
    },
  ],
}
