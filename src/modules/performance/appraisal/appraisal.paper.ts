// The printed form, always in Thai: what was agreed and scored, with space for the signatures.

import {type Ability, can, type Office, translator} from '#core'
import {formatPositionName} from '#modules/personnel'
import {fullName} from '#thai'
import {formatWeight} from '../decimal.ts'
import {formatAppraisalPeriod} from '../round/round.paper.ts'
import {getRoundScheme} from '../round/round.ts'
import {type AppraisalContent, getAppraisalReviewerName} from './appraisal.page.ts'
import {appraisalFormPath, appraisalResultSubject, isImportedAppraisal} from './appraisal.ts'
import {formatAppraisalScore, formatSuperiorName} from './share-card.page.ts'
import type {AppraisalItemTable, AppraisalSegmentTable} from './tables.ts'

const thai = {t: translator('th')}
const empty = '-'

/** Builds the model of the printed appraisal form. Scores are omitted if the user may not see them yet. */
export function appraisalDocument(
  {form, shares, items, reviews, development, names}: AppraisalContent,
  ability: Ability,
  governor?: string,
) {
  const {t} = thai
  const canSeeResult = can(ability, 'read', appraisalResultSubject, form)
  // Levels that a total from paper has replaced would not add up to that total.
  const printsLevels = canSeeResult && !isImportedAppraisal(form)
  const round = {...form, number: form.roundNumber}
  const about = getRoundScheme(form).about.th
  const name = fullName(form)
  const {assessorId, assessorOffice, reviewerId, reviewerOffice, upperId, upperOffice} = form
  const signer = (id: string | null, office: Office | null) =>
    (id === null && office === 'governor' && governor) || formatSuperiorName(id, office, names, thai)
  const signers = [
    {name, post: 'ผู้รับการประเมิน'},
    {name: signer(assessorId, assessorOffice), post: 'ผู้ประเมิน'},
    {name: signer(reviewerId, reviewerOffice), post: 'ผู้บังคับบัญชาเหนือขึ้นไป'},
    {name: signer(upperId, upperOffice), post: 'ผู้บังคับบัญชาเหนือขึ้นไปอีกชั้นหนึ่ง'},
  ]
  return {
    title: `แบบสรุป${about} ${name} ${formatAppraisalPeriod(round)}`,
    crumbs: [],
    back: appraisalFormPath(form.id),
    head: `แบบสรุป${about}`,
    period: formatAppraisalPeriod(round),
    between: t('appraisal.paper.between', {from: form.startsOn, to: form.endsOn}),
    facts: [
      {label: 'ชื่อผู้รับการประเมิน', value: name},
      {label: 'ตำแหน่ง', value: formatPositionName(form) || empty},
      {label: 'หน่วยงาน', value: form.unitName},
    ],
    shares: shares.map((share) => ({
      title:
        shares.length > 1
          ? t('appraisal.paper.share', {from: share.startsOn, to: share.endsOn, days: share.days})
          : null,
      parts: buildItemTables(share, items, printsLevels),
      comment: printsLevels ? share.comment : null,
    })),
    summary: [
      {part: 'ผลสัมฤทธิ์ของงาน', weight: formatWeight(form.resultsWeight), score: form.resultsScore},
      {part: 'พฤติกรรมการปฏิบัติราชการ', weight: formatWeight(form.behaviourWeight), score: form.behaviourScore},
      {part: 'คะแนนรวม', weight: '100', score: form.score},
    ].map((row) => ({...row, score: (canSeeResult && formatAppraisalScore(row.score)) || empty})),
    grade: canSeeResult ? form.grade : null,
    reviews: printsLevels
      ? reviews.map((review) =>
          t(`appraisal.paper.${review.agrees === 1 ? 'agrees' : 'differs'}`, {
            who: getAppraisalReviewerName(review, {form, names}, thai),
            on: review.reviewedOn,
            reason: review.reason ?? '',
          }),
        )
      : [],
    refused: canSeeResult && form.refusalWitness ? t('appraisal.refused', {witness: form.refusalWitness}) : null,
    development: development.map(({need, way, period}) => ({need, way, period})),
    signers: signers.flatMap((signer) => (signer.name === null ? [] : [{...signer, name: signer.name}])),
  }
}

const buildItemTables = ({id}: AppraisalSegmentTable, items: readonly AppraisalItemTable[], canSeeResult: boolean) =>
  (['result', 'competency'] as const).map((kind) => ({
    title: thai.t(`appraisal.part.${kind}`),
    rows: items
      .filter((item) => item.shareId === id && item.kind === kind)
      .map(({number, name, target, weight, selfScore, score}) => ({
        place: number,
        name: target === null ? name : `${name} (เป้าหมาย ${target})`,
        weight: formatWeight(weight),
        selfScore: formatAppraisalScore(selfScore) ?? empty,
        score: (canSeeResult && formatAppraisalScore(score)) || empty,
      })),
  }))
