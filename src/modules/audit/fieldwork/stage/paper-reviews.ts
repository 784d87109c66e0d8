// The part of a form in which a reviewer reads and signs several working papers at once.

import {can, type Deps, type Translate, type Tx} from '#core'
import {type Ctx, field, type Input} from '#web'
import type {EngagementWorkingPaper} from '../engagement/engagement-file.store.ts'
import {withAgencyResultsText} from '../paper/agency-results.ts'
import {loadWorkingPaperReviewParams} from '../paper/paper-review.ts'
import {reviewWorkingPaper} from '../paper/paper-sign-off.actions.ts'
import {selfReviewChecklistField} from '../paper/working-paper.fields.ts'
import {listWorkingPaperEvidence, visibleWorkingPaper} from '../paper/working-paper.store.ts'
import {workingPaperPath, workingPaperTextFields} from '../paper/working-paper.ts'
import type {EngagementWithDetails} from '../programme/programme-loaders.ts'
import {findAvailableReviewMethod} from '../programme/review-method.ts'
import {getRecordForFormRow, type StageFormSection} from './stage-form.ts'

export const awaitsReview = ({state, openNotes}: EngagementWorkingPaper): boolean =>
  state === 'prepared' && openNotes === 0

/** Returns an engagement's file as it will be once these papers are reviewed. */
export const withPapersReviewed = (file: EngagementWithDetails['file'], papers: readonly {id: string}[]) => ({
  ...file,
  papers: file.papers.map((it) => (papers.some(({id}) => id === it.id) ? {...it, state: 'reviewed' as const} : it)),
})

/** Loads the signed working papers without open notes that the user may review today. */
export async function loadReviewablePapers(ctx: Ctx, {db, clock}: Deps, {engagement, file}: EngagementWithDetails) {
  const {ability, actor} = ctx.state.caller
  const papers = []
  for (const {id} of can(ability, 'review', 'Engagement', engagement) ? file.papers.filter(awaitsReview) : []) {
    const paper = await visibleWorkingPaper(db, ability, engagement.id, id)
    if (!paper) continue
    const params = await loadWorkingPaperReviewParams(db, engagement, paper, clock.today())
    const method = findAvailableReviewMethod(params, actor.accountId)
    if (method) papers.push({...paper, method, evidence: await listWorkingPaperEvidence(db, id)})
  }
  return papers
}
type ReviewablePapers = Awaited<ReturnType<typeof loadReviewablePapers>>

const buildReviewsField = (papers: ReviewablePapers) =>
  field.rows({
    keys: papers.map(({id}) => id),
    fieldsOf: (key) => ({
      reviewed: field.checkbox({
        label: 'stage.field.reviewed',
        values: {reference: papers.find(({id}) => id === key)?.reference ?? ''},
      }),
    }),
  })

export const paperReviewFields = {
  reviews: buildReviewsField([]),
  checklist: field.asRemovableField(selfReviewChecklistField),
}

export const adaptPaperReviewFields = (papers: ReviewablePapers) => ({
  reviews: buildReviewsField(papers),
  ...(!papers.some(({method}) => method === 'second-look') && {checklist: null}),
})

export const buildPaperReviewSections = (papers: ReviewablePapers, t: Translate): StageFormSection[] => [
  ...papers.map((paper) => ({
    title: `${paper.reference} ${paper.title}`,
    note: t(
      paper.sample || paper.ledgerResults || paper.tickSheets ? 'stage.note.preparedWithTests' : 'stage.note.prepared',
      {
        name: paper.preparerName ?? '',
        day: paper.preparedOn ?? '',
      },
    ),
    texts: workingPaperTextFields.map((part) => ({
      label: t(`paper.${part}`),
      text: withAgencyResultsText(paper)[part],
    })),
    links: [
      ...paper.evidence
        .filter(({replacedById}) => replacedById === null)
        .map(({id, name}) => ({label: name, href: `${workingPaperPath(paper)}/evidence/${id}/file`})),
      {label: t('stage.link.paper', {reference: paper.reference}), href: workingPaperPath(paper)},
    ],
    fields: [paper.id],
  })),
  {title: t('paper.review.second-look'), fields: ['checklist']},
]

/** Signs the ticked papers as their reviewer. The form must have checked that the papers are unchanged. */
export async function reviewTickedPapers(
  tx: Tx,
  papers: ReviewablePapers,
  {reviews, checklist}: Input<typeof paperReviewFields>,
): Promise<void> {
  for (const {key} of reviews.filter(({reviewed}) => reviewed)) {
    const {engagementId, version} = getRecordForFormRow(papers, key)
    await reviewWorkingPaper(tx, engagementId, key, {version, note: null, checklist: checklist ?? []})
  }
}
