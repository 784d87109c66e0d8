// The list of results as a file. Exporting it is recorded in the trail.

import type {WrittenCell} from '#lib/sheets'
import {arrangeSheet, batchesOf, type SheetOf} from '#services/lists'
import {catalogueOf} from './catalogue.ts'
import {exceptedAmong, type Marks, marksOf} from './follow-up/follow-up.store.ts'
import {type Reading, readingOf, resultItem} from './reading.ts'
import {resultsSource} from './result-list.source.ts'
import {countResults, listResults, type Place, type ResultRow} from './result-list.store.ts'
import {fieldsOf, readFilter, resultQueryOf} from './result-list.ts'
import {visibleResults} from './visible-results.store.ts'

const columns = ['label', 'unit', 'outcome', 'rule', 'severity', 'found', 'dueOn', 'since', 'doubt'] as const

const workbookForm = ({t}: Reading) => ({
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

const stretch = 1000

/** The rows of the list in batches, in its usual order. */
async function* readBatches(fetch: (from: Place | null, limit: number) => Promise<ResultRow[]>) {
  for (let from: Place | null = null; ; ) {
    const rows: ResultRow[] = await fetch(from, stretch)
    yield rows
    from = rows.at(-1) ?? null
    if (rows.length < stretch) return
  }
}

function cellsOf(reading: Reading, row: ResultRow, {assignee, exceptedUntil}: ReturnType<Marks>): WrittenCell[] {
  const {t} = reading
  const item = resultItem(reading, row)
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

export const resultsSheet: SheetOf = async (deps, {ability}, {query, lang}) => {
  const filter = readFilter(query, catalogueOf(deps))
  const params = resultQueryOf(filter, catalogueOf(deps))
  const today = deps.clock.today()
  const known = visibleResults(deps.db, deps, ability)
  const visible = filter.excepted ? exceptedAmong(known, today) : known
  const reading = readingOf(deps, ability, lang)
  async function* cellRows(arranged: ResultRow[] | null): AsyncGenerator<WrittenCell[], undefined> {
    const fetch = (from: Place | null, limit: number) => listResults(deps.db, visible, params, {from, limit})
    for await (const batch of arranged ? batchesOf(arranged, stretch) : readBatches(fetch)) {
      const marks = await marksOf(deps.db, batch, today)
      for (const row of batch) yield cellsOf(reading, row, marks(row))
    }
  }
  return arrangeSheet(resultsSource(deps.db, reading, visible, params), {query, lang}, async (arranged) => ({
    ...workbookForm(reading),
    name: reading.t('compliance.result.list.file', {day: today}),
    rows: cellRows(arranged),
    count: arranged?.length ?? (await countResults(deps.db, visible, params, Number.MAX_SAFE_INTEGER)),
    eventOf: (count) => ({
      type: 'compliance.results.exported',
      subject: 'Check',
      subjectId: 'all',
      after: {count, filter: Object.fromEntries(fieldsOf(filter))},
    }),
  }))
}
