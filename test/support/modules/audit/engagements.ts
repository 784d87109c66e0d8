import type {ExecutionContext} from 'ava'
import {approveInput, planItemInput, postAndAssertAccepted, readPageJson, setUpAuditPlanning} from './audit-plans.ts'

/** A year's plan, approved by the governor, with one audit of an agency that nobody has opened yet. */
export async function setUpApprovedPlan(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpAuditPlanning(t, options)
  const {chief, governor, plan, agency, auditors, road} = office
  await postAndAssertAccepted(
    t,
    chief,
    `${plan}/items`,
    planItemInput({agency, auditors}, {auditableId: road.split('/').at(-1) ?? ''}),
  )
  const paper = await office.propose()
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  return office
}

/** Sets up an approved annual plan whose only audit the chief auditor has opened as an engagement. */
export async function setUpOpenedEngagement(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpApprovedPlan(t, options)
  const list = await readPageJson(office.chief, '/audit/engagements?year=2571')
  const engagement = await postAndAssertAccepted(t, office.chief, list.unopened[0].open.action)
  return {...office, engagement}
}

/** What an engagement's page says is still missing before its next state. */
export const readEngagementBlockers = async (
  who: Parameters<typeof readPageJson>[0],
  engagement: string,
): Promise<string[]> => (await readPageJson(who, engagement)).gate.blocks.map(({text}: {text: string}) => text)
