// Readiness counts evidence and a self-assessment judges, so their percentages differ. This says where they do most.
import type {PageReader} from '#web'
import {assessmentPath, assessmentsPath} from '../assessment/assessment.ts'
import {assessmentName, bandText} from '../assessment/assessment-text.page.ts'
import {concluded} from '../assessment/practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from '../assessment/tables.ts'
import {edition, standardPath} from '../standard/standard.ts'
import {readinessPath} from './params.ts'
import {lackingIn, percentText, type ReadinessRead, standardsBehind} from './readiness.page.ts'
import {percentOf, percentOfAll} from './readiness.ts'

const mostGaps = 3

/** `self`: the last self-assessment that was concluded by the day shown. */
export function againstSelf(
  {asked: params, readiness}: ReadinessRead,
  self: QualityAssessmentTable | undefined,
  scores: readonly PracticeScoreTable[],
  {lang, t, today}: PageReader,
) {
  const ready = percentText(percentOfAll(readiness, params.edition.standards), t)
  if (!self)
    return {ready, result: t('readiness.self.none'), href: assessmentsPath, name: t('assessment.many'), gaps: []}
  const by = edition(self.edition)
  const byStandard = Map.groupBy(scores, ({standard}) => standard)
  const gaps = by.standards.flatMap((standard) => {
    const scored = concluded(byStandard.get(standard.code) ?? [], by.scale)?.percent ?? null
    const shown = percentOf(readiness, standard)
    if (scored === null || shown === null || Math.floor(scored) === Math.floor(shown)) return []
    const [lacking = t('readiness.evidence.title')] = lackingIn(standardsBehind(readiness, standard), t)
    return {
      label: `${standard.code} ${standard[lang]}`,
      href: readinessPath(standardPath(standard.code), params, today),
      ready: percentText(shown, t),
      scored: percentText(scored, t),
      why: shown < scored ? t('readiness.self.lacks', {lacking}) : t('readiness.self.ahead'),
      points: Math.abs(scored - shown),
    }
  })
  // of an assessment from paper only the result may be known
  const overall = concluded(scores, by.scale)
  return {
    ready,
    result: [overall && percentText(overall.percent, t), bandText(self, by, lang)].filter(Boolean).join(' · '),
    href: assessmentPath(self.id),
    name: t('readiness.self.concluded', {name: assessmentName(self, lang, t), day: self.completedOn ?? ''}),
    gaps: gaps.sort((one, other) => other.points - one.points).slice(0, mostGaps),
  }
}
