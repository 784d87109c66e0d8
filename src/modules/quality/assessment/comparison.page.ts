// The page that compares each standard's average score across the latest assessments.

import {isDeepStrictEqual} from 'node:util'
import {sumCounts} from '#lib'
import {type PageViewerContext, pageHead} from '#web'
import {requireStandardsEdition, type StandardsEdition} from '../standard/standard.ts'
import {assessmentPath, assessmentsPath, isSelfAssessment} from './assessment.ts'
import {assessmentListCrumbs, assessmentName} from './assessment-text.page.ts'
import {
  averageScoresByStandard,
  calculateAssessmentResult,
  highestScaleScore,
  type StandardAverage,
} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'
import {getManuallyEnteredVerdict} from './verdict.ts'

/** How many assessments fit side by side. */
const maxCompared = 5

export const assessmentComparisonFilters = ['all', 'external', 'self'] as const
export type AssessmentComparisonFilter = (typeof assessmentComparisonFilters)[number]

/** The latest completed assessments of the chosen kind, oldest first. */
export const pickAssessmentsToCompare = (rows: readonly QualityAssessmentTable[], which: AssessmentComparisonFilter) =>
  rows
    .filter(({completedOn}) => completedOn !== null)
    .filter((row) => which === 'all' || isSelfAssessment(row) === (which === 'self'))
    .toSorted((a, b) => a.fiscalYear - b.fiscalYear || ((a.completedOn ?? '') < (b.completedOn ?? '') ? -1 : 1))
    .slice(-maxCompared)

/**
 * Returns an assessment's average score for one standard, or null if nothing was scored. `code` identifies the standard
 * in the edition `by`. If the assessment used a different edition (`theirs`), the scores of the equivalent standards in
 * that edition are averaged.
 */
function findComparableAverage(
  standings: Map<string, StandardAverage>,
  code: string,
  by: StandardsEdition,
  theirs: StandardsEdition,
): number | null {
  if (theirs.edition === by.edition) return standings.get(code)?.average ?? null
  const gapCodes =
    by.comparedWith === theirs.edition ? (by.standards.find((each) => each.code === code)?.crosswalk ?? []) : []
  const same =
    theirs.comparedWith === by.edition ? theirs.standards.filter((each) => each.crosswalk.includes(code)) : []
  const codes = [...gapCodes, ...same.map((each) => each.code)]
  const found = (codes.length > 0 ? codes : [code]).map((each) => standings.get(each)?.average ?? null)
  const some = found.filter((each) => each !== null)
  return some.length === 0 ? null : sumCounts(some) / some.length
}

type ComparisonPageData = {
  rows: readonly QualityAssessmentTable[]
  scores: readonly PracticeScoreTable[]
  which: AssessmentComparisonFilter
}

/** Builds the page `/audit/quality/assessments/comparison`. */
export function comparisonPage({rows, scores, which}: ComparisonPageData, {lang, t}: PageViewerContext) {
  const latest = rows.at(-1)
  const by = latest ? requireStandardsEdition(latest.edition) : null
  const columns = rows.map((row) => {
    const own = scores.filter(({assessmentId}) => assessmentId === row.id)
    const theirs = requireStandardsEdition(row.edition)
    return {row, theirs, standings: averageScoresByStandard(own), result: calculateAssessmentResult(own, theirs.scale)}
  })
  const haveSameScale = (one: number, other: number) =>
    isDeepStrictEqual(columns[one]?.theirs.scale.levels, columns[other]?.theirs.scale.levels)
  return {
    ...pageHead(t('assessment.comparison.title'), ...assessmentListCrumbs(t)),
    lead: t('assessment.comparison.lead'),
    tabsLabel: t('assessment.comparison.title'),
    tabs: assessmentComparisonFilters.map((each) => ({
      label: t(`assessment.comparison.${each}`),
      href: `${assessmentsPath}/comparison?which=${each}`,
      current: each === which,
    })),
    columns: columns.map(({row, theirs, result}) => ({
      name: assessmentName(row, lang, t),
      href: assessmentPath(row.id),
      conclusion: getManuallyEnteredVerdict(row, scores),
      scale: result ? t('assessment.comparison.scale', {highest: highestScaleScore(theirs.scale)}) : row.statedScore,
      percent: result?.percent.toFixed(1) ?? null,
    })),
    items: (by?.standards ?? []).map((standard) => {
      const averages = columns.map(({standings, theirs}) =>
        by ? findComparableAverage(standings, standard.code, by, theirs) : null,
      )
      return {
        code: standard.code,
        name: standard[lang],
        cells: averages.map((average, at) => ({
          column: columns[at] ? assessmentName(columns[at].row, lang, t) : '',
          text: average?.toFixed(1) ?? null,
          change: formatChange(
            averages.findLast((earlier, index) => index < at && earlier !== null && haveSameScale(index, at)) ?? null,
            average,
          ),
        })),
      }
    }),
    empty: {why: t('assessment.comparison.none'), todo: null, action: null},
  }
}

/** Formats the difference between two averages as they are shown, with a sign that is readable without colour. */
function formatChange(before: number | null, now: number | null): string | null {
  if (before === null || now === null) return null
  const by = Number(now.toFixed(1)) - Number(before.toFixed(1))
  if (by === 0) return null
  return `${by > 0 ? '▲' : '▼'} ${Math.abs(by).toFixed(1)}`
}
