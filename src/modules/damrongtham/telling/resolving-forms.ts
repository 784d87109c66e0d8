// Finds the form in which a user can resolve a matter's compliance result under the rules on answering and routing
// complaints.
import {can, rowById} from '#core'
import type {MendContext, RuleSubject} from '#core/rules'
import {handoverPath, mayHandOver} from '../handover/handover.ts'
import {matterPath, matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {maySort, sortingPath} from '../sorting/sorting.ts'
import {tellingsOf} from './telling.store.ts'
import {correctionPath, routingRule} from './telling.ts'

function routingPath(matter: MatterTable): string | null {
  if (maySort(matter)) return sortingPath(matter.id)
  return mayHandOver(matter) ? handoverPath(matter.id) : null
}

/**
 * Returns the correction form of a late notification whose date was entered by hand. Otherwise returns the form for
 * recording a notification, which can be backdated.
 */
async function findAnswerPath({id, toldOn}: MatterTable, {deps, isPast}: MendContext): Promise<string> {
  const tellings = isPast ? await tellingsOf(deps.db, [id]) : []
  const first = tellings.find(({onDay, way, withdrawnOn}) => onDay === toldOn && way !== 'page' && !withdrawnOn)
  return first ? correctionPath(id, first.id) : `${matterPath(id)}/telling`
}

export const matterResolvingForm: RuleSubject['mend'] = async (id, _fact, context) => {
  const {deps, caller, ruleId} = context
  const matter = await rowById(deps.db, 'matter', id)
  if (!matter) return {href: matterPath(id), isAllowed: false}
  if (ruleId === routingRule && matter.state === 'closed')
    return {href: `${matterPath(id)}/reopening`, isAllowed: can(caller.ability, 'settle', matterSubject, matter)}
  const href = ruleId === routingRule ? routingPath(matter) : await findAnswerPath(matter, context)
  if (!href) return null
  return {href, isAllowed: can(caller.ability, 'edit', matterSubject, matter), role: 'centre-officer'}
}
