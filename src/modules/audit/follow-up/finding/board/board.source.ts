// The columns by which the list of findings can be sorted and counted.
import type {Reader} from '#core'
import type {ListSource} from '#services/lists'
import type {PageViewerContext} from '#web'
import {agenciesById} from '../../../agencies.ts'
import {calculateFindingBalance} from '../balance.ts'
import {loadFindingCategories} from '../category/category.store.ts'
import {loadSeverityLevels} from '../severity.ts'
import {loadFindingReplyAndTortLookup} from './board.obligations.ts'
import {findingProgressBadge} from './board.page.ts'
import type {FindingsBoardRow, listBoardFindings} from './board.store.ts'
import {type BoardFilter, buildBoardCursor} from './board.ts'

/**
 * A row of the findings list. `outstanding` is the money still owed; it is loaded only when the list is sorted by that
 * amount or shown as grouped totals.
 */
type Listed<Row> = Row & {outstanding?: number | null}

/**
 * A function that loads one page of findings. The row type is generic, because the spreadsheet export needs more
 * columns than the web page.
 */
type ReadPage<Row> = (...query: Parameters<typeof listBoardFindings>) => Promise<Row[]>

/** The labels of `findingProgressBadge`, from issue to closure. */
const progressLabelKeys = [
  'finding.state.issued',
  'finding.state.responded',
  'finding.state.in-progress',
  'followUp.state.done',
  'followUp.state.verified',
  'finding.state.closed',
]

export const findingsBatchSize = 1000

/** Reads the findings that pass a filter in batches, in the order of the filter. */
export async function* readFindingBatches<Row extends FindingsBoardRow>(
  db: Reader,
  units: readonly string[],
  filter: BoardFilter,
  today: string,
  readPage: ReadPage<Row>,
) {
  const severities = await loadSeverityLevels(db, today)
  for (let last: Row | undefined; ;) {
    const from = last ? buildBoardCursor(last, filter) : null
    const batch: Row[] = await readPage(db, units, filter, {today, from, limit: findingsBatchSize, severities})
    yield batch
    if (batch.length < findingsBatchSize) return
    last = batch.at(-1)
  }
}

export async function buildFindingsListSource<Row extends FindingsBoardRow>(
  db: Reader,
  {ability, today, t}: PageViewerContext,
  units: readonly string[],
  filter: BoardFilter,
  readPage: ReadPage<Row>,
): Promise<ListSource<Listed<Row>>> {
  const agencies = await agenciesById(db)
  async function withOutstanding(rows: Row[]): Promise<Listed<Row>[]> {
    const owed = await loadFindingReplyAndTortLookup(db, ability, rows, today)
    return rows.map((row) => {
      const {outstanding} = calculateFindingBalance({...row, recovered: owed(row.id).tort?.recovered ?? null})
      return {...row, outstanding}
    })
  }
  return {
    columns: [
      {name: 'title', label: t('followUp.column.title'), value: (row) => row.title, sortOnly: true},
      {
        name: 'agency',
        label: t('followUp.column.agency'),
        value: (row) => row.agencyId,
        valueLabel: (id) => agencies.get(id)?.name ?? t('layout.none'),
      },
      {
        name: 'severity',
        label: t('followUp.column.severity'),
        value: (row) => row.severity,
        order: await loadSeverityLevels(db, today),
      },
      {
        name: 'category',
        label: t('followUp.column.category'),
        value: (row) => row.category,
        order: await loadFindingCategories(db, today),
      },
      {name: 'issuedOn', label: t('followUp.column.issuedOn'), kind: 'day', value: (row) => row.issuedOn},
      {name: 'dueOn', label: t('followUp.column.dueOn'), kind: 'day', value: (row) => row.dueOn},
      {
        name: 'state',
        label: t('followUp.column.state'),
        value: (row) => findingProgressBadge(row, t).label,
        order: progressLabelKeys.map((key) => t(key)),
      },
      {
        name: 'from',
        label: t('followUp.column.from'),
        value: (row) => row.engagementTitle ?? t(`followUp.source.${row.source}`),
      },
      {
        name: 'outstanding',
        label: t('followUp.column.outstanding'),
        kind: 'money',
        value: (row) => row.outstanding ?? null,
        sortOnly: true,
        summed: true,
      },
    ],
    async readAll(columnNames) {
      const rows: Listed<Row>[] = []
      for await (const batch of readFindingBatches(db, units, filter, today, readPage))
        rows.push(...(columnNames.includes('outstanding') ? await withOutstanding(batch) : batch))
      return rows
    },
  }
}
