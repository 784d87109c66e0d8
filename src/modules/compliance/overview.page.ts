import {type Outcome, type Rule, ruleSeverities} from '#core/rules'
import {callout, pageHead, withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import type {CheckState} from './check.store.ts'
import {actionableOutcomes, noUnitFilterValue, outcomesByUrgency, type ResultCount} from './result.ts'
import {describeUnnamedUnit} from './result-list.filters.ts'
import type {ResultRow} from './result-list.store.ts'
import {getRuleIssuingAuthority, outcomeFilterParams} from './result-list.ts'
import {
  buildResultItem,
  formatUnconfirmedRuleWarning,
  groupBreachesByRecord,
  type ResultViewContext,
} from './result-view.ts'
import {outcomeHeadings, sumCountsByOutcome} from './rule.page.ts'
import type {LinkedResultCounts} from './urgent-counts.store.ts'

/** How far ahead the page looks. */
export const overviewDaysAhead = 30

/** The number of lines in each short list. */
export const maxOverviewListRows = 5

type OverviewPageData = {
  state: CheckState
  all: LinkedResultCounts
  open: LinkedResultCounts
  units: ReadonlyMap<string, string>
  breaches: readonly ResultRow[]
  coming: readonly ResultRow[]
  /** The current fiscal year. */
  year: number
}

const tones: Record<Outcome | 'missed', string> = {
  breached: 'danger',
  missed: 'attention',
  undecided: 'neutral',
  due: 'attention',
  met: 'good',
  'not-applicable': 'neutral',
}

/** Builds the compliance overview page from the results that the user may see. */
export function overviewPage(
  reading: ResultViewContext,
  {state, all, open, units, breaches, coming, year}: OverviewPageData,
) {
  const {t} = reading
  const {counts} = all
  const totals = sumCountsByOutcome(counts, reading, all.filter)
  const rules = buildRuleRows(reading, all)
  const pressed = rankRowsNeedingAction(buildRuleRows(reading, open))
  return {
    ...pageHead(t('compliance.title')),
    sentence: buildSummary(state, counts, reading),
    asOf: state.asOf,
    checkedAt: state.checkedAt,
    totals,
    tiles: buildOutcomeTiles(totals),
    outcomes: outcomeHeadings(outcomesByUrgency, reading),
    pressingOutcomes: outcomeHeadings(actionableOutcomes, reading),
    severities: buildSeverityRows(reading, all),
    authorities: buildAuthorityRows(reading, all),
    rules,
    pressedRules: pressed,
    calmRules: rules.filter(({id}) => !pressed.some((rule) => rule.id === id)),
    calm:
      pressed.length > 0
        ? null
        : callout(
            'good',
            t('compliance.overview.calm'),
            t(open.filter.length > 0 ? 'compliance.overview.onlyFinished' : 'compliance.overview.calmWhy'),
          ),
    units: buildUnitRows(reading, open, units),
    breaches: groupBreachesByRecord(breaches.map((row) => buildResultItem(reading, row))).slice(0, maxOverviewListRows),
    breachesHref: withQuery(compliancePaths.results, [...outcomeFilterParams('breached'), ...open.filter]),
    coming: coming
      .map((row) => buildResultItem(reading, row))
      .flatMap((row) => {
        const day = row.outcome === 'due' ? row.dueOn : row.nextOn
        return day === null ? [] : [{...row, on: day}]
      })
      .slice(0, maxOverviewListRows),
    comingTitle: t('compliance.overview.coming', {count: overviewDaysAhead}),
    forecast: compliancePaths.forecast,
    menu: [
      {label: t('compliance.year.menu'), href: compliancePaths.year(year), icon: 'calendar'},
      {label: t('compliance.result.list.title'), href: compliancePaths.results, icon: 'clipboard'},
      {label: t('compliance.rule.list.title'), href: compliancePaths.rules, icon: 'scale'},
      {label: t('lookBack.title'), href: compliancePaths.lookBack, icon: 'clock'},
    ],
    empty:
      counts.length > 0
        ? null
        : {why: t('compliance.overview.nothing'), todo: t('compliance.overview.nothingTodo'), action: null},
  }
}

/** Builds a count tile for each outcome, except `not-applicable`, and except `missed` when its count is zero. */
export const buildOutcomeTiles = (totals: ReturnType<typeof sumCountsByOutcome>) =>
  totals
    .flatMap(({columns}) => columns)
    .filter(({name, count}) => name !== 'not-applicable' && (name !== 'missed' || count > 0))
    .map(({name, label, count, href}) => ({
      label,
      value: new Intl.NumberFormat('en').format(count),
      note: null,
      href,
      tone: count > 0 ? tones[name] : 'neutral',
    }))

function buildSummary({asOf, checkedAt}: CheckState, counts: readonly ResultCount[], {t}: ResultViewContext): string {
  if (asOf === null || checkedAt === null) return t('compliance.overview.never')
  const count = counts.reduce((sum, each) => sum + each.count, 0)
  return t('compliance.overview.sentence', {count, asOf, checkedAt})
}

/** Builds a row of counts for each severity that has results, most serious first. */
function buildSeverityRows(reading: ResultViewContext, {counts, filter}: LinkedResultCounts) {
  const counted = groupCountsByRuleProperty(reading, counts, ({severity}) => severity)
  return ruleSeverities
    .filter((severity) => counted.has(severity))
    .map((severity) => {
      const title = reading.t(`rules.severity.${severity}`)
      return buildCountRow(reading, title, counted.get(severity) ?? [], ['severity', severity], filter)
    })
}

/** Builds a row of counts for each issuing authority that has results, in catalogue order. */
const buildAuthorityRows = (reading: ResultViewContext, {counts, filter}: LinkedResultCounts) =>
  [...groupCountsByRuleProperty(reading, counts, getRuleIssuingAuthority)].map(([authority, of]) =>
    buildCountRow(reading, reading.t(`compliance.authority.${authority}`), of, ['authority', authority], filter),
  )

/** Counts grouped by a property of their rules, in the order of the catalogue. */
function groupCountsByRuleProperty<Key>(
  {catalogue}: ResultViewContext,
  counts: readonly ResultCount[],
  keyOf: (rule: Rule) => Key,
) {
  const counted = Map.groupBy(counts, ({ruleId}) => ruleId)
  const groups = new Map<Key, ResultCount[]>()
  for (const rule of catalogue.rules.values()) {
    const of = counted.get(rule.id)
    if (of) groups.set(keyOf(rule), [...(groups.get(keyOf(rule)) ?? []), ...of])
  }
  return groups
}

const buildCountRow = (
  reading: ResultViewContext,
  title: string,
  of: readonly ResultCount[],
  field: [string, string],
  filter: LinkedResultCounts['filter'],
) => ({
  id: field[1],
  href: withQuery(compliancePaths.results, [field]),
  title,
  under: null,
  doubt: null,
  counts: sumCountsByOutcome(of, reading, [field, ...filter]),
})

function buildRuleRows(reading: ResultViewContext, {counts, filter}: LinkedResultCounts) {
  const {catalogue, lang, t} = reading
  const counted = Map.groupBy(counts, ({ruleId}) => ruleId)
  return [...catalogue.rules.values()]
    .filter(({id}) => counted.has(id))
    .map((rule) => ({
      id: rule.id,
      href: compliancePaths.rule(rule.id),
      title: rule.title[lang],
      severity: rule.severity,
      under: t('compliance.rule.severityOf', {severity: t(`rules.severity.${rule.severity}`)}),
      doubt: formatUnconfirmedRuleWarning(rule, t),
      counts: sumCountsByOutcome(counted.get(rule.id) ?? [], reading, [['rule', rule.id], ...filter]),
    }))
}

/** Builds a row of counts for each unit with results that need action, and one for the results without a unit. */
function buildUnitRows(
  reading: ResultViewContext,
  {counts, filter}: LinkedResultCounts,
  units: ReadonlyMap<string, string>,
) {
  const rows = [...Map.groupBy(counts, ({unitId}) => unitId ?? noUnitFilterValue)].map(([id, of]) => {
    const name = units.get(id) ?? describeUnnamedUnit(id, reading.t)
    return {...buildCountRow(reading, name, of, ['unit', id], filter), name}
  })
  return rankRowsNeedingAction(rows)
}

/**
 * Keeps only the rows and counts that need action. Rows are sorted by their number of breaches, then of missed,
 * undecided and due results.
 */
function rankRowsNeedingAction<Row extends {counts: ReturnType<typeof sumCountsByOutcome>}>(
  rows: readonly Row[],
): Row[] {
  const weight = ({counts}: Row) =>
    counts.flatMap(({columns}) => columns).reduce((sum, {count}) => sum * 10_000 + count, 0)
  return rows
    .map((row) => ({...row, counts: row.counts.filter(({outcome}) => actionableOutcomes.includes(outcome))}))
    .filter((row) => weight(row) > 0)
    .sort((left, right) => weight(right) - weight(left))
}
