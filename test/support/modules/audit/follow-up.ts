import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {issueFindings} from '#modules/audit/follow-up/finding/draft/draft.actions.ts'
import {postAndAssertAccepted} from './audit-plans.ts'
import {setUpAuditInFieldwork} from './findings.ts'

/** An audited agency with its contact and its head, and the head of another agency. */
export async function setUpAuditedAgency(
  t: ExecutionContext,
  options: Parameters<typeof setUpAuditInFieldwork>[1] = {},
) {
  const office = await setUpAuditInFieldwork(t, options)
  const {staff, agency, id, deps, engagement, bring, chief} = office
  const contact = await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency})
  const head = await staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: agency})
  const stranger = await staff('unit-head', 'หัวหน้าหน่วยอื่น', {unitId: id('สำนักงานที่ดินจังหวัดมุกดาหาร')})
  /**
   * Adds a finding and issues it to the agency.
   * @returns The finding's id.
   */
  const issued = async (more: Record<string, string | string[]> = {}): Promise<string> => {
    const address = await office.add(more)
    const row = await engagement()
    await transact(deps, chief.caller, (tx) => issueFindings(tx, deps, row, '2027-01-10'))
    await bring({state: 'response', draftIssuedOn: '2027-01-10', responseDueOn: '2027-02-10'})
    return address.split('/').at(-1) ?? ''
  }
  /** Has the audited agency's contact person respond to a finding, and the agency's head confirm that response. */
  const answered = async (finding: string) => {
    await postAndAssertAccepted(t, contact, `/audits/findings/${finding}/response`, findingResponseInput())
    await postAndAssertAccepted(t, head, `/audits/findings/${finding}/confirmation`, {version: '1'})
  }
  return {...office, contact, head, stranger, issued, answered}
}

export const findingResponseInput = (more: Record<string, string> = {}) => ({
  stance: 'agree',
  reasons: '',
  action: 'เรียกใบสำคัญครบแล้ว',
  owner: 'หัวหน้ากลุ่มงานบัญชี',
  actionDueOn: '28/2/2570',
  version: '0',
  ...more,
})
