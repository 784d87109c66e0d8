import type {RuleSubject} from '#core/rules'
import {visibleLeave} from './leave.store.ts'
import {leavePath} from './leave.ts'
import {hasLeavePermission} from './waiting.ts'

/**
 * Finds the form on which a compliance result about a leave can be resolved. For a pending ordination leave this is the
 * decision form, because approval waives short notice.
 */
export const findLeaveResolutionForm: RuleSubject['mend'] = async (id, _, {deps, caller: {ability}, ruleId}) => {
  const row = await visibleLeave(deps.db, ability, id)
  if (row && !['waiting', 'approved'].includes(row.state)) return null
  const needsDecision = row?.state === 'waiting' && ruleId === 'prime-minister/ordination-leave'
  return {
    href: `${leavePath(id)}/${needsDecision ? 'decision' : 'correction'}`,
    isAllowed: row !== undefined && hasLeavePermission(ability, 'record', row),
  }
}
