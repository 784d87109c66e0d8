import {can, canSome} from '#core'
import type {RuleSubject} from '#core/rules'
import {isOrderCorrectable, orderCorrectionPath} from '../../order/correction/correction.ts'
import {findFirstProbationResultOrder, findPendingOrdersByOfficial} from '../../order/list/list.store.ts'
import {newOrderForOfficialPath} from '../../order/order.ts'
import {findFormForNextOrderStep} from '../../order/rule-subject/rule-subject.forms.ts'
import {isProbationResultKey} from '../../probation/occurrences.ts'
import {probationEvaluationPath, probationRuleId} from '../../probation/probation.ts'
import {officialPath} from '../official.ts'
import {findVisibleOfficial} from '../official-file.store.ts'

/**
 * Finds the form on which a user can fix a rule breach that a compliance check found in an official's personnel file.
 */
export const findFormToFixOfficialBreach: RuleSubject['mend'] = async (id, fact, context) => {
  const {deps, caller, ruleId, occurrence, isPast} = context
  const {ability, actor} = caller
  if (isProbationResultKey(occurrence) && !isPast) {
    const order = (
      await findPendingOrdersByOfficial(deps.db, ability, [id], ['probation-passed', 'probation-failed'])
    ).get(id)
    const form = order
      ? await findFormForNextOrderStep(order.orderId, context)
      : newOrderForOfficialPath('probation-passed', id)
    if (typeof form !== 'string') return form
    return {href: form, isAllowed: canSome(ability, 'draft', 'Order') && actor.officialId !== id}
  }
  if (isProbationResultKey(occurrence)) {
    const order = await findFirstProbationResultOrder(deps.db, id)
    if (!order || !isOrderCorrectable(order)) return null
    const isAllowed = can(ability, 'correct', 'OrderLine', {...order, officialId: id}) && actor.officialId !== id
    return {href: orderCorrectionPath(order.id), isAllowed}
  }
  const href =
    ruleId === probationRuleId
      ? `${probationEvaluationPath(id)}?stage=${occurrence}`
      : `${officialPath(id)}/correction#f-${fact}`
  if (actor.officialId !== null || !canSome(ability, 'correct', 'Official')) return href
  // This user's account is not linked to an official, so check the permission on the actual personnel file. Such a user
  // may not correct the file of someone with the same name as their account.
  const row = await findVisibleOfficial(deps.db, ability, id)
  return {href, isAllowed: row !== undefined && can(ability, 'correct', 'Official', row)}
}
