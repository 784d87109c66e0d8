import type {Translate} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {fact} from '#web'
import {dutiesPath} from '../../duty.ts'
import {
  type Measure,
  measurePath,
  measuresOfYear,
  measuresPath,
  plans,
  points,
  type Result,
  resultParts,
  resultPath,
} from './measure.ts'

export const crumbsOf = (year: number, t: Translate) => [
  {label: t('duty.many'), href: dutiesPath},
  {label: t('measure.title', {year}), href: measuresOfYear(year)},
]

function badgeOf({doneOn, dueOn}: Measure, today: Day, t: Translate) {
  if (doneOn) return {tone: 'good', label: t('measure.state.done')}
  return dueOn < today
    ? {tone: 'attention', label: t('measure.state.late')}
    : {tone: 'neutral', label: t('measure.state.open')}
}

export const resultFacts = (result: Result, t: Translate) =>
  resultParts.map((part) => fact(t(`measure.field.${part}`), points(result[part])))

type MeasurePageData = {year: number; rows: Measure[]; result: Result | undefined; mayKeep: boolean; today: Day}

export function measuresPage({year, rows, result, mayKeep, today}: MeasurePageData, t: Translate) {
  const now = fiscalYearOf(today)
  return {
    title: t('measure.title', {year}),
    crumbs: crumbsOf(year, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    years: [...new Set([now + 1, now, now - 1, now - 2, year])].map((each) => ({
      label: String(each),
      href: measuresOfYear(each),
      current: each === year,
    })),
    plans: plans.map((plan) => ({
      name: plan,
      title: t(`measure.plan.${plan}`),
      add: mayKeep ? `${measuresPath}/new?year=${year}&plan=${plan}` : null,
      rows: rows
        .filter((row) => row.plan === plan)
        .map((row) => ({...row, href: mayKeep ? measurePath(row.id) : null, badge: badgeOf(row, today, t)})),
    })),
    result: {
      title: t('measure.resultOf', {year: year - 1}),
      facts: result ? resultFacts(result, t) : null,
      analysis: result?.analysis ?? null,
      edit: mayKeep ? resultPath(year - 1) : null,
    },
  }
}
