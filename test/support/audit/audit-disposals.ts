import type {ExecutionContext} from 'ava'
import {disposalsIn} from '../privacy/disposals.ts'
import type {auditOffice} from './audit-office.ts'

/** The first day on which what ended on the day of the tests has run out. */
export const runOut = '2037-01-16'

/** The lists of the chief auditor. */
export async function listsOf(t: ExecutionContext, office: Awaited<ReturnType<typeof auditOffice>>) {
  const {deps, staff, chief, governor} = office
  const head = await staff('head-of-office', 'หัวหน้าสำนักงาน')
  const lists = disposalsIn(t, deps, {chief: head.client, governor: governor.client})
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
