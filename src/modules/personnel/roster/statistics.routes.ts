import type {Deps, Translate} from '#core'
import {notFound, type Problem, Refusal} from '#lib'
import {type ColumnValue, hiddenValue, listRoutes, type SpreadsheetExport} from '#services/lists'
import {formatDay} from '#thai'
import {
  buildFormWidgets,
  type Ctx,
  formModel,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  parseQueryParams,
  type Routes,
  withQuery,
} from '#web'
import {buildBarChart} from '#web/charts'
import {officialsPath} from '../official/official.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  buildRosterFormWidgets,
  formatRosterFilterValue,
  parseRosterColumnsAndFilters,
  type RosterOptionsInput,
  rosterColumnAndFilterFields,
  rosterFilterValues,
  toRosterQueryParams,
  unrecordedFilterValue,
} from './choice.ts'
import {canReadRosterColumn} from './columns.ts'
import {buildRosterFilterChips, listRosterCaveats} from './roster.page.ts'
import {createRosterLoader, type Roster} from './roster.read.ts'
import {canListOfficials, staffStatisticsPath} from './roster.ts'
import {staffListPath} from './staff-list.ts'

/** The dimensions by which the staff statistics count a roster's officials. */
const dimensions = ['sex', 'kind', 'educationLevel', 'age', 'level', 'agency'] as const
type Dimension = (typeof dimensions)[number]

/**
 * One counted group. `filter` is the roster filter that lists its members, or null if the value is hidden from the
 * user.
 */
type Group = {
  label: string
  count: number
  filter: Partial<Record<keyof RosterOptionsInput, string | number | null>> | null
}

type Counts = ReadonlyMap<ColumnValue, number>

async function statisticsOf(roster: Roster, chosen: readonly Dimension[], t: Translate) {
  const rows = await roster.rowsWith(chosen)
  return {
    total: rows.length,
    dimensions: chosen.map((name) => {
      const byValue = Map.groupBy(rows, ({values}) => values[name] ?? unrecordedFilterValue)
      const counts: Counts = new Map([...byValue].map(([value, {length}]) => [value, length]))
      const groups = name === 'age' ? ageGroups(counts, t) : groupsOf(name, counts, roster, t)
      const unseen = counts.get(hiddenValue)
      if (unseen) groups.push({label: t('list.hiddenValue'), count: unseen, filter: null})
      return {name, title: t(`staffStatistics.by.${name}`), groups}
    }),
  }
}

/** The lower bounds of the age groups in the staff statistics: under 25, 25 to 29, and so on. */
const bands = [0, 25, 30, 35, 40, 45, 50, 55, 60]

const ageGroups = (counts: Counts, t: Translate): Group[] =>
  bands.map((from, at) => {
    const next = bands[at + 1]
    const to = next === undefined ? null : next - 1
    const within = [...counts].filter(([age]) => typeof age === 'number' && age >= from && age <= (to ?? age))
    return {
      label: t(`staffStatistics.band.${to === null ? 'last' : from === 0 ? 'first' : 'between'}`, {from, to: to ?? 0}),
      count: within.reduce((sum, [, count]) => sum + count, 0),
      filter: {ageFrom: from || null, ageTo: to},
    }
  })

/** Lists the non-empty groups of a dimension. Agencies are sorted by size, largest first. */
function groupsOf(name: Exclude<Dimension, 'age'>, counts: Counts, {directory}: Roster, t: Translate): Group[] {
  const countOf = (value: string) => counts.get(value) ?? 0
  const values: readonly string[] =
    name === 'agency'
      ? [...[...directory.keys()].sort((a, b) => countOf(b) - countOf(a)), unrecordedFilterValue]
      : rosterFilterValues[name]
  return values.filter(countOf).map((value) => ({
    label: formatRosterFilterValue(name, value, directory, t),
    count: countOf(value),
    filter: {[name]: value},
  }))
}

const {asOf, agency, kind, sex} = rosterColumnAndFilterFields
const filterFields = {asOf, agency, kind, sex}

export function staffStatisticsRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: staffStatisticsPath,
    view: 'personnel/roster/statistics',
    async page(ctx) {
      try {
        return {...(await frameOf(ctx, deps, [])), ...(await figuresOf(ctx, deps))}
      } catch (error) {
        if (!(error instanceof Refusal && error.kind === 'invalid')) throw error
        return {model: {...(await frameOf(ctx, deps, error.problems)), ...noFigures}, status: 422}
      }
    },
    sheet: (ctx) => sheetOf(ctx, deps),
  })
}

function allowedReader(ctx: Ctx, deps: Deps): PageViewerContext {
  if (!canListOfficials(ctx.state.caller.ability)) throw notFound()
  return getPageViewerContext(ctx, deps)
}

async function loadStatistics(ctx: Ctx, deps: Deps) {
  const reader = allowedReader(ctx, deps)
  const {ability, t} = reader
  const roster = await createRosterLoader(deps, ability, 'count', {
    ...parseRosterColumnsAndFilters(parseQueryParams(ctx), ability),
    columns: [],
  })
  const offered = dimensions.filter((name) => canReadRosterColumn(ability, name))
  return {reader, roster, ...(await statisticsOf(roster, offered, t))}
}

async function frameOf(ctx: Ctx, deps: Deps, problems: readonly Problem[]) {
  const {ability, t} = allowedReader(ctx, deps)
  const widgets = buildRosterFormWidgets(ability, await unitDirectory(deps.db), t)
  const {visible} = buildFormWidgets(filterFields, 'roster', t, widgets)
  return {
    ...pageHead(t('staffStatistics.title'), {label: t('personnel.official.list.title'), href: officialsPath}),
    action: staffStatisticsPath,
    keep: [],
    form: formModel({fields: visible, submission: null}, parseQueryParams(ctx), problems, t),
  }
}

const noFigures = {lead: null, day: null, total: null, notes: [], chips: [], clear: null, export: null, cards: []}

async function figuresOf(ctx: Ctx, deps: Deps) {
  const {reader, roster, total, dimensions} = await loadStatistics(ctx, deps)
  const {t} = reader
  const query = toRosterQueryParams(roster.choice)
  const cards = dimensions.map(({name, title, groups}) => {
    const rows = groups.map(({label, count, filter}) => ({
      label,
      count,
      ...(filter && count > 0 && {href: staffListPath({...query, ...filter}, reader.ability)}),
    }))
    return {name, title, groups: rows, chart: buildBarChart(title, rows, t)}
  })
  return {
    lead: t('staffStatistics.sentence', {count: total, day: roster.day}),
    day: roster.day,
    total,
    notes: listRosterCaveats(roster, canReadRosterColumn(reader.ability, 'age'), reader),
    chips: buildRosterFilterChips(roster, staffStatisticsPath, reader),
    clear: staffStatisticsPath,
    export: total > 0 ? {href: withQuery(`${staffStatisticsPath}/export.xlsx`, query), count: null} : null,
    cards: total > 0 ? cards : [],
  }
}

async function sheetOf(ctx: Ctx, deps: Deps): Promise<SpreadsheetExport> {
  const {reader, roster, total, dimensions} = await loadStatistics(ctx, deps)
  const {lang, t} = reader
  const {unitId, day} = roster
  const share = (count: number) => (total === 0 ? null : Math.round((count * 1000) / total) / 10)
  const remarks = [
    t('staffStatistics.sentence', {count: total, day}),
    ...buildRosterFilterChips(roster, staffStatisticsPath, reader).map(({label}) => label),
    ...listRosterCaveats(roster, canReadRosterColumn(reader.ability, 'age'), reader),
  ]
  const rows = [
    ...dimensions.flatMap(({title, groups}) => groups.map(({label, count}) => [title, label, count, share(count)])),
    [t('staffStatistics.total'), null, total, share(total)],
    ...remarks.map((text) => [text]),
  ]
  return {
    name: `${t('staffStatistics.title')} ${formatDay(day, lang, 'short')}`,
    sheet: t('staffStatistics.title'),
    headings: ['by', 'group', 'count', 'share'].map((name) => t(`staffStatistics.heading.${name}`)),
    widths: [22, 50],
    rows,
    count: rows.length,
    eventOf: () => ({
      type: 'personnel.statistics.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {day},
    }),
  }
}
