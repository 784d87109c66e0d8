import {can, canSome} from '#core'
import type {RuleSubject} from '#core/rules'
import {ordersUnderWay} from '../../order/list/list.store.ts'
import {orderPath, startPath} from '../../order/order.ts'
import {isResultKey} from '../../probation/occurrences.ts'
import {evaluationPath, probationRule} from '../../probation/probation.ts'
import {officialPath} from '../official.ts'
import {visibleOfficial} from '../official-file.store.ts'

/** Finds the form that resolves a result about an official. */
export const findOfficialForm: RuleSubject['mend'] = async (id, fact, {deps, caller, ruleId, occurrence, isPast}) => {
  const {ability, actor} = caller
  if (isResultKey(occurrence) && !isPast) {
    const order = (await ordersUnderWay(deps.db, ability, [id], ['probation-passed', 'probation-failed'])).get(id)
    const href = order ? orderPath(order.orderId) : startPath('probation-passed', id)
    return {href, isAllowed: canSome(ability, 'draft', 'Order') && actor.officialId !== id}
  }
  const href =
    ruleId === probationRule && !isResultKey(occurrence)
      ? `${evaluationPath(id)}?stage=${occurrence}`
      : ruleId === probationRule
        ? officialPath(id) // The file lists the order, whose page offers its corrections.
        : `${officialPath(id)}/correction#f-${fact}`
  if (actor.officialId !== null || !canSome(ability, 'correct', 'Official')) return href
  // An account that is tied to no file may not correct a file that has the account's name.
  const row = await visibleOfficial(deps.db, ability, id)
  return {href, isAllowed: row !== undefined && can(ability, 'correct', 'Official', row)}
}
