import {cliCommand} from '#core'
import type {Rule} from '#core/rules'
import {toDisplayedOutcome} from '#core/rules/engine'
import {addDays, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {pageHead} from '#web'
import {buildTrendChart} from '#web/charts'
import {compliancePaths} from './addresses.ts'
import type {BreachSpan} from './cards.store.ts'
import {buildOutcomeTiles} from './overview.page.ts'
import {outcomesByUrgency, sumBreachesOnce} from './result.ts'
import {formatBreachTitle, formatUnconfirmedRuleWarning, type ResultViewContext} from './result-view.ts'
import {outcomeHeadings, sumCountsByOutcome} from './rule.page.ts'
import type {YearlyRuleOutcomeCount, YearlyRuleResultRow} from './year.store.ts'
import {type ComplianceYear, findAdjacentYears, listYearsWithResults, type ResultHistoryCoverage} from './year.ts'

type Changes = {counts: readonly YearlyRuleOutcomeCount[]; rows: readonly YearlyRuleResultRow[]}

/** What a year's page shows: the results at its end (or today's), and what changed during the year. */
export type ComplianceYearData = {
  counts: readonly YearlyRuleOutcomeCount[]
  /** The query parameters with which the list of results shows what `counts` counts. */
  filter: [string, string][]
  breaches: readonly YearlyRuleResultRow[]
  begun: Changes
  mended: Changes
  spans: readonly BreachSpan[]
}

/** The maximum number of rows in each list on a fiscal year's compliance page. */
export const maxYearListRows = 10

/** Builds the compliance page of a fiscal year, from the results that the user may see. */
export function yearPage(
  reading: ResultViewContext,
  of: ComplianceYear,
  reach: ResultHistoryCoverage,
  {counts, filter, breaches, begun, mended, spans}: ComplianceYearData,
) {
  const {t} = reading
  const {year, asOf, source} = of
  const from = fiscalYearStart(year)
  const to = fiscalYearEnd(year)
  const {previous, next} = findAdjacentYears(year, reach)
  const current = source === 'standing'
  const linked = current ? filter : null
  const stood = sumCountsByOutcome(counts, reading, linked)
  const hasResults = source !== 'none'
  const rules = hasResults ? buildRuleRows(reading, linked, counts, begun.counts, mended.counts) : []
  return {
    ...pageHead(t('compliance.year.title', {year}), {label: t('compliance.title'), href: compliancePaths.overview}),
    year,
    from,
    to,
    asOf: hasResults ? asOf : null,
    source,
    checkedAt: of.checkedAt,
    sentence: t(`compliance.year.sentence.${source}`, {from, to, asOf}),
    notice: buildSourceNotice(reading, of, reach),
    command: source === 'none' && to < reach.today ? `${cliCommand} check --as-of ${to}` : null,
    totals: stood,
    tiles: buildOutcomeTiles(stood),
    outcomes: outcomeHeadings(outcomesByUrgency, reading),
    rules,
    trend: trendOf(reading, of, reach, spans),
    statement: hasResults
      ? {
          print: `${compliancePaths.year(year)}/statement/print`,
          workbook: `${compliancePaths.year(year)}/statement.xlsx`,
          extract: `${compliancePaths.year(year)}/statement/print?scope=own`,
          extractWorkbook: `${compliancePaths.year(year)}/statement.xlsx?scope=own`,
          removed: `${compliancePaths.year(year)}/removed`,
        }
      : null,
    changes: source === 'standing' || source === 'kept' ? buildChangeLists(reading, begun, mended) : null,
    breaches: hasResults && !current ? buildPastBreachList(reading, asOf, counts, breaches) : null,
    years: listYearsWithResults(reach).map((each) => ({
      label: t('compliance.year.short', {year: each}),
      href: compliancePaths.year(each),
      current: each === year,
    })),
    previous:
      previous === null
        ? null
        : {label: t('compliance.year.one', {year: previous}), href: compliancePaths.year(previous)},
    next: next === null ? null : {label: t('compliance.year.one', {year: next}), href: compliancePaths.year(next)},
    empty:
      rules.length > 0 || !hasResults
        ? null
        : {why: t('compliance.overview.nothing'), todo: t('compliance.year.nothingTodo'), action: null},
  }
}

const sum = (counts: readonly YearlyRuleOutcomeCount[]): number => counts.reduce((all, {count}) => all + count, 0)

/**
 * Builds the chart of weekly breach counts. It starts at the first check, because the counts of earlier weeks are
 * unknown.
 */
function trendOf(
  {t, lang}: ResultViewContext,
  {year, asOf}: ComplianceYear,
  {firstOn}: ResultHistoryCoverage,
  spans: readonly BreachSpan[],
) {
  if (firstOn === null) return null
  const start = fiscalYearStart(year)
  const days: Day[] = []
  for (let day = firstOn > start ? firstOn : start; day < asOf; day = addDays(day, 7)) days.push(day)
  const points = [...days, asOf].map((day) => {
    const standing = spans.filter((span) => span.asOf <= day && (span.endedOn === null || day < span.endedOn))
    return {day, count: sumBreachesOnce(standing)}
  })
  const counts = points.map(({count}) => count)
  const chart = buildTrendChart(t('resultFollowUp.trend'), points, lang)
  return (
    chart && {chart, points, note: t('resultFollowUp.trendNote', {most: Math.max(...counts), last: counts.at(-1) ?? 0})}
  )
}

/** A note about where the page's figures come from; null when none is needed. */
function buildSourceNotice(
  {t}: ResultViewContext,
  {year, source, checkedAt}: ComplianceYear,
  {firstOn}: ResultHistoryCoverage,
) {
  const values = {year, firstOn: firstOn ?? '', checkedAt: checkedAt ?? ''}
  const callout = (key: string) => ({
    tone: 'info',
    title: t(`compliance.year.${key}.title`, values),
    text: t(`compliance.year.${key}.text`, values),
    items: [],
  })
  if (source === 'none') return callout(firstOn === null ? 'never' : 'unreached')
  if (source === 'checked') return callout('checked')
  return firstOn !== null && firstOn > fiscalYearStart(year) ? callout('began') : null
}

/** All rules with results or changes, in the order of the catalogue. */
function buildRuleRows(
  reading: ResultViewContext,
  linked: ComplianceYearData['filter'] | null,
  counts: readonly YearlyRuleOutcomeCount[],
  begun: readonly YearlyRuleOutcomeCount[],
  mended: readonly YearlyRuleOutcomeCount[],
) {
  const {catalogue, lang, t} = reading
  const of = (all: readonly YearlyRuleOutcomeCount[], {id}: Rule) => all.filter(({ruleId}) => ruleId === id)
  return [...catalogue.rules.values()].flatMap((rule) => {
    const stood = of(counts, rule)
    const came = sum(of(begun, rule))
    const went = sum(of(mended, rule))
    if (stood.length === 0 && came === 0 && went === 0) return []
    return {
      id: rule.id,
      href: compliancePaths.rule(rule.id),
      title: rule.title[lang],
      under: came + went === 0 ? null : t('compliance.year.changed', {begun: came, mended: went}),
      doubt: formatUnconfirmedRuleWarning(rule, t),
      begun: came,
      mended: went,
      counts: sumCountsByOutcome(stood, reading, linked && [['rule', rule.id], ...linked]),
    }
  })
}

function buildChangeLists(reading: ResultViewContext, begun: Changes, mended: Changes) {
  const {t} = reading
  return [
    changeList(reading, 'begun', begun, {
      title: t('compliance.year.begun'),
      none: t('compliance.year.noneBegun'),
      when: ({on}) => on && t('compliance.year.begunOn', {day: on}),
    }),
    changeList(reading, 'mended', mended, {
      title: t('compliance.year.mended'),
      none: t('compliance.year.noneMended'),
      when: ({on, became}) => on && t('compliance.year.mendedOn', {outcome: t(`outcome.${became}`), day: on}),
    }),
  ]
}

/** Builds the list of the breaches on a past date, which the main result list cannot show. */
function buildPastBreachList(
  reading: ResultViewContext,
  day: Day,
  counts: readonly YearlyRuleOutcomeCount[],
  rows: readonly YearlyRuleResultRow[],
) {
  const {t} = reading
  const of = {counts: counts.filter(({outcome, missed}) => toDisplayedOutcome(outcome, missed) === 'breached'), rows}
  return changeList(reading, 'breaches', of, {
    title: t('compliance.year.breaches', {day}),
    none: t('compliance.year.noBreach'),
    when: ({on}) => on && t('compliance.result.sinceDay', {day: on}),
  })
}

type YearLabels = {title: string; none: string; when(row: YearlyRuleResultRow): string | null}

/** Builds a card that lists breaches: the rows shown, the total count, and the text for an empty list. */
function changeList(
  reading: ResultViewContext,
  id: 'begun' | 'mended' | 'breaches',
  {counts, rows}: Changes,
  labels: YearLabels,
) {
  const {catalogue, lang, t} = reading
  const items = rows.flatMap((row) => {
    const rule = catalogue.rules.get(row.ruleId)
    if (!rule) return []
    const {label, on, became, resultId} = row
    const note = [formatBreachTitle(rule, {lang, t}), labels.when(row), formatUnconfirmedRuleWarning(rule, t)]
      .filter((part) => part !== null)
      .join(' · ')
    const href = resultId === null ? null : compliancePaths.result(resultId)
    return {label, href, rule: {id: rule.id, title: rule.title[lang]}, on, became, note}
  })
  const count = sum(counts)
  const more = count - items.length
  return {
    id,
    title: labels.title,
    none: labels.none,
    tone: id === 'mended' ? 'good' : 'danger',
    icon: id === 'mended' ? 'circle-check' : 'alert-triangle',
    count,
    lines: items,
    more: more > 0 ? t('compliance.year.more', {count: more}) : null,
  }
}
