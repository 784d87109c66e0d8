// Finds the form in which a user can resolve a compliance result of a yearly duty.
import {can, type Reader, rowById} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {giftPolicyPath} from '#modules/integrity'
import {findSignatureForm} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {dutyOfYear} from './duty.store.ts'
import {type DutyKind, type DutyTable, dutyPath, dutySubject, type ItemTable, itemPath} from './duty.ts'
import {ethicsYearOf} from './ethics/ethics.store.ts'
import {ethicsYearPath} from './ethics/ethics.ts'
import {submissionOf} from './office-year.store.ts'
import {disclosurePath, pagesOf} from './openness/disclosure.ts'
import {type Edition, publicationsOf} from './openness/year-facts.ts'
import {standingNow} from './pmqa/pmqa.store.ts'
import {hasReached, pmqaYearPath, type Stage} from './pmqa/pmqa.ts'

type Year = {fiscalYear: number}

const reopeningForm = ({id, destroyedOn}: DutyTable) => (destroyedOn ? null : `${dutyPath(id)}/reopening`)

/** Wraps a form finder, so that it returns the form for opening or reopening the duty year if that year is not open. */
const inOpenYear =
  (kind: DutyKind, findForm: (db: Reader, duty: DutyTable, context: MendContext) => Promise<ResolvingForm>) =>
  async ({fiscalYear}: Year, _fact: string, context: MendContext): Promise<ResolvingForm> => {
    const {db} = context.deps
    const duty = await dutyOfYear(db, context.unitId ?? '', kind, fiscalYear)
    if (!duty) return `${dutyPath('new')}?kind=${kind}&year=${fiscalYear}`
    return duty.closedOn ? reopeningForm(duty) : findForm(db, duty, context)
  }

export const ethicsReportForm = inOpenYear(
  'ethics',
  async (db, {id}) => `${ethicsYearPath(id)}/${(await ethicsYearOf(db, id)) ? 'sending' : 'responsible'}`,
)

const publicationForm = ({id, state, page}: ItemTable) =>
  state === 'waived' ? `${itemPath(id)}/reopening` : disclosurePath(id, page === null ? 'link' : 'pages')

/**
 * Returns the form for correcting a publication date. Content that Mukda published late may have appeared elsewhere on
 * time, which is recorded as a dated link.
 */
const publicationDateForm = ({id, itemId, url}: Edition) => disclosurePath(itemId, url === null ? 'link' : `date/${id}`)

export const disclosureForm = inOpenYear('openness', async (db, duty) => {
  const {unpublished, latest} = await publicationsOf(db, duty)
  if (unpublished[0]) return publicationForm(unpublished[0])
  return latest ? publicationDateForm(latest) : `${dutyPath(duty.id)}/item`
})

const giftReportForm = inOpenYear('openness', async (db, duty) => {
  const {items, giftReport} = await publicationsOf(db, duty)
  if (giftReport) return publicationDateForm(giftReport)
  const item = items.find((each) => each.state !== 'dropped' && pagesOf(each).some(({page}) => page === 'gift-report'))
  return item ? publicationForm(item) : `${dutyPath(duty.id)}/item`
})

export async function giftPolicyForm(year: Year, fact: string, context: MendContext): Promise<ResolvingForm> {
  if (fact !== 'giftPolicyDeclaredOn') return giftReportForm(year, fact, context)
  const {deps, caller, unitId} = context
  const isOver = year.fiscalYear < fiscalYearOf(deps.clock.today())
  return {
    href: giftPolicyPath(isOver ? 'from-paper' : 'new'),
    isAllowed: can(caller.ability, 'propose', 'GiftPolicy', {unitId}),
  }
}

/** The form to open at each PMQA stage. `reviewed` has none, because the assessment awaits the governor's signature. */
const submissionSteps: Record<Stage, string | null> = {
  profile: 'profile',
  drafting: 'review',
  reviewed: null,
  approved: 'submission',
  submitted: 'correction',
  assessed: 'correction',
  'plan-running': 'correction',
}

export const pmqaSubmissionForm = inOpenYear('pmqa', async (db, {id}, context) => {
  const step = submissionSteps[(await submissionOf(db, id))?.state ?? 'profile']
  return step ? pmqaYearPath(id, step) : findSignatureForm(dutySubject, id, context)
})

/**
 * Finds the form that resolves a compliance result of a PMQA assessment. Reviewed answers change only by an amendment,
 * and after the assessor's result only the assessor's score can be corrected.
 */
export async function pmqaAssessmentForm(id: string, fact: string, {deps: {db}}: MendContext): Promise<ResolvingForm> {
  const duty = await rowById(db, 'duty', id)
  if (duty?.closedOn) return reopeningForm(duty)
  if (!duty) return null
  const {stage, official} = await standingNow(db, duty)
  if (hasReached(stage, 'assessed')) return fact === 'overall' ? pmqaYearPath(id, 'assessor') : null
  if (fact === 'overall' && official?.origin !== 'confirmed') return pmqaYearPath(id, 'score')
  return hasReached(stage, 'reviewed')
    ? pmqaYearPath(id, 'amendment')
    : pmqaYearPath(id, submissionSteps[stage] ?? 'review')
}
