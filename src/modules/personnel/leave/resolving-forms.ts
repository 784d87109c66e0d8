import type {RuleSubject} from '#core/rules'
import {findVisibleLeave} from './leave.store.ts'
import {leavePath} from './leave.ts'
import {hasLeavePermission} from './waiting.ts'

/**
 * Finds the form on which a user can fix a rule breach in a leave record. If pending ordination leave was requested at
 * too short notice, this is the approval form, because approving the leave waives the notice period.
 */
export const findFormToFixLeaveBreach: RuleSubject['mend'] = async (id, _, {deps, caller: {ability}, ruleId}) => {
  const row = await findVisibleLeave(deps.db, ability, id)
  if (row && !['waiting', 'approved'].includes(row.state)) return null
  const needsDecision = row?.state === 'waiting' && ruleId === 'prime-minister/ordination-leave'
  return {
    href: `${leavePath(id)}/${needsDecision ? 'decision' : 'correction'}`,
    isAllowed: row !== undefined && hasLeavePermission(ability, 'record', row),
  }
}
