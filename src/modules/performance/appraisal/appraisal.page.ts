import {type Action, can} from '#core'
import {type History, historyModel} from '#services/history'
import {bangkokDay, formatDay, fullName} from '#thai'
import {confirmButton, fact, type PageReader, pageHead} from '#web'
import {dueOn, stepOf, steps} from '../calibration/step.ts'
import {formatWeight} from '../decimal.ts'
import {appraisalsPath, roundName, roundPath} from '../round/round.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {
  appraisalSubject,
  formPath,
  grievanceSubject,
  isFromPaper,
  resultSubject,
  stateTones,
  stepsToTakeBack,
} from './appraisal.ts'
import {formatScore, type Names, shareShown, superiorName} from './share-card.page.ts'
import type {
  AppraisalDevelopmentTable,
  AppraisalGrievanceTable,
  AppraisalItemTable,
  AppraisalReviewTable,
  AppraisalShareTable,
  AppraisalTable,
} from './tables.ts'


const [first, ...others] = steps
/**
 * The stages in an appraisal's progress bar: the steps of `progress.ts`, with the official's self-assessment inserted
 * after the first.
 */
const stages = [first, 'self', ...others] as const
type Place = (typeof stages)[number]

/** Returns an appraisal's current stage, or null if it is complete. */
function placeOf({state}: AppraisalRow, shares: readonly AppraisalShareTable[]): Place | null {
  const step = stepOf(
    state,
    shares.some((share) => share.state === 'agreeing'),
  )
  const waits = shares.some((share) => share.state === 'under-way' && share.selfAssessedAt === null)
  return step === 'score' && waits ? 'self' : step
}

function stagesOf(form: AppraisalRow, shares: readonly AppraisalShareTable[], {t}: PageReader) {
  const place = placeOf(form, shares)
  const at = place === null ? stages.length : stages.indexOf(place)
  const assessedHimself = shares.every(({selfAssessedAt}) => selfAssessedAt !== null)
  return stages.map((step, index) => ({
    place: String(index + 1),
    label: t(`appraisal.way.${step}`),
    done: index < at && (step !== 'self' || assessedHimself),
    current: index === at,
    on: index < at ? null : t('appraisal.way.by', {day: dueOn(step === 'self' ? 'score' : step, form)}),
  }))
}

export const formBadge = ({state}: Pick<AppraisalTable, 'state'>, {t}: Pick<PageReader, 't'>) => ({
  tone: stateTones[state],
  label: t(`appraisal.state.${state}`),
})

export type FormContent = {
  form: AppraisalRow
  shares: readonly AppraisalShareTable[]
  items: readonly AppraisalItemTable[]
  reviews: readonly AppraisalReviewTable[]
  development: readonly AppraisalDevelopmentTable[]
  grievances: readonly AppraisalGrievanceTable[]
  names: Names
}

export type FormRead = FormContent & {history: History}

export const crumbsOf = (form: AppraisalRow, reader: Pick<PageReader, 't'>) => [
  {label: reader.t('appraisalRound.many'), href: appraisalsPath},
  {label: roundName({...form, number: form.roundNumber}, reader), href: roundPath(form.roundId)},
]

/** Builds the model of an appraisal's page, `/appraisals/:id`. The result is included only if the user may see it. */
export function appraisalPage(read: FormRead, reader: PageReader) {
  const {form, shares, reviews, development, grievances, history} = read
  const {ability, lang, t} = reader
  const path = formPath(form.id)
  const may = (action: Action<'Appraisal'>) => can(ability, action, appraisalSubject, form)
  const sees = can(ability, 'read', resultSubject, form)
  const develops = may('develop')
  const day = (of: string) => formatDay(of, lang, 'long')
  const cards = shares.map((share) => shareShown(share, shares.length, read, sees, reader))
  return {
    ...pageHead(fullName(form), ...crumbsOf(form, reader)),
    status: isFromPaper(form) ? {tone: 'good', label: t('paperScores.badge')} : formBadge(form, reader),
    lead: [form.positionTitle, form.positionLevel, form.unitName].filter(Boolean).join(' · '),
    way: isFromPaper(form) ? [] : stagesOf(form, shares, reader),
    fromPaper: isFromPaper(form) ? t('paperScores.notice', {day: bangkokDay(form.scoredAt ?? form.recordedAt)}) : null,
    corrected:
      sees && !isFromPaper(form) && form.score !== null && (form.resultsScore ?? form.behaviourScore) === null
        ? t('paperScores.corrected')
        : null,
    withdraw: isFromPaper(form) && may('edit') ? `${path}/withdrawal` : null,
    correct: may('edit') && stepsToTakeBack(form).length > 0 ? `${path}/correction` : null,
    print: `${path}/print`,
    review: may('review') ? `${path}/review` : null,
    reviewOnPaper: may('transcribe') && !may('review') ? `${path}/review/paper` : null,
    acknowledge: may('acknowledge') ? acknowledgeButton(form, path, reader) : null,
    toldOnPaper: may('witness') ? `${path}/paper` : null,
    grieve: may('grieve') ? `${path}/grievances/new` : null,
    result: sees && form.score !== null ? resultOf(form, reader) : null,
    pending: sees || form.state === 'under-way' ? null : t('appraisal.notTold'),
    next: cards.flatMap(({ways: links}) => links).find(({main}) => main) ?? null,
    shares: cards,
    reviews: sees
      ? reviews.map((each) => ({
          who: reviewerOf(each, read, reader),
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
    facts: factsOf(read, reader),
    ...historyModel(history),
  }
}

/**
 * Returns the reviewer's name. For a review signed on paper, this is the superior named on the appraisal rather than
 * the user who recorded it.
 */
export function reviewerOf(
  {step, onPaper, recordedByName}: AppraisalReviewTable,
  {form, names}: Pick<FormContent, 'form' | 'names'>,
  reader: Pick<PageReader, 't'>,
): string {
  if (onPaper === 0) return recordedByName
  return superiorName(form[`${step}Id`], form[`${step}Office`], names, reader) ?? recordedByName
}

const resultOf = (form: AppraisalRow, {t}: PageReader) => ({
  grade: form.grade,
  tiles: (['resultsScore', 'behaviourScore', 'score'] as const).map((name) => ({
    label: t(`appraisal.field.${name}`),
    value: formatScore(form[name]) ?? '-',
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

const acknowledgeButton = ({version}: AppraisalRow, path: string, {t}: PageReader) =>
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

function factsOf({form, names}: FormRead, reader: PageReader) {
  const {lang, t} = reader
  const day = (of: string | null) => of && formatDay(of, lang, 'long')
  const {assessorId, assessorOffice, reviewerId, reviewerOffice, upperId, upperOffice} = form
  const facts = [
    fact(t('appraisal.field.period'), t('appraisal.period', {from: form.startsOn, to: form.endsOn})),
    fact(t('appraisal.field.assessor'), superiorName(assessorId, assessorOffice, names, reader)),
    fact(t('appraisal.field.reviewer'), superiorName(reviewerId, reviewerOffice, names, reader)),
    fact(t('appraisal.field.upper'), superiorName(upperId, upperOffice, names, reader)),
    fact(t('appraisal.field.weights'), `${formatWeight(form.resultsWeight)} : ${formatWeight(form.behaviourWeight)}`, {
      note: form.onProbation === 1 ? t('appraisal.onProbation') : null,
    }),
    fact(t('appraisal.field.toldOn'), day(form.toldOn)),
    fact(t('appraisal.field.acknowledgedOn'), day(form.acknowledgedOn), {
      note: form.refusalWitness && t('appraisal.refused', {witness: form.refusalWitness}),
    }),
  ]
  // A missing appraiser is shown as missing. Other empty values are omitted, because the progress bar shows what is
  // still to come.
  return facts.filter(({value}, at) => value !== null || (at === 1 && !isFromPaper(form)))
}
