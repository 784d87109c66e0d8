// The list of results as a file. Exporting it is recorded in the trail.

import type {ExportCellValue} from '#lib/sheets'
import {buildSortedOrGroupedExport, type SpreadsheetExportLoader, splitRowsIntoBatches} from '#services/lists'
import {currentRuleCatalogue} from './catalogue.ts'
import {
  breachCoveredByExceptionCondition,
  type FollowUpStatusLookup,
  loadFollowUpStatusLookup,
} from './follow-up/follow-up.store.ts'
import {buildResultListSource} from './result-list.source.ts'
import {countResults, listResults, type ResultCursor, type ResultRow} from './result-list.store.ts'
import {parseResultFilter, toFilterParams, toResultListQuery} from './result-list.ts'
import {buildResultItem, buildResultViewContext, type ResultViewContext} from './result-view.ts'
import {buildVisibleResultsCondition} from './visible-results.store.ts'

const columns = ['label', 'unit', 'outcome', 'rule', 'severity', 'found', 'dueOn', 'since', 'doubt'] as const

const workbookForm = ({t}: ResultViewContext) => ({
  sheet: t('compliance.title'),
  headings: [
    ...columns.map((name) => t(`compliance.workbook.${name}`)),
    t('resultFollowUp.field.assigneeName'),
    t('resultFollowUp.field.untilOn'),
    t('compliance.progress.label'),
    t('compliance.result.breachTitle'),
  ],
  widths: [32, 36, 22, 40, 12, 70, 16, 16, 36, 28, 16, 24, 40],
  wrap: true,
})

const batchSize = 1000

/** The rows of the list in batches, in its usual order. */
async function* readBatches(fetch: (from: ResultCursor | null, limit: number) => Promise<ResultRow[]>) {
  for (let from: ResultCursor | null = null; ;) {
    const rows: ResultRow[] = await fetch(from, batchSize)
    yield rows
    from = rows.at(-1) ?? null
    if (rows.length < batchSize) return
  }
}

function buildRowCells(
  reading: ResultViewContext,
  row: ResultRow,
  {assignee, exceptedUntil}: ReturnType<FollowUpStatusLookup>,
): ExportCellValue[] {
  const {t} = reading
  const item = buildResultItem(reading, row)
  return [
    item.record.label,
    item.unit?.name ?? null,
    t(`outcome.${item.outcomeName}`),
    item.rule.title,
    t(`rules.severity.${item.severity}`),
    item.sentence,
    item.dueOn && {date: item.dueOn},
    {date: item.since},
    item.doubt,
    assignee,
    exceptedUntil && {date: exceptedUntil},
    item.isPast ? t(item.isLate ? 'compliance.progress.late' : 'compliance.result.isPast') : null,
    item.outcome === 'breached' ? item.heading : null,
  ]
}

export const resultsSheet: SpreadsheetExportLoader = async (deps, {ability}, {query, lang}) => {
  const filter = parseResultFilter(query, currentRuleCatalogue(deps))
  const params = toResultListQuery(filter, deps)
  const today = deps.clock.today()
  const known = buildVisibleResultsCondition(deps.db, deps, ability)
  const visible = filter.excepted ? breachCoveredByExceptionCondition(known, today) : known
  const reading = buildResultViewContext(deps, ability, lang)
  async function* cellRows(arranged: ResultRow[] | null): AsyncGenerator<ExportCellValue[], undefined> {
    const fetch = (from: ResultCursor | null, limit: number) => listResults(deps.db, visible, params, {from, limit})
    for await (const batch of arranged ? splitRowsIntoBatches(arranged, batchSize) : readBatches(fetch)) {
      const marks = await loadFollowUpStatusLookup(deps.db, batch, today)
      for (const row of batch) yield buildRowCells(reading, row, marks(row))
    }
  }
  return buildSortedOrGroupedExport(
    buildResultListSource(deps.db, reading, visible, params),
    {query, lang},
    async (arranged) => ({
      ...workbookForm(reading),
      name: reading.t('compliance.result.list.file', {day: today}),
      rows: cellRows(arranged),
      count: arranged?.length ?? (await countResults(deps.db, visible, params, Number.MAX_SAFE_INTEGER)),
      eventOf: (count) => ({
        type: 'compliance.results.exported',
        subject: 'Check',
        subjectId: 'all',
        after: {count, filter: Object.fromEntries(toFilterParams(filter))},
      }),
    }),
  )
}
