import type {Translate} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {fact} from '#web'
import {dutiesPath} from '../../duty.ts'
import {
  formatItaScore,
  type IntegrityMeasure,
  type ItaResult,
  integrityMeasurePath,
  itaResultPath,
  itaResultsPath,
  itaScoreParts,
  measurePlanTypes,
  measuresPath,
  yearMeasuresPath,
} from './measure.ts'

export const integrityMeasureCrumbs = (year: number, t: Translate) => [
  {label: t('duty.many'), href: dutiesPath},
  {label: t('measure.title', {year}), href: yearMeasuresPath(year)},
]

function measureBadge({doneOn, dueOn}: IntegrityMeasure, today: Day, t: Translate) {
  if (doneOn) return {tone: 'good', label: t('measure.state.done')}
  return dueOn < today
    ? {tone: 'attention', label: t('measure.state.late')}
    : {tone: 'neutral', label: t('measure.state.open')}
}

export const buildItaScoreDetails = (result: ItaResult, t: Translate) =>
  itaScoreParts.map((part) => fact(t(`measure.field.${part}`), formatItaScore(result[part])))

type MeasurePageData = {
  year: number
  rows: IntegrityMeasure[]
  result: ItaResult | undefined
  mayKeep: boolean
  today: Day
}

export function measuresPage({year, rows, result, mayKeep, today}: MeasurePageData, t: Translate) {
  const now = fiscalYearOf(today)
  return {
    title: t('measure.title', {year}),
    crumbs: integrityMeasureCrumbs(year, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    years: [...new Set([now + 1, now, now - 1, now - 2, year])].map((each) => ({
      label: String(each),
      href: yearMeasuresPath(each),
      current: each === year,
    })),
    plans: measurePlanTypes.map((plan) => ({
      name: plan,
      title: t(`measure.plan.${plan}`),
      add: mayKeep ? `${measuresPath}/new?year=${year}&plan=${plan}` : null,
      rows: rows
        .filter((row) => row.plan === plan)
        .map((row) => ({
          ...row,
          href: mayKeep ? integrityMeasurePath(row.id) : null,
          badge: measureBadge(row, today, t),
        })),
    })),
    result: {
      title: t('measure.resultOf', {year: year - 1}),
      facts: result ? buildItaScoreDetails(result, t) : null,
      analysis: result?.analysis ?? null,
      all: itaResultsPath,
      edit: mayKeep ? itaResultPath(year - 1) : null,
    },
  }
}
