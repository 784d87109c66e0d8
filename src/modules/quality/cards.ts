import type {Module, Translate} from '#core'
import {listOwnAuditUnits} from '#modules/audit'
import {buildNoDataCard, buildOverviewCard, type OverviewCard} from '#services/briefing'
import {daysBetween, formatNumber} from '#thai'
import type {PageViewerContext} from '#web'
import {buildGaugeChart, buildTimelineChart} from '#web/charts'
import {listUnitAssessments} from './assessment/assessment.store.ts'
import {assessmentsPath} from './assessment/assessment.ts'
import {assessmentKindLabel} from './assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from './assessment/tables.ts'
import type {AssessmentCycle} from './cycle/cycle.ts'
import {loadAssessmentCycle} from './cycle/unit-cycle.ts'
import {qualityPath} from './quality-tabs.ts'
import {readCurrentReadinessPercent} from './readiness/current-readiness.ts'
import type {readinessPage} from './readiness/readiness.page.ts'

export const loadQualityOverviewCards: NonNullable<Module['overview']> = async (deps, reader, caller) => {
  const [unit] = await listOwnAuditUnits(deps.db, reader.ability, 'read', 'ImprovementAction')
  if (!unit) return []
  const [cycle, rows, percent] = await Promise.all([
    loadAssessmentCycle(deps, unit.id),
    listUnitAssessments(deps.db, unit.id),
    readCurrentReadinessPercent(deps, caller.ability),
  ])
  const shown = buildAssessmentCycleCard(cycle, rows, reader)
  const note = percent === null ? null : {label: reader.t('overview.cycle.ready', {percent}), href: qualityPath}
  return [{...shown, note: shown.note ?? note}]
}

export function buildAssessmentCycleCard(
  {from, dueOn}: AssessmentCycle,
  rows: readonly QualityAssessmentTable[],
  reader: PageViewerContext,
): OverviewCard {
  const {today, lang, t} = reader
  const heading = {id: 'cycle', title: t('overview.cycle.title'), href: assessmentsPath}
  if (from === null || dueOn === null) return buildNoDataCard(heading, t('cycle.unknown'), t)
  const moments = {
    from: {day: from, label: t('overview.cycle.from')},
    now: {day: today, label: t('cycle.now')},
    due: {day: dueOn, label: t('overview.cycle.due')},
  }
  const done = rows.flatMap((row) =>
    row.completedOn !== null && row.completedOn > from
      ? [{day: row.completedOn, label: assessmentKindLabel(row, lang, t)}]
      : [],
  )
  return buildOverviewCard({
    ...heading,
    figure: formatNumber(Math.abs(daysBetween(today, dueOn))),
    unit: t(dueOn < today ? 'overview.cycle.over' : 'overview.cycle.left'),
    isBreach: dueOn < today,
    chart: buildTimelineChart(heading.title, moments, done, lang),
  })
}

const maxGroups = 4

/** Builds the card that shows overall readiness for assessment, and the groups of standards that are least ready. */
export function readinessCard({tiles: [all], groups}: ReturnType<typeof readinessPage>, t: Translate): OverviewCard {
  const title = t('readiness.tile.all')
  const weakest = groups.toSorted((one, other) => (one.percent ?? 100) - (other.percent ?? 100)).slice(0, maxGroups)
  const rows = weakest.map(({code, name, text, percent}) => ({
    label: `${code} ${name}`,
    href: `#group-${code}`,
    value: text,
    width: percent === null ? null : Math.floor(percent),
  }))
  const label = t('overview.weakestGroups')
  return buildOverviewCard({
    id: 'readiness',
    title,
    href: '#standards',
    figure: all?.value ?? null,
    unit: all?.note ?? null,
    chart: buildGaugeChart(label, rows),
    note: {label, href: null},
  })
}
