import {can, type Reader, rowById} from '#core'
import type {FormToFixBreach, FormToFixBreachContext, RuleSubject} from '#core/rules'
import {decisionPath, findOpenDecision, findPendingSignatureForm} from '#services/approvals'
import {officialPath} from '../../official/official.ts'
import {isOrderCorrectable, orderCorrectionPath} from '../correction/correction.ts'
import {orderLinePath, orderPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'
import {findOrderByLineId} from './rule-subject.store.ts'

/**
 * HR enters some of the values that compliance rules need about a personnel order's entry in a separate form. This maps
 * each value's name in the rules to its field in that form.
 */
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

/** The facts that come from the personnel file, each with its field in the form that corrects the file. */
const fileFields: Readonly<Record<string, string>> = {
  raisesLevel: 'positionLevel',
  fromLevel: 'positionLevel',
  levelSince: 'positionSince',
  degree: 'education',
}

/**
 * Returns the path of the form for correcting `fact`, a value on a personnel order's line that a compliance rule
 * checks. Values in `factFields` have their own form. Other values are part of the order's text, which is editable only
 * in a draft, a recalled order or an order entered from paper.
 */
async function formPath(db: Reader, order: OrderTable, lineId: string, fact: string): Promise<string | null> {
  if (fact in factFields) return `${orderLinePath(lineId)}/facts#f-${factFields[fact]}`
  const isHeading = fact === 'effectiveOn'
  if (order.state === 'draft') return `${orderPath(order.id)}/${isHeading ? 'heading' : `lines/${lineId}/change`}`
  const request = await findOpenDecision(db, 'Order', order.id)
  if (request) return `${decisionPath(request.id)}/recall`
  if (!isOrderCorrectable(order)) return null
  return orderCorrectionPath(order.id) + (isHeading ? '' : `/lines/${lineId}/change`)
}

/**
 * Finds the form on which a compliance result about an order entry can be resolved. Users may not change an entry about
 * themselves.
 */
export const findFormToFixOrderLineBreach: RuleSubject['mend'] = async (id, fact, {deps, caller: {ability, actor}}) => {
  const order = await findOrderByLineId(deps.db, id)
  if (!order) return {href: orderLinePath(id), isAllowed: false}
  const isAllowed = can(ability, 'correct', 'OrderLine', order) && order.officialId !== actor.officialId
  if (fact in fileFields) return {href: `${officialPath(order.officialId)}/correction#f-${fileFields[fact]}`, isAllowed}
  const href = await formPath(deps.db, order, id, fact)
  return href ? {href, isAllowed} : null
}

/**
 * Finds the form for an order's next step: proposing, signing or issuing it. Orders that were proposed together share
 * one approval request, and so one signature form.
 */
export async function findFormForNextOrderStep(id: string, context: FormToFixBreachContext): Promise<FormToFixBreach> {
  const {state, folderId} = (await rowById(context.deps.db, 'personnelOrder', id)) ?? {}
  if (state === 'draft') return `${orderPath(id)}/proposal`
  if (state === 'proposed') return findPendingSignatureForm('Order', folderId ?? id, context)
  return state === 'approved' ? `${orderPath(id)}/issue` : null
}
