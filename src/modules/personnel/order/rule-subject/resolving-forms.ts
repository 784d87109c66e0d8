import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {correctionPath, isCorrectable} from '../correction/correction.ts'
import {linePath, orderPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'
import {orderOfLine} from './rule-subject.store.ts'

/** The field for each fact that can be stated on the form for a line's facts. */
const factFields: Readonly<Record<string, string>> = {
  orderedBy: 'orderedBy',
  delegationCited: 'delegationCited',
  consentOnFile: 'consent',
  provincialService: 'administration',
  toLevelRank: 'lowerLevel',
  fromLevelRank: 'lowerLevel',
  submittedOn: 'submittedOn',
  heldDays: 'heldDays',
  politicalOrElection: 'politicalOrElection',
}

/** The other facts are the order's content. Only a draft, or an order copied from paper, has a form for them. */
function formPath(order: OrderTable, lineId: string, fact: string): string {
  if (fact in factFields) return `${linePath(lineId)}/facts#f-${factFields[fact]}`
  if (order.state === 'draft') return `${orderPath(order.id)}/lines/${lineId}/change`
  return isCorrectable(order) ? `${correctionPath(order.id)}/lines/${lineId}/change` : orderPath(order.id)
}

/** Finds the form that resolves a result about a line of an order. Nobody changes a line about themselves. */
export const findLineForm: RuleSubject['mend'] = async (id, fact, {deps, caller: {ability, actor}}) => {
  const order = await orderOfLine(deps.db, id)
  if (!order) return {href: linePath(id), isAllowed: false}
  const isAllowed = can(ability, 'correct', 'OrderLine', order) && order.officialId !== actor.officialId
  return {href: formPath(order, id, fact), isAllowed}
}
