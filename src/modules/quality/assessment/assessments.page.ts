import {canSome} from '#core'
import {formatDay} from '#thai'
import type {PageReader} from '#web'
import {cyclePanel} from '../cycle/cycle.page.ts'
import type {Cycle} from '../cycle/cycle.ts'
import {qualityTabs} from '../quality-tabs.ts'
import {edition} from '../standard/standard.ts'
import {assessmentPath, assessmentsPath, externalPath} from './assessment.ts'
import {assessmentBadge, assessmentName, bandText} from './assessment-text.page.ts'
import {concluded} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

type AssessmentsPageData = {
  rows: readonly QualityAssessmentTable[]
  scores: readonly PracticeScoreTable[]
  /** Null for readers who see an assessment but not the unit's programme. */
  cycle: Cycle | null
}

/** `/audit/quality/assessments` */
export function assessmentsPage({rows, scores, cycle}: AssessmentsPageData, {ability, lang, today, t}: PageReader) {
  const byAssessment = Map.groupBy(scores, ({assessmentId}) => assessmentId)
  const percentOf = (row: QualityAssessmentTable) =>
    concluded(byAssessment.get(row.id) ?? [], edition(row.edition).scale)?.percent ?? null
  return {
    title: t('assessment.many'),
    ...qualityTabs('assessments', ability, t),
    begin: canSome(ability, 'prepare', 'QualityAssessment') ? `${assessmentsPath}/new` : null,
    prepare: canSome(ability, 'edit', 'QualityAssessment') ? `${externalPath}/new` : null,
    comparison:
      canSome(ability, 'read', 'ImprovementAction') && rows.filter(({completedOn}) => completedOn !== null).length > 1
        ? `${assessmentsPath}/comparison`
        : null,
    cycle: cycle && cyclePanel({cycle, rows}, {lang, today, t}),
    items: rows.map((row) => ({
      id: row.id,
      href: assessmentPath(row.id),
      name: assessmentName(row, lang, t),
      kind: row.kind,
      fiscalYear: row.fiscalYear,
      badge: assessmentBadge(row, t),
      conclusion: bandText(row, edition(row.edition), lang),
      percent: row.completedOn === null ? null : (percentOf(row)?.toFixed(1) ?? null),
      completedOn: row.completedOn === null ? null : formatDay(row.completedOn, lang, 'short'),
    })),
    next: null,
    total: rows.length,
    empty: {why: t('assessment.none'), todo: t('assessment.noneTodo'), action: null},
  }
}
