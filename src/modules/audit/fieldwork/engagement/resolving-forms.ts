// Finds the form in which an engagement's compliance result can be resolved. The chief audit executive may submit all
// of these forms.
import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {listEngagementReferrals} from '../../follow-up/referral/referral.store.ts'
import {referralsPath} from '../../follow-up/referral/referral.ts'
import {findPaperEntryFormPath} from '../../paper-entry-form.ts'
import {workingPaperPath} from '../paper/working-paper.ts'
import {listImpairments} from '../team/impairment.store.ts'
import {impairmentKey} from '../team/impairment.ts'
import {listTeamMemberships} from '../team/team.store.ts'
import {isMembershipActiveOn, teamPath} from '../team/team.ts'
import {isSelfReviewed} from './at-report.ts'
import {type EngagementRow, engagementById} from './engagement.store.ts'
import {engagementPath, isEngagementClosedOrCancelled} from './engagement.ts'
import {listWorkingPaperStates} from './engagement-facts.store.ts'
import {governorReferralRules, reportDeadlineRuleId, seriousFindingRuleId} from './occurrences.ts'

/**
 * Maps a value that compliance rules check, such as `hasScope`, to the section of the engagement's page where users
 * fill it in. These sections can be edited only until the report is submitted.
 */
const sections: Record<string, string> = {
  hasObjectives: '#objectives',
  hasScope: '#plan',
  hasConclusion: '#conclusion',
}

export async function findFormToFixEngagementBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, caller, unitId} = context
  const isAllowed = can(caller.ability, 'lead', 'Engagement', {id, unitId})
  const engagement = await engagementById(deps.db, id)
  if (!engagement) return null
  const isFrozen = engagement.reportSubmittedOn !== null || isEngagementClosedOrCancelled(engagement)
  const href =
    (await formPath(engagement, context)) ?? (isFrozen ? null : await findFactForm(engagement, fact, context))
  return href ? {href, isAllowed, role: 'chief-auditor'} : null
}

/**
 * Finds the form in which to fix a failed compliance check before the report is submitted. After submission, the
 * checked data is frozen.
 */
async function findFactForm(
  engagement: EngagementRow,
  fact: string,
  context: FormToFixBreachContext,
): Promise<string | null> {
  if (fact === 'auditorsWithinLookBack' || fact === 'impairmentsUndisclosed') return teamForm(engagement, fact, context)
  if (sections[fact]) return `${engagementPath(engagement.id)}${sections[fact]}`
  if (fact !== 'workingPapersUnreviewed' && fact !== 'workingPapersSelfReviewed') return null
  const paper = (await listWorkingPaperStates(context.deps.db, [engagement.id])).find((each) =>
    fact === 'workingPapersUnreviewed' ? each.state !== 'reviewed' : isSelfReviewed(each),
  )
  // The button to sign or review the working paper is at the top of its page.
  return paper ? `${workingPaperPath(paper)}#page-actions` : null
}

/**
 * Returns the path of the form for the referral to the governor that a compliance result is about. Results saved by
 * older Mukda versions do not identify the referral. For those, the first unresolved referral is used.
 */
async function findReferralForm(id: string, kind: string, {deps, occurrence}: FormToFixBreachContext): Promise<string> {
  const all = occurrence ? [] : (await listEngagementReferrals(deps.db, [id])).filter((each) => each.kind === kind)
  const referralId = occurrence || (all.find(({settledOn}) => settledOn === null) ?? all.at(-1))?.id
  return `${referralsPath(id)}/${referralId ? `${referralId}/edit` : 'new'}`
}

async function formPath(engagement: EngagementRow, context: FormToFixBreachContext): Promise<string | null> {
  const {deps, ruleId, occurrence} = context
  const {id, state, startedOn} = engagement
  const path = engagementPath(id)
  const correction = `${path}/correction`
  const referralDuty = governorReferralRules.find(({rule}) => rule === ruleId)
  if (referralDuty) return findReferralForm(id, referralDuty.kind, context)
  switch (ruleId) {
    case seriousFindingRuleId:
      return occurrence && !isEngagementClosedOrCancelled(engagement)
        ? `${findingPath(occurrence)}/urgent-report`
        : null
    case reportDeadlineRuleId:
      if (state === 'draft-report') return `${path}/draft-report`
      return state === 'response' ? `${path}/reporting` : correction
    case 'internal-auditors/work-programme-approved-first':
      return correction
    case 'comptroller-general/engagement-in-approved-plan':
      if (startedOn === null) return isEngagementClosedOrCancelled(engagement) ? null : `${path}/cancellation`
      return (await findPaperEntryFormPath(deps.db, {subject: 'Engagement', id}, 'fieldwork-begun')) ?? correction
    default:
      return null
  }
}

/**
 * Returns the path of the form that fixes an auditor's lack of independence. Normally, this form removes the auditor
 * from the team. The chief audit executive instead gets the form to disclose their own impairment, unless it breaks the
 * one-year cooling-off rule.
 */
async function teamForm(engagement: EngagementRow, fact: string, {deps: {db, clock}, caller}: FormToFixBreachContext) {
  const today = clock.today()
  const team = (await listTeamMemberships(db, engagement.id)).filter((member) => isMembershipActiveOn(member, today))
  const isLookBack = fact === 'auditorsWithinLookBack'
  const officialIds = team.map(({officialId}) => officialId)
  const impairment = (await listImpairments(db, engagement, officialIds, today)).find(({kind, bars, disclosed}) =>
    isLookBack ? kind === 'look-back' : bars && !disclosed,
  )
  const member = team.find(({officialId}) => officialId === impairment?.officialId)
  if (!impairment || !member) return null
  const path = teamPath(engagement.id)
  if (!isLookBack && member.officialId === caller.actor.officialId)
    return `${path}/impairments/${impairmentKey(impairment)}/disclosure`
  return `${path}/members/${member.id}/${member.toDay === null ? 'removal' : 'correction'}`
}
