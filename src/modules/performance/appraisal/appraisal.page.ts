import {type Action, can} from '#core'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {bangkokDay, formatDay, fullName} from '#thai'
import {confirmButton, fact, type PageViewerContext, pageHead} from '#web'
import {appraisalSteps, getAppraisalStepDueDate, getPendingAppraisalStep} from '../calibration/step.ts'
import {formatWeight} from '../decimal.ts'
import {appraisalsPath, formatAppraisalRoundName, roundPath} from '../round/round.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {
  appraisalFormPath,
  appraisalResultSubject,
  appraisalStateTones,
  appraisalSubject,
  grievanceSubject,
  isImportedAppraisal,
  listReversibleAppraisalSteps,
} from './appraisal.ts'
import {canSeeAppraisalLevels} from './replaced-scoring.ts'
import {
  buildAppraisalSegmentCard,
  formatAppraisalScore,
  formatSuperiorName,
  type OfficialAndUnitNames,
} from './share-card.page.ts'
import type {
  AppraisalDevelopmentTable,
  AppraisalGrievanceTable,
  AppraisalItemTable,
  AppraisalReviewTable,
  AppraisalSegmentTable,
  AppraisalTable,
} from './tables.ts'

const [first, ...others] = appraisalSteps
/**
 * The stages in an appraisal's progress bar: the steps of `progress.ts`, with the official's self-assessment inserted
 * after the first.
 */
const stages = [first, 'self', ...others] as const
type Stage = (typeof stages)[number]

/** Returns an appraisal's current stage, or null if it is complete. */
function getCurrentStage({state}: AppraisalRow, shares: readonly AppraisalSegmentTable[]): Stage | null {
  const step = getPendingAppraisalStep(
    state,
    shares.some((share) => share.state === 'agreeing'),
  )
  const waits = shares.some((share) => share.state === 'under-way' && share.selfAssessedAt === null)
  return step === 'score' && waits ? 'self' : step
}

function buildStages(form: AppraisalRow, shares: readonly AppraisalSegmentTable[], {t}: PageViewerContext) {
  const place = getCurrentStage(form, shares)
  const at = place === null ? stages.length : stages.indexOf(place)
  const isSelfAssessed = shares.every(({selfAssessedAt}) => selfAssessedAt !== null)
  return stages.map((step, index) => ({
    place: String(index + 1),
    label: t(`appraisal.way.${step}`),
    done: index < at && (step !== 'self' || isSelfAssessed),
    current: index === at,
    on:
      index < at ? null : t('appraisal.way.by', {day: getAppraisalStepDueDate(step === 'self' ? 'score' : step, form)}),
  }))
}

export const appraisalStatusBadge = (form: AppraisalTable, {t}: Pick<PageViewerContext, 't'>) =>
  isImportedAppraisal(form)
    ? {tone: 'good', label: t('paperScores.badge')}
    : {tone: appraisalStateTones[form.state], label: t(`appraisal.state.${form.state}`)}

export type AppraisalContent = {
  form: AppraisalRow
  shares: readonly AppraisalSegmentTable[]
  items: readonly AppraisalItemTable[]
  reviews: readonly AppraisalReviewTable[]
  development: readonly AppraisalDevelopmentTable[]
  grievances: readonly AppraisalGrievanceTable[]
  names: OfficialAndUnitNames
}

export type AppraisalPageData = AppraisalContent & {history: RecordTimeline}

export const buildAppraisalCrumbs = (form: AppraisalRow, reader: Pick<PageViewerContext, 't'>) => [
  {label: reader.t('appraisalRound.many'), href: appraisalsPath},
  {label: formatAppraisalRoundName({...form, number: form.roundNumber}, reader), href: roundPath(form.roundId)},
]

/** Builds the model of an appraisal's page, `/appraisals/:id`. The result is included only if the user may see it. */
export function appraisalPage(read: AppraisalPageData, reader: PageViewerContext) {
  const {form, shares, reviews, development, grievances, history} = read
  const {ability, lang, t} = reader
  const path = appraisalFormPath(form.id)
  const may = (action: Action<'Appraisal'>) => can(ability, action, appraisalSubject, form)
  const canSeeResult = can(ability, 'read', appraisalResultSubject, form)
  const develops = may('develop')
  const day = (of: string) => formatDay(of, lang, 'long')
  const canSeeLevels = canSeeAppraisalLevels(ability, form)
  const cards = shares.map((share) => buildAppraisalSegmentCard(share, shares.length, read, canSeeLevels, reader))
  return {
    ...pageHead(fullName(form), ...buildAppraisalCrumbs(form, reader)),
    status: appraisalStatusBadge(form, reader),
    lead: [form.positionTitle, form.positionLevel, form.unitName].filter(Boolean).join(' · '),
    way: isImportedAppraisal(form) ? [] : buildStages(form, shares, reader),
    fromPaper: isImportedAppraisal(form)
      ? t('paperScores.notice', {day: bangkokDay(form.scoredAt ?? form.recordedAt)})
      : null,
    corrected:
      canSeeResult &&
      !isImportedAppraisal(form) &&
      form.score !== null &&
      (form.resultsScore ?? form.behaviourScore) === null
        ? t('paperScores.corrected')
        : null,
    withdraw: isImportedAppraisal(form) && may('edit') ? `${path}/withdrawal` : null,
    correct: may('edit') && listReversibleAppraisalSteps(form).length > 0 ? `${path}/correction` : null,
    print: `${path}/print`,
    review: may('review') ? `${path}/review` : null,
    reviewOnPaper: may('transcribe') && !may('review') ? `${path}/review/paper` : null,
    acknowledge: may('acknowledge') ? acknowledgeButton(form, path, reader) : null,
    toldOnPaper: may('witness') ? `${path}/paper` : null,
    grieve: may('grieve') ? `${path}/grievances/new` : null,
    result: canSeeResult && form.score !== null ? buildResultTiles(form, reader) : null,
    pending: canSeeResult || form.state === 'under-way' ? null : t('appraisal.notTold'),
    next: cards.flatMap(({ways: links}) => links).find(({main}) => main) ?? null,
    shares: cards,
    reviews: canSeeLevels
      ? reviews.map((each) => ({
          who: getAppraisalReviewerName(each, read, reader),
          note: each.onPaper === 1 ? t('appraisal.review.recordedBy', {name: each.recordedByName}) : null,
          on: each.reviewedOn,
          badge: {
            tone: each.agrees === 1 ? 'good' : 'attention',
            label: t(each.agrees === 1 ? 'appraisal.review.agrees' : 'appraisal.review.differs'),
          },
          reason: each.reason,
        }))
      : [],
    development: development.map(({id, need, way, period}) => ({
      need,
      way,
      period,
      removal: develops
        ? confirmButton(
            {
              action: `${path}/development/${id}/removal`,
              label: t('appraisal.development.drop'),
              what: need,
              danger: true,
            },
            t,
          )
        : null,
    })),
    develop: develops ? `${path}/development/new` : null,
    grievances: grievances.map((each) => ({
      reason: each.reason,
      said: t('appraisal.grievance.filed', {on: each.filedOn, with: each.filedWith}),
      outcome: each.outcome,
      decidedOn: each.decidedOn && day(each.decidedOn),
      withdraw:
        each.decidedOn === null && can(ability, 'withdraw', grievanceSubject, each)
          ? `${path}/grievances/${each.id}/withdrawal`
          : null,
      reopen:
        each.decidedOn !== null && can(ability, 'edit', grievanceSubject, each)
          ? `${path}/grievances/${each.id}/reopening`
          : null,
      decide:
        each.decidedOn === null && can(ability, 'edit', grievanceSubject, each)
          ? `${path}/grievances/${each.id}`
          : null,
    })),
    facts: buildAppraisalFacts(read, reader),
    ...toHistoryViewModel(history),
  }
}

/**
 * Returns the reviewer's name. For a review signed on paper, this is the superior named on the appraisal rather than
 * the user who recorded it.
 */
export function getAppraisalReviewerName(
  {step, onPaper, recordedByName}: AppraisalReviewTable,
  {form, names}: Pick<AppraisalContent, 'form' | 'names'>,
  reader: Pick<PageViewerContext, 't'>,
): string {
  if (onPaper === 0) return recordedByName
  return formatSuperiorName(form[`${step}Id`], form[`${step}Office`], names, reader) ?? recordedByName
}

const buildResultTiles = (form: AppraisalRow, {t}: PageViewerContext) => ({
  grade: form.grade,
  tiles: (['resultsScore', 'behaviourScore', 'score'] as const).map((name) => ({
    label: t(`appraisal.field.${name}`),
    value: formatAppraisalScore(form[name]) ?? '-',
    note:
      name === 'score'
        ? form.grade
        : t('appraisal.ofWeight', {
            weight: formatWeight(name === 'resultsScore' ? form.resultsWeight : form.behaviourWeight),
          }),
    href: null,
    tone: 'neutral',
  })),
})

const acknowledgeButton = ({version}: AppraisalRow, path: string, {t}: PageViewerContext) =>
  confirmButton(
    {
      action: `${path}/acknowledgement`,
      label: t('appraisal.acknowledge.title'),
      what: t('appraisal.acknowledge.what'),
      follows: [t('appraisal.acknowledge.follows')],
      version,
    },
    t,
  )

function buildAppraisalFacts({form, names}: AppraisalPageData, reader: PageViewerContext) {
  const {lang, t} = reader
  const day = (of: string | null) => of && formatDay(of, lang, 'long')
  const {assessorId, assessorOffice, reviewerId, reviewerOffice, upperId, upperOffice} = form
  const facts = [
    fact(t('appraisal.field.period'), t('appraisal.period', {from: form.startsOn, to: form.endsOn})),
    fact(t('appraisal.field.assessor'), formatSuperiorName(assessorId, assessorOffice, names, reader)),
    fact(t('appraisal.field.reviewer'), formatSuperiorName(reviewerId, reviewerOffice, names, reader)),
    fact(t('appraisal.field.upper'), formatSuperiorName(upperId, upperOffice, names, reader)),
    fact(t('appraisal.field.weights'), `${formatWeight(form.resultsWeight)} : ${formatWeight(form.behaviourWeight)}`, {
      note: form.onProbation === 1 ? t('appraisal.onProbation') : null,
    }),
    fact(t('appraisal.field.toldOn'), day(form.toldOn)),
    fact(t('appraisal.field.acknowledgedOn'), day(form.acknowledgedOn), {
      note: form.refusalWitness && t('appraisal.refused', {witness: form.refusalWitness}),
    }),
  ]
  // Omit the rows that have no value yet, because the progress bar already shows what is outstanding. The appraiser's
  // row (index 1) is kept even if empty, so that a missing appraiser is noticed, unless the appraisal was imported.
  return facts.filter(({value}, at) => value !== null || (at === 1 && !isImportedAppraisal(form)))
}
