// Finds the form on which a user can fix a matter's breach of the compliance rules on answering and routing complaints.
import {can, rowById} from '#core'
import type {FormToFixBreachContext, RuleSubject} from '#core/rules'
import {canHandOverMatter, handoverPath} from '../handover/handover.ts'
import {matterPath, matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {canTriageMatter, triagePath} from '../triage/triage.ts'
import {listPetitionerNotifications} from './notification.store.ts'
import {complaintRoutingRuleId, notificationCorrectionPath} from './notification.ts'

function routingPath(matter: MatterTable): string | null {
  if (canTriageMatter(matter)) return triagePath(matter.id)
  return canHandOverMatter(matter) ? handoverPath(matter.id) : null
}

/**
 * Returns the URL of the form that fixes a missing or late notification to the petitioner. If a late notification has a
 * manually entered date, this is the form to correct that notification. Otherwise it is the form to record a new one,
 * which can be backdated.
 */
async function findAnswerPath({id, toldOn}: MatterTable, {deps, isPast}: FormToFixBreachContext): Promise<string> {
  const tellings = isPast ? await listPetitionerNotifications(deps.db, [id]) : []
  const first = tellings.find(({onDay, way, withdrawnOn}) => onDay === toldOn && way !== 'page' && !withdrawnOn)
  return first ? notificationCorrectionPath(id, first.id) : `${matterPath(id)}/telling`
}

export const findFormToFixMatterBreach: RuleSubject['mend'] = async (id, _fact, context) => {
  const {deps, caller, ruleId} = context
  const matter = await rowById(deps.db, 'matter', id)
  if (!matter) return {href: matterPath(id), isAllowed: false}
  if (ruleId === complaintRoutingRuleId && matter.state === 'closed')
    return {href: `${matterPath(id)}/reopening`, isAllowed: can(caller.ability, 'settle', matterSubject, matter)}
  const href = ruleId === complaintRoutingRuleId ? routingPath(matter) : await findAnswerPath(matter, context)
  if (!href) return null
  return {href, isAllowed: can(caller.ability, 'edit', matterSubject, matter), role: 'centre-officer'}
}
