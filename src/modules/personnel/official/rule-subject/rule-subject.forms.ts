import {can, canSome} from '#core'
import type {RuleSubject} from '#core/rules'
import {correctionPath, isCorrectable} from '../../order/correction/correction.ts'
import {firstProbationOrder, ordersUnderWay} from '../../order/list/list.store.ts'
import {startPath} from '../../order/order.ts'
import {findIssuingForm} from '../../order/rule-subject/rule-subject.forms.ts'
import {isResultKey} from '../../probation/occurrences.ts'
import {evaluationPath, probationRule} from '../../probation/probation.ts'
import {officialPath} from '../official.ts'
import {visibleOfficial} from '../official-file.store.ts'

/** Finds the form on which a compliance result about an official can be resolved. */
export const findOfficialForm: RuleSubject['mend'] = async (id, fact, context) => {
  const {deps, caller, ruleId, occurrence, isPast} = context
  const {ability, actor} = caller
  if (isResultKey(occurrence) && !isPast) {
    const order = (await ordersUnderWay(deps.db, ability, [id], ['probation-passed', 'probation-failed'])).get(id)
    const form = order ? await findIssuingForm(order.orderId, context) : startPath('probation-passed', id)
    if (typeof form !== 'string') return form
    return {href: form, isAllowed: canSome(ability, 'draft', 'Order') && actor.officialId !== id}
  }
  if (isResultKey(occurrence)) {
    const order = await firstProbationOrder(deps.db, id)
    if (!order || !isCorrectable(order)) return null
    const isAllowed = can(ability, 'correct', 'OrderLine', {...order, officialId: id}) && actor.officialId !== id
    return {href: correctionPath(order.id), isAllowed}
  }
  const href =
    ruleId === probationRule ? `${evaluationPath(id)}?stage=${occurrence}` : `${officialPath(id)}/correction#f-${fact}`
  if (actor.officialId !== null || !canSome(ability, 'correct', 'Official')) return href
  // An account that is not linked to an official may not correct a personnel file with the same name as the account.
  const row = await visibleOfficial(deps.db, ability, id)
  return {href, isAllowed: row !== undefined && can(ability, 'correct', 'Official', row)}
}
