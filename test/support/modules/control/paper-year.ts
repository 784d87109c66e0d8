import type {ExecutionContext} from 'ava'
import {setUpAuditOffice} from '../audit/audit-office.ts'
import {sendWithScan} from '../performance/paper-rounds.ts'
import {readControlSection, setUpInternalControlOffice} from './control.ts'

export const plannedRiskInput = {
  kind: 'corruption',
  process: 'การจัดซื้อ',
  risk: 'เอื้อผู้ขาย',
  likelihood: '3',
  impact: '4',
  response: 'accept',
  measure: 'เฝ้าระวัง',
  owner: 'นางสมใจ พัสดุ',
}
export const riskResultInput = {progress: 'done', progressWords: 'ดำเนินการแล้ว', likelihoodAfter: '1', impactAfter: '4'}

/**
 * Sets up an office on 1 December 2026 whose governor signs on paper, with an empty draft of the risk plan for 2570.
 */
export async function setUpRiskPlanForPaperSigning(t: ExecutionContext) {
  const office = await setUpInternalControlOffice(t, await setUpAuditOffice(t, {today: '2026-12-01'}))
  const {deps, secretary, send} = office
  const owner = secretary.client
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  async function sign(path: string, doneOn: string) {
    t.is((await sendWithScan(owner, `${path}/from-paper`, {doneOn, signer: 'นายสมชาย ใจดี'})).status, 303, path)
  }
  return {
    deps,
    owner,
    plan,
    sign,
    send: (path: string, fields: Parameters<typeof send>[2]) => send(secretary, path, fields),
    recordResult: async () =>
      send(secretary, (await readControlSection(secretary, plan, 'risks')).entries[0].ways[0].href, riskResultInput),
    async signedReport() {
      const {report} = await office.call()
      await sign(report, '2026-11-20')
      return report
    },
  }
}
