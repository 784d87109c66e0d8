// Finds the form in which to fix a finding's compliance breach. It is always an auditors' form, even if the duty is the
// agency's, because auditors can enter what the agency sent by letter.

import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {addDutyRoundToPath} from '#modules/compliance'
import {findPendingSignatureForm} from '#services/approvals'
import {findPaperEntryFormPath} from '../../../paper-entry-form.ts'
import {listFindingEditions} from '../edition/edition.store.ts'
import {findAmendmentBlocker, findingEditionPath, findingEditionSubject, isEditionPending} from '../edition/edition.ts'
import {findingPath} from '../finding.ts'
import {type FollowUpFindingRow, findPermittedFinding} from '../follow-up/follow-up.store.ts'
import {awaitingResponseMessage, isFindingInFollowUp} from '../follow-up/follow-up.ts'
import {listRepliesToExternalAuditor} from '../others/others.store.ts'
import {findLastReplyToExternalAuditor} from '../others/others.ts'
import {findingComplianceRuleIds, findingPartsRuleId} from './rule-subject.occurrences.ts'
import {loadFindingDutyPeriods} from './rule-subject.rounds.ts'
import {loadFollowUpStepsByFinding} from './rule-subject.store.ts'

export async function findFormToFixFindingBreach(
  id: string,
  _fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, caller, unitId} = context
  const isAllowed = can(caller.ability, 'follow-up', 'Finding', {id, unitId})
  const finding = await findPermittedFinding(deps.db, caller.ability, 'inspect', id)
  if (!finding) return {href: findingPath(id), isAllowed: false, role: 'auditor'}
  const form = await findForm(finding, context)
  return typeof form === 'string' ? {href: form, isAllowed, role: 'auditor'} : form
}

async function findForm(finding: FollowUpFindingRow, context: FormToFixBreachContext): Promise<FormToFixBreach> {
  const {deps, ruleId, occurrence, isPast} = context
  const {id, state} = finding
  const path = findingPath(id)
  if (ruleId === findingComplianceRuleIds.demandReport)
    return isPast ? findReplyWithdrawalPath(finding, context) : addDutyRoundToPath(`${path}/source-reply`, occurrence)
  if (ruleId === findingComplianceRuleIds.followUp && isPast) return findFollowUpWithdrawalPath(finding, context)
  if (!isFindingInFollowUp(finding))
    return state === 'closed' && finding.engagementState !== 'closed' ? `${path}/reopening` : null
  if (ruleId === findingComplianceRuleIds.followUp) return addDutyRoundToPath(`${path}/follow-ups`, occurrence)
  if (ruleId === findingPartsRuleId) return findTextCorrectionForm(finding, context)
  if (ruleId === findingComplianceRuleIds.response)
    return isPast
      ? findPaperEntryFormPath(deps.db, {subject: 'Finding', id}, 'agency-answered', 'withdrawal')
      : `${path}/answer-letter`
  if (!completionRules.includes(ruleId)) return null
  // The verification form also fixes a completion date that was recorded too late. The earliest verification determines
  // that date, so the auditor can record another one with the true date.
  return `${path}/${awaitingResponseMessage(finding, deps.clock.today()) ? 'answer-letter' : 'verification'}`
}

const completionRules = ['internal-auditors/agreed-action-on-time', 'state-audit/demand-completed']

/** A round that was settled as missed can be corrected by entering the act that was done on paper at the time. */
const findMissedRoundPath = (finding: FollowUpFindingRow, form: string, occurrence: string) =>
  isFindingInFollowUp(finding) ? addDutyRoundToPath(`${findingPath(finding.id)}/${form}`, occurrence) : null

/**
 * Returns the path of the form that withdraws the reply behind a compliance result. Returns null unless that reply is
 * the finding's last, because earlier replies cannot be withdrawn.
 */
async function findReplyWithdrawalPath(finding: FollowUpFindingRow, {deps, occurrence}: FormToFixBreachContext) {
  const act = (await loadFindingDutyPeriods(deps, finding, 'demandReport')).find(({key}) => key === occurrence)?.act
  if (!act) return findMissedRoundPath(finding, 'source-reply', occurrence)
  const isLast =
    act.id === findLastReplyToExternalAuditor(await listRepliesToExternalAuditor(deps.db, [finding.id]))?.id
  return isLast ? `${findingPath(finding.id)}/source-reply/withdrawal` : null
}

/**
 * Returns the path of the form that withdraws the follow-up behind a compliance result, or null if the follow-up cannot
 * be withdrawn.
 */
async function findFollowUpWithdrawalPath(finding: FollowUpFindingRow, {deps, occurrence}: FormToFixBreachContext) {
  const act = (await loadFindingDutyPeriods(deps, finding, 'followUp')).find(({key}) => key === occurrence)?.act
  if (!act) return findMissedRoundPath(finding, 'follow-ups', occurrence)
  const steps = (await loadFollowUpStepsByFinding(deps.db, [finding.id])).get(finding.id) ?? []
  const step = steps.find(({id}) => id === act.id)
  const canWithdraw = step?.kind === 'followed-up' || isFindingInFollowUp(finding)
  if (!step || !canWithdraw) return null
  return `${findingPath(finding.id)}/follow-ups/${step.id}/mistake`
}

async function findTextCorrectionForm(finding: FollowUpFindingRow, context: FormToFixBreachContext) {
  const {id, engagementState} = finding
  if (engagementState === null) return `${findingPath(id)}/correction`
  if (findAmendmentBlocker(finding, {state: engagementState})) return null
  const waiting = (await listFindingEditions(context.deps.db, id)).find(isEditionPending)
  if (waiting?.state === 'with-governor') return findPendingSignatureForm(findingEditionSubject, waiting.id, context)
  return waiting ? findingEditionPath(waiting.id) : `${findingPath(id)}/editions/amendment`
}
