// Finds the form on which a user can fix a referral's breach of a compliance rule. Each function returns null if no
// form applies.
import type {FormToFixBreach, FormToFixBreachContext, RuleSubject} from '#core/rules'
import {
  findPaperApprovalStep,
  findPendingSignatureForm,
  listDecisionSteps,
  listRecordDecisions,
} from '#services/approvals'
import {signaturePath} from '#services/signatures'
import {loadReferralDeadlines, referralDeadlineRuleIds} from './clock.ts'
import {listReferralEntries, referralById} from './link.store.ts'
import {isReferralSentOrAnswered, referralEntryPath, referralPath, referralSubject} from './link.ts'
import {listReferralWaitingPeriods, listRequiredReminders} from './occurrences.ts'
import {loadReferralsForRuleCheck} from './rule-subject.store.ts'
import type {ReferralTable} from './tables.ts'

type FormFinder = (link: ReferralTable, context: FormToFixBreachContext) => Promise<FormToFixBreach>

const findSendingForm: FormFinder = async ({id, state}, context) => {
  const {db} = context.deps
  if (state === 'returned') return `${referralPath(id)}/correct`
  if (state === 'proposed') return findPendingSignatureForm(referralSubject, id, context)
  const [request] = await listRecordDecisions(db, referralSubject, id)
  const step = request?.state === 'approved' ? (await listDecisionSteps(db, request.id)).at(-1) : undefined
  if (!step?.onPaper || !step.signatureId) return null
  const href = `${signaturePath(step.signatureId)}/correction`
  return (await findPaperApprovalStep(db, context.caller.ability, request)) ? href : {href, isAllowed: false}
}

const findAnswerForm: FormFinder = async ({id, state}, {deps: {db}, isPast}) => {
  if (!isPast) return state === 'sent' ? `${referralPath(id)}/answer` : null
  const first = (await listReferralEntries(db, [id])).findLast(({kind}) =>
    ['answer', 'not-ours', 'ended'].includes(kind),
  )
  // Link to the correction form only if the complaints centre entered this entry itself, such as an answer received on
  // paper. The centre may not correct what an agency entered.
  return first && (first.onPaper || first.kind === 'ended') ? `${referralEntryPath(id, first.id)}/correction` : null
}

const findReminderForm: FormFinder = async (link, {deps, occurrence, isPast}) => {
  const [judged] = isPast ? await loadReferralsForRuleCheck(deps.db, {ids: [link.id]}) : []
  if (judged?.entries.some(({kind}) => kind === 'reminded')) {
    const clock = await loadReferralDeadlines(deps, deps.db)
    const reminders = listRequiredReminders(listReferralWaitingPeriods(judged, clock), clock, deps.clock.today())
    const entry = reminders.find(({key}) => key === occurrence)?.entry
    if (entry?.kind === 'reminded') return `${referralEntryPath(link.id, entry.id)}/correction`
  }
  return isReferralSentOrAnswered(link) ? `${referralPath(link.id)}/reminded` : null
}

const finders = {
  [referralDeadlineRuleIds.sending]: findSendingForm,
  [referralDeadlineRuleIds.report]: findAnswerForm,
  [referralDeadlineRuleIds.reminder]: findReminderForm,
}

export const findFormToFixReferralBreach: RuleSubject['mend'] = async (id, _fact, context) => {
  const link = await referralById(context.deps.db, id)
  return (link && (await finders[context.ruleId]?.(link, context))) ?? null
}
