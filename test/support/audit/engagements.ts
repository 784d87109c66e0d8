import type {ExecutionContext} from 'ava'
import {approval, item, planned, read, send} from './audit-plans.ts'

/** A year's plan, approved by the governor, with one audit of an agency that nobody has opened yet. */
export async function approvedItem(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await planned(t, options)
  const {chief, governor, plan, agency, auditors, road} = office
  await send(t, chief, `${plan}/items`, item({agency, auditors}, {auditableId: road.split('/').at(-1) ?? ''}))
  const paper = await office.propose()
  await send(t, governor, `${paper}/signature`, approval)
  return office
}

/** Sets up an approved annual plan whose only audit the chief auditor has opened as an engagement. */
export async function opened(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await approvedItem(t, options)
  const list = await read(office.chief, '/audit/engagements?year=2571')
  const engagement = await send(t, office.chief, list.unopened[0].open.action)
  return {...office, engagement}
}

/** What an engagement's page says is still missing before its next state. */
export const blocksOf = async (who: Parameters<typeof read>[0], engagement: string): Promise<string[]> =>
  (await read(who, engagement)).gate.blocks.map(({text}: {text: string}) => text)
