// Finds the form on which a user can fix a referral's breach of a compliance rule. Each function returns null if no
// form applies.
import type {ResolvingForm, ResolvingFormContext, RuleSubject} from '#core/rules'
import {findPaperApprovalStep, findSignatureForm, listDecisionSteps, listRecordDecisions} from '#services/approvals'
import {linkRules, loadLinkDeadlines} from './clock.ts'
import {linkById, listLinkEntries} from './link.store.ts'
import {isLinkWithAgency, linkEntryPath, linkPath, linkSubject} from './link.ts'
import {listLinkWaitingPeriods, reminderOccurrences} from './occurrences.ts'
import {linksToEvaluate} from './rule-subject.store.ts'
import type {LinkTable} from './tables.ts'

type FormFinder = (link: LinkTable, context: ResolvingFormContext) => Promise<ResolvingForm>

const findSendingForm: FormFinder = async ({id, state}, context) => {
  const {db} = context.deps
  if (state === 'returned') return `${linkPath(id)}/correct`
  if (state === 'proposed') return findSignatureForm(linkSubject, id, context)
  const [request] = await listRecordDecisions(db, linkSubject, id)
  if (request?.state !== 'approved' || !(await listDecisionSteps(db, request.id)).at(-1)?.onPaper) return null
  const href = `${linkPath(id)}/signed-day`
  return (await findPaperApprovalStep(db, context.caller.ability, request)) ? href : {href, isAllowed: false}
}

const findAnswerForm: FormFinder = async ({id, state}, {deps: {db}, isPast}) => {
  if (!isPast) return state === 'sent' ? `${linkPath(id)}/answer` : null
  const first = (await listLinkEntries(db, [id])).findLast(({kind}) => ['answer', 'not-ours', 'ended'].includes(kind))
  // The centre corrects only the entries that it typed itself.
  return first && (first.onPaper || first.kind === 'ended') ? `${linkEntryPath(id, first.id)}/correction` : null
}

const findReminderForm: FormFinder = async (link, {deps, occurrence, isPast}) => {
  const [judged] = isPast ? await linksToEvaluate(deps.db, {ids: [link.id]}) : []
  if (judged?.entries.some(({kind}) => kind === 'reminded')) {
    const clock = await loadLinkDeadlines(deps, deps.db)
    const reminders = reminderOccurrences(listLinkWaitingPeriods(judged, clock), clock, deps.clock.today())
    const entry = reminders.find(({key}) => key === occurrence)?.entry
    if (entry?.kind === 'reminded') return `${linkEntryPath(link.id, entry.id)}/correction`
  }
  return isLinkWithAgency(link) ? `${linkPath(link.id)}/reminded` : null
}

const finders = {
  [linkRules.sending]: findSendingForm,
  [linkRules.report]: findAnswerForm,
  [linkRules.reminder]: findReminderForm,
}

export const linkResolvingForm: RuleSubject['mend'] = async (id, _fact, context) => {
  const link = await linkById(context.deps.db, id)
  return (link && (await finders[context.ruleId]?.(link, context))) ?? null
}
