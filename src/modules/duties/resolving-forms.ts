// Finds the form on which a user can fix a yearly duty's breach of a compliance rule.
import {can, type Reader, rowById} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {giftPolicyPath} from '#modules/integrity'
import {findPendingSignatureForm} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {findDutyYear} from './duty.store.ts'
import {type DutyItemTable, type DutyKind, type DutyTable, dutyItemPath, dutyPath, dutySubject} from './duty.ts'
import {findEthicsYear} from './ethics/ethics.store.ts'
import {ethicsYearPath} from './ethics/ethics.ts'
import {findPmqaSubmission} from './office-year.store.ts'
import {disclosurePath, listItemLivePages} from './openness/disclosure.ts'
import {type DisclosureSummary, summarisePublications} from './openness/year-facts.ts'
import {loadPmqaYear} from './pmqa/pmqa.store.ts'
import {hasReachedPmqaStage, type PmqaStage, pmqaYearPath} from './pmqa/pmqa.ts'

type Year = {fiscalYear: number}

const reopeningForm = ({id, destroyedOn}: DutyTable) => (destroyedOn ? null : `${dutyPath(id)}/reopening`)

/**
 * `findForm` finds the form that fixes a compliance breach, but needs the duty's record for that fiscal year to be
 * open. This wrapper returns the creation form instead if the record is missing, and the reopening form if it is
 * closed.
 */
const inOpenYear =
  (
    kind: DutyKind,
    findForm: (db: Reader, duty: DutyTable, context: FormToFixBreachContext) => Promise<FormToFixBreach>,
  ) =>
  async ({fiscalYear}: Year, _fact: string, context: FormToFixBreachContext): Promise<FormToFixBreach> => {
    const {db} = context.deps
    const duty = await findDutyYear(db, context.unitId ?? '', kind, fiscalYear)
    if (!duty) return `${dutyPath('new')}?kind=${kind}&year=${fiscalYear}`
    return duty.closedOn ? reopeningForm(duty) : findForm(db, duty, context)
  }

export const findFormToFixEthicsReportBreach = inOpenYear(
  'ethics',
  async (db, {id}) => `${ethicsYearPath(id)}/${(await findEthicsYear(db, id)) ? 'sending' : 'responsible'}`,
)

const publicationForm = ({id, state, page}: DutyItemTable) =>
  state === 'waived' ? `${dutyItemPath(id)}/reopening` : disclosurePath(id, page === null ? 'link' : 'pages')

/**
 * Returns the form on which a user can fix a late publication date. If the content was published late in Mukda but on
 * time on another website, the user records that website's URL with the earlier date.
 */
const publicationDateForm = ({id, itemId, url}: DisclosureSummary) =>
  disclosurePath(itemId, url === null ? 'link' : `date/${id}`)

export const findFormToFixDisclosureBreach = inOpenYear('openness', async (db, duty) => {
  const {unpublished, latest} = await summarisePublications(db, duty)
  if (unpublished[0]) return publicationForm(unpublished[0])
  return latest ? publicationDateForm(latest) : `${dutyPath(duty.id)}/item`
})

const giftReportForm = inOpenYear('openness', async (db, duty) => {
  const {items, giftReport} = await summarisePublications(db, duty)
  if (giftReport) return publicationDateForm(giftReport)
  const item = items.find(
    (each) => each.state !== 'dropped' && listItemLivePages(each).some(({page}) => page === 'gift-report'),
  )
  return item ? publicationForm(item) : `${dutyPath(duty.id)}/item`
})

export async function findFormToFixGiftPolicyBreach(
  year: Year,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  if (fact !== 'giftPolicyDeclaredOn') return giftReportForm(year, fact, context)
  const {deps, caller, unitId} = context
  const isOver = year.fiscalYear < fiscalYearOf(deps.clock.today())
  return {
    href: giftPolicyPath(isOver ? 'from-paper' : 'new'),
    isAllowed: can(caller.ability, 'propose', 'GiftPolicy', {unitId}),
  }
}

/** The form to open at each PMQA stage. `reviewed` has none, because the assessment awaits the governor's signature. */
const submissionSteps: Record<PmqaStage, string | null> = {
  profile: 'profile',
  drafting: 'review',
  reviewed: null,
  approved: 'submission',
  submitted: 'correction',
  assessed: 'correction',
  'plan-running': 'correction',
}

export const findFormToFixPmqaSubmissionBreach = inOpenYear('pmqa', async (db, {id}, context) => {
  const step = submissionSteps[(await findPmqaSubmission(db, id))?.state ?? 'profile']
  return step ? pmqaYearPath(id, step) : findPendingSignatureForm(dutySubject, id, context)
})

/**
 * Finds the form on which a user can fix a PMQA assessment's breach of a compliance rule. After the review, answers can
 * be changed only through the amendment form. After the external assessor's result is recorded, only the assessor's
 * score can be corrected.
 */
export async function findFormToFixPmqaAssessmentBreach(
  id: string,
  fact: string,
  {deps: {db}}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const duty = await rowById(db, 'duty', id)
  if (duty?.closedOn) return reopeningForm(duty)
  if (!duty) return null
  const {stage, official} = await loadPmqaYear(db, duty)
  if (hasReachedPmqaStage(stage, 'assessed')) return fact === 'overall' ? pmqaYearPath(id, 'assessor') : null
  if (fact === 'overall' && official?.origin !== 'confirmed') return pmqaYearPath(id, 'score')
  return hasReachedPmqaStage(stage, 'reviewed')
    ? pmqaYearPath(id, 'amendment')
    : pmqaYearPath(id, submissionSteps[stage] ?? 'review')
}
