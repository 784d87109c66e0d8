// Generates pages from current data for a year's staff development plan and report. Anyone may read them, so they
// contain counts and no personal data.

import type {Reader, Translate} from '#core'
import {codedFact, listRequestDifferences, type RequestFacts} from '#services/approvals'
import type {GeneratedReportBlock, YearlyReportGenerator} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {type Day, formatBaht} from '#thai'
import {findDevelopmentDocument, readDevelopmentApprovals} from '../document/document.store.ts'
import {developmentPlanDocumentType} from '../document/document.ts'
import {formatTrainingPeriod} from '../requested-year.ts'
import {
  countDevelopmentNeeds,
  type DevelopmentFigures,
  type DevelopmentYearKey,
  loadDevelopmentFigures,
} from './year.store.ts'
import {getFiscalYearReferenceDate} from './year.ts'

/** Formats a percentage, truncated to two decimals, so that a value just below the target is not rounded up to it. */
const formatTruncatedPercent = (part: number, whole: number): string =>
  String(Number((BigInt(part) * 10_000n) / BigInt(whole)) / 100)

export function describeDevelopmentBudgetShare({plan, measures}: DevelopmentFigures, t: Translate): string | null {
  if (!plan?.staffBudget) return null
  return t('development.measure.budget', {
    share: formatTruncatedPercent(plan.budget, plan.staffBudget),
    percent: measures.percent,
  })
}

const translateCourseHeadings = (t: Translate, ...names: string[]) => names.map((name) => t(`course.field.${name}`))

export const developmentPlanLivePage: YearlyReportGenerator = async ({
  deps,
  db,
  provinceId: unitId,
  fiscalYear,
  on,
  t,
}) => {
  const content = await loadDevelopmentPlanContent(db, {unitId, fiscalYear}, on, t)
  if (!content) return null
  const [signed] = (
    await readDevelopmentApprovals(
      db,
      await findDevelopmentDocument(db, {unitId, matter: developmentPlanDocumentType, year: fiscalYear}),
    )
  ).approved
  const hasChanged = signed && (await listRequestDifferences(deps, db, signed)).length > 0
  const notice = hasChanged ? [{text: t('development.paper.unapproved', {day: signed.closedOn ?? ''})}] : []
  return [...notice, ...Object.values<GeneratedReportBlock[]>(content.sections).flat()]
}

/** Returns the sections of a year's plan in their printed order and their facts, or null if the year has no aims yet. */
export async function loadDevelopmentPlanContent(db: Reader, year: DevelopmentYearKey, on: Day, t: Translate) {
  const figures = await loadDevelopmentFigures(db, year, on)
  const {plan, measures} = figures
  if (!plan) return null
  const needs = await countDevelopmentNeeds(db, null, year, on)
  const smallest = await readSetting(db, 'integrity.smallestShown', on)
  const people = (count: number) => (count < smallest ? t('development.needs.few', {smallest}) : String(count))
  // Small counts are hidden on the page for privacy. Sort all of them as if they were equal, because their order would
  // reveal which is larger.
  const gaps = needs.gaps.toSorted(
    (a, b) => Math.max(b.people, smallest - 1) - Math.max(a.people, smallest - 1) || a.need.localeCompare(b.need, 'th'),
  )
  const needed: GeneratedReportBlock = {
    heading: t('development.needs.title'),
    text: t('development.needs.lead', {year: needs.from, count: needs.appraised, least: needs.least}),
    table: {
      head: [t('development.needs.need'), t('development.needs.people')],
      rows: gaps.map((gap) => [gap.need, people(gap.people)]),
    },
  }
  const courses = figures.courses.filter(({state}) => state !== 'cancelled')
  const rows = courses.map((it) => [
    it.title,
    it.audience ?? '-',
    formatTrainingPeriod(it, 'th'),
    String(it.places),
    formatBaht(it.budget),
  ])
  const head = translateCourseHeadings(t, 'title', 'audience', 'period', 'places', 'budgetInBaht')
  const budget = [
    t('development.paper.budget', {budget: plan.budget}),
    describeDevelopmentBudgetShare(figures, t),
    t('development.paper.allotted', {allotted: figures.allotted}),
  ]
  const showsNeeds = gaps.length > 0 && needs.appraised >= smallest
  const sections = {
    aims: [{heading: t('development.field.aims'), text: plan.aims}],
    needs: [
      ...(needs.gone
        ? [{heading: t('development.needs.title'), text: t('development.needs.gone', {year: needs.from})}]
        : []),
      ...(showsNeeds ? [needed] : []),
    ],
    courses: rows.length > 0 ? [{heading: t('course.many'), table: {head, rows}}] : [],
    budget: [{heading: t('development.field.budget'), text: budget.filter(Boolean).join(' ')}],
    measures: [{heading: t('development.paper.measures'), text: t('development.measure.own', measures)}],
  }
  const facts: RequestFacts = {
    เป้าหมาย: plan.aims,
    // A small count is a fact only as 'few', because differences must not reveal it either.
    ความจำเป็น: (showsNeeds ? gaps : []).map((gap) => ({
      id: gap.need,
      สมรรถนะ: gap.need,
      จำนวนคน: codedFact(Math.max(gap.people, smallest - 1), people(gap.people)),
      จำนวนผู้รับการประเมิน: needs.appraised,
    })),
    หลักสูตร: courses.map((it) => ({
      id: it.id,
      หลักสูตร: it.title,
      กลุ่มเป้าหมาย: it.audience,
      ช่วงเวลา: formatTrainingPeriod(it, 'th'),
      จำนวนที่รับ: it.places,
      งบประมาณ: formatBaht(it.budget),
    })),
    งบประมาณ: formatBaht(plan.budget),
    งบประมาณที่จัดสรรแล้ว: formatBaht(figures.allotted),
    ร้อยละของงบบุคลากร: plan.staffBudget ? formatTruncatedPercent(plan.budget, plan.staffBudget) : null,
    เกณฑ์วัดผล: codedFact(measures, t('development.measure.own', measures)),
  }
  return {sections, facts}
}

export const developmentReportLivePage: YearlyReportGenerator = async ({db, provinceId: unitId, fiscalYear, on, t}) => {
  const figures = await loadDevelopmentFigures(db, {unitId, fiscalYear}, on)
  const {plan, courses, measures, staff, developed, reached, plans, spent, deleted} = figures
  if (!courses.some(({state}) => state === 'held') && plans.agreed + deleted === 0) return null
  const rows = courses.map((it) => [
    it.title,
    `${formatTrainingPeriod(it, 'th')} (${t(`course.state.${it.state}`)})`,
    String(it.named),
    ...[it.went, it.passed].map((count) => (it.state === 'held' ? String(count) : '-')),
    it.cost === null ? '-' : formatBaht(it.cost),
  ])
  const head = translateCourseHeadings(t, 'title', 'period', 'named', 'went', 'passed', 'costInBaht')
  const unrecorded = courses.filter(({state, endsOn}) => state === 'planned' && endsOn < on).length
  return [
    {
      heading: t('development.paper.people'),
      text: t('development.paper.reached', {
        staff,
        developed,
        reached,
        days: measures.days,
        on: getFiscalYearReferenceDate(fiscalYear, on),
      }),
    },
    ...(rows.length > 0 ? [{heading: t('course.many'), table: {head, rows}}] : []),
    {heading: t('individualPlan.one'), text: t('development.paper.plans', {...plans, staff})},
    ...(deleted > 0 ? [{text: t('disposal.uncounted', {count: deleted})}] : []),
    {
      heading: t('development.field.budget'),
      text: t(`development.paper.${plan ? 'spentOf' : 'spent'}`, {spent, budget: plan?.budget ?? 0}),
    },
    ...(unrecorded > 0 ? [{text: t('development.paper.unrecorded', {count: unrecorded})}] : []),
  ]
}
