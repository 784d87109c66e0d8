import {type Outcome, type Rule, severities} from '#core/rules'
import {callout, pageHead, withQuery} from '#web'
import {paths} from './addresses.ts'
import type {CheckState} from './check.store.ts'
import {byRecord, doubtOf, type Reading, resultItem} from './reading.ts'
import {byUrgency, pressing, type ResultCount} from './result.ts'
import type {OpenCounts} from './result-counts.store.ts'
import type {ResultRow} from './result-list.store.ts'
import {authorityOf, filterOf} from './result-list.ts'
import {outcomeCounts, outcomeHeads} from './rule.page.ts'

/** How far ahead the page looks. */
export const daysAhead = 30

/** The number of lines in each short list. */
export const shortList = 5

type OverviewPageData = {
  state: CheckState
  counts: readonly ResultCount[]
  open: OpenCounts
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
export function overviewPage(reading: Reading, {state, counts, open, units, breaches, coming, year}: OverviewPageData) {
  const {t} = reading
  const totals = outcomeCounts(counts, reading, [])
  const rules = rulesOf(reading, counts)
  const pressed = mostPressed(rulesOf(reading, open.counts, open.filter))
  return {
    ...pageHead(t('compliance.title')),
    sentence: sentenceOf(state, counts, reading),
    asOf: state.asOf,
    checkedAt: state.checkedAt,
    totals,
    tiles: tilesOf(totals),
    outcomes: outcomeHeads(byUrgency, reading),
    pressingOutcomes: outcomeHeads(pressing, reading),
    severities: severitiesOf(reading, counts),
    authorities: authoritiesOf(reading, counts),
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
    units: unitsOf(reading, open, units),
    breaches: byRecord(breaches.map((row) => resultItem(reading, row))).slice(0, shortList),
    breachesHref: withQuery(paths.results, filterOf('breached')),
    coming: coming
      .map((row) => resultItem(reading, row))
      .flatMap((row) => {
        const day = row.outcome === 'due' ? row.dueOn : row.nextOn
        return day === null ? [] : [{...row, on: day}]
      })
      .slice(0, shortList),
    comingTitle: t('compliance.overview.coming', {count: daysAhead}),
    forecast: paths.forecast,
    menu: [
      {label: t('compliance.year.menu'), href: paths.year(year), icon: 'calendar'},
      {label: t('compliance.result.list.title'), href: paths.results, icon: 'clipboard'},
      {label: t('compliance.rule.list.title'), href: paths.rules, icon: 'scale'},
      {label: t('lookBack.title'), href: paths.lookBack, icon: 'clock'},
    ],
    empty:
      counts.length > 0
        ? null
        : {why: t('compliance.overview.nothing'), todo: t('compliance.overview.nothingTodo'), action: null},
  }
}

/** Builds a count tile for each outcome, except `not-applicable`, and except `missed` when its count is zero. */
export const tilesOf = (totals: ReturnType<typeof outcomeCounts>) =>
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

function sentenceOf({asOf, checkedAt}: CheckState, counts: readonly ResultCount[], {t}: Reading): string {
  if (asOf === null || checkedAt === null) return t('compliance.overview.never')
  const count = counts.reduce((sum, each) => sum + each.count, 0)
  return t('compliance.overview.sentence', {count, asOf, checkedAt})
}

/** Builds a row of counts for each severity that has results, most serious first. */
function severitiesOf(reading: Reading, counts: readonly ResultCount[]) {
  const counted = grouped(reading, counts, ({severity}) => severity)
  return severities
    .filter((severity) => counted.has(severity))
    .map((severity) => {
      const title = reading.t(`rules.severity.${severity}`)
      return tally(reading, title, counted.get(severity) ?? [], ['severity', severity])
    })
}

/** Builds a row of counts for each issuing authority that has results, in catalogue order. */
const authoritiesOf = (reading: Reading, counts: readonly ResultCount[]) =>
  [...grouped(reading, counts, authorityOf)].map(([authority, of]) =>
    tally(reading, reading.t(`compliance.authority.${authority}`), of, ['authority', authority]),
  )

/** Counts grouped by a property of their rules, in the order of the catalogue. */
function grouped<Key>({catalogue}: Reading, counts: readonly ResultCount[], keyOf: (rule: Rule) => Key) {
  const counted = Map.groupBy(counts, ({ruleId}) => ruleId)
  const groups = new Map<Key, ResultCount[]>()
  for (const rule of catalogue.rules.values()) {
    const of = counted.get(rule.id)
    if (of) groups.set(keyOf(rule), [...(groups.get(keyOf(rule)) ?? []), ...of])
  }
  return groups
}

const tally = (
  reading: Reading,
  title: string,
  of: readonly ResultCount[],
  field: [string, string],
  filter: OpenCounts['filter'] = [],
) => ({
  id: field[1],
  href: withQuery(paths.results, [field]),
  title,
  under: null,
  doubt: null,
  counts: outcomeCounts(of, reading, [field, ...filter]),
})

function rulesOf(reading: Reading, counts: readonly ResultCount[], filter: OpenCounts['filter'] = []) {
  const {catalogue, lang, t} = reading
  const counted = Map.groupBy(counts, ({ruleId}) => ruleId)
  return [...catalogue.rules.values()]
    .filter(({id}) => counted.has(id))
    .map((rule) => ({
      id: rule.id,
      href: paths.rule(rule.id),
      title: rule.title[lang],
      severity: rule.severity,
      under: t('compliance.rule.severityOf', {severity: t(`rules.severity.${rule.severity}`)}),
      doubt: doubtOf(rule, t),
      counts: outcomeCounts(counted.get(rule.id) ?? [], reading, [['rule', rule.id], ...filter]),
    }))
}

/** Builds a row of counts for each unit with results that need action. */
function unitsOf(reading: Reading, {counts, filter}: OpenCounts, units: ReadonlyMap<string, string>) {
  const rows = [...Map.groupBy(counts, ({unitId}) => unitId)].flatMap(([id, of]) => {
    const name = id === null ? undefined : units.get(id)
    return id === null || name === undefined ? [] : [{...tally(reading, name, of, ['unit', id], filter), name}]
  })
  return mostPressed(rows)
}

/**
 * Keeps only the rows and counts that need action. Rows are sorted by their number of breaches, then of missed,
 * undecided and due results.
 */
function mostPressed<Row extends {counts: ReturnType<typeof outcomeCounts>}>(rows: readonly Row[]): Row[] {
  const weight = ({counts}: Row) =>
    counts.flatMap(({columns}) => columns).reduce((sum, {count}) => sum * 10_000 + count, 0)
  return rows
    .map((row) => ({...row, counts: row.counts.filter(({outcome}) => pressing.includes(outcome))}))
    .filter((row) => weight(row) > 0)
    .sort((left, right) => weight(right) - weight(left))
}
