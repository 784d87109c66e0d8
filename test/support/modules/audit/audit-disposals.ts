import type {ExecutionContext} from 'ava'
import {createRecordDisposalActions} from '../privacy/disposals.ts'
import type {setUpAuditOffice} from './audit-office.ts'

/** The first date on which the retention period has expired for an audit record that ended on the default test date. */
export const auditRetentionExpiredOn = '2037-01-16'

/** Returns functions that create, approve and carry out the chief auditor's disposal lists. */
export async function setUpAuditDisposals(t: ExecutionContext, office: Awaited<ReturnType<typeof setUpAuditOffice>>) {
  const {deps, staff, chief, governor} = office
  const head = await staff('head-of-office', 'หัวหน้าสำนักงาน')
  const lists = createRecordDisposalActions(t, deps, {chief: head.client, governor: governor.client})
  const approved = async () => {
    const list = await lists.listed(chief.client, 'audit')
    t.is(await list.sign(governor.client, {outcome: 'approve'}), 200)
    return list
  }
  return {
    head: head.client,
    listed: () => lists.listed(chief.client, 'audit'),
    hold: lists.hold,
    approved,
    destroyed: async () => (await approved()).destroy(),
    offered: () => lists.offered(chief.client, 'audit'),
    on: (day: string) => Object.assign(deps.clock, {today: () => day}),
  }
}
