// The labels and badges for assessments and scores, shared by all pages.

import type {Translate} from '#core'
import type {Lang} from '#thai'
import type {ScoringScale} from '../standard/standard.ts'
import {assessmentsPath, isSelfAssessment} from './assessment.ts'
import {findExternalAssessmentKind} from './external-kind.ts'
import {isLowScore, notApplicableScore} from './practice-score.ts'
import type {AssessmentState, QualityAssessmentTable} from './tables.ts'

export const assessmentKindLabel = ({kind}: Pick<QualityAssessmentTable, 'kind'>, lang: Lang, t: Translate): string =>
  isSelfAssessment({kind}) ? t('assessment.self') : (findExternalAssessmentKind(kind)?.name[lang] ?? kind)

export const assessmentName = (
  row: Pick<QualityAssessmentTable, 'kind' | 'fiscalYear'>,
  lang: Lang,
  t: Translate,
): string =>
  t(isSelfAssessment(row) ? 'assessment.name' : 'assessment.nameBy', {
    kind: assessmentKindLabel(row, lang, t),
    year: row.fiscalYear,
  })

const tones = {
  preparing: 'info',
  scoring: 'info',
  answering: 'attention',
  finalising: 'info',
  concluded: 'attention',
  proposed: 'attention',
  reported: 'good',
} as const satisfies Record<AssessmentState, string>

export const assessmentBadge = ({state}: Pick<QualityAssessmentTable, 'state'>, t: Translate) => ({
  tone: tones[state],
  label: t(`assessment.state.${state}`),
})

/** Builds a score badge for long lists, showing only the number. */
export const shortScoreBadge = (score: string | null, scale: ScoringScale, lang: Lang, t: Translate) => {
  const badge = scoreBadge(score, scale, lang, t)
  return score === null || score === notApplicableScore ? badge : {...badge, label: score}
}

/** Builds a score badge with the number and the name of its level. */
export function scoreBadge(score: string | null, scale: ScoringScale, lang: Lang, t: Translate) {
  if (score === null) return {tone: 'neutral', label: t('assessment.score.open')}
  if (score === notApplicableScore) return {tone: 'neutral', label: t('assessment.score.na')}
  const level = scale.levels.find((each) => String(each.score) === score)
  const highest = Math.max(...scale.levels.map((each) => each.score))
  const tone = isLowScore(score, scale) ? 'attention' : Number(score) === highest ? 'good' : 'neutral'
  return {tone, label: `${score} ${level?.[lang] ?? ''}`.trim()}
}

export const scoreOptions = (scale: ScoringScale, lang: Lang, t: Translate) => [
  ...scale.levels.map((level) => ({value: String(level.score), label: `${level.score} ${level[lang]}`})),
  ...(scale.notApplicable ? [{value: notApplicableScore, label: t('assessment.score.na')}] : []),
]

export const assessmentListCrumbs = (t: Translate) => [{label: t('quality.nav'), href: assessmentsPath}]
