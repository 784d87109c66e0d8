// Finds the form on which a user can fix an unmet compliance rule about a consumer dispute.

import {can} from '#core'
import type {FormToFixBreachContext, RuleSubject} from '#core/rules'
import {serviceCounterRuleIds} from '../counter/law.ts'
import {isMatterOpen, matterPath, matterSubject} from '../matter/matter.ts'
import {triagePath} from '../triage/triage.ts'
import {loadDisputeProgress} from './consumer.store.ts'
import {disputePath, isReferralRequiredAfterClosing, listUnsentConsumerNotices} from './consumer.ts'

type Progress = NonNullable<Awaited<ReturnType<typeof loadDisputeProgress>>>

/**
 * Returns the name of the form on which a user can fix a breach of a compliance rule. Returns null if the centre cannot
 * work on the dispute now, for example while the matter is referred to an agency.
 */
function findFormName(matter: Progress, {ruleId, isPast}: FormToFixBreachContext): string | null {
  if (isPast) return 'correction'
  if (ruleId === serviceCounterRuleIds.notices)
    return isMatterOpen(matter) && listUnsentConsumerNotices(matter).length > 0 ? 'sheet' : 'correction'
  if (ruleId === serviceCounterRuleIds.referral)
    return matter.state === 'ours' || isReferralRequiredAfterClosing(matter) ? 'referral' : null
  if (ruleId !== serviceCounterRuleIds.mediation || matter.state !== 'ours') return null
  if (matter.lastResult === null) return 'record'
  return matter.lastResult === 'agreed' ? 'agreement' : 'unsettled'
}

export const findFormToFixDisputeBreach: RuleSubject['mend'] = async (id, _fact, context) => {
  const matter = await loadDisputeProgress(context.deps.db, id)
  const name = matter && findFormName(matter, context)
  if (!matter || (!name && !isMatterOpen(matter))) return null
  if (!name && matter.state === 'sent') return {waitsFor: 'agency'}
  const matterStep = matter.state === 'new' ? triagePath(id) : `${matterPath(id)}#next`
  return {
    href: name ? `${disputePath(id)}/${name}` : matterStep,
    isAllowed: can(context.caller.ability, 'edit', matterSubject, matter),
    role: 'centre-officer',
  }
}
