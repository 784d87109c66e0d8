// Reads the rows of the list of findings, for the page, the workbook and the API.
import type {Deps} from '#core'
import {type ListQuery, type ListSource, readPages} from '#services/lists'
import type {PageViewerContext} from '#web'
import {loadFindingRepeats} from '../repeat.store.ts'
import {loadSeverityLevels} from '../severity.ts'
import {listFindingSteps} from '../step/step.ts'
import {
  buildFindingColumns,
  type ListedFinding,
  longColumns,
  obligationColumns,
  repeatColumns,
} from './board.columns.ts'
import {loadFindingReplyAndTortLookup} from './board.obligations.ts'
import {listBoardFindings, listBoardFindingsForExport} from './board.store.ts'
import {type BoardFilter, buildBoardCursor, formatBoardCursor, parseBoardCursor} from './board.ts'

/** @param withTexts whether the rows have their long texts even if no column that orders or groups them needs those */
export async function buildFindingsListSource(
  reader: PageViewerContext & {deps: Deps},
  units: readonly string[],
  filter: BoardFilter,
  withTexts = false,
) {
  const {deps, ability, today} = reader
  const {db} = deps
  const severities = await loadSeverityLevels(db, today)

  const pagesOf = (isLong: boolean) => async (position: ListQuery, limit: number) => {
    const query = {today, from: parseBoardCursor(position.after), limit: limit + 1, severities}
    const rows: ListedFinding[] = await (isLong ? listBoardFindingsForExport : listBoardFindings)(
      db,
      units,
      filter,
      query,
    )
    const last = rows.length > limit ? rows[limit - 1] : undefined
    return {rows: rows.slice(0, limit), next: last ? {after: formatBoardCursor(buildBoardCursor(last, filter))} : null}
  }

  async function withObligations(rows: readonly ListedFinding[]): Promise<ListedFinding[]> {
    const obligationsOf = await loadFindingReplyAndTortLookup(db, ability, rows, today)
    return rows.map((row) => ({...row, ...obligationsOf(row.id)}))
  }

  async function withRepeats(rows: ListedFinding[], columnNames: string[]): Promise<ListedFinding[]> {
    if (!columnNames.some((name) => repeatColumns.includes(name))) return rows
    const repeats = await loadFindingRepeats(db)
    return rows.map((row) => ({...row, ...repeats.get(row.id)}))
  }

  async function withResponses(rows: ListedFinding[], columnNames: string[]): Promise<ListedFinding[]> {
    if (!columnNames.includes('responseDueOn')) return rows
    const steps = (await listFindingSteps(deps)).filter(({kind}) => kind === 'response')
    const byFinding = new Map(steps.map((step) => [step.finding.id, step]))
    return rows.map((row) => ({...row, response: byFinding.get(row.id)}))
  }

  return {
    columns: await buildFindingColumns(db, reader, severities),
    readPage: pagesOf(withTexts),
    withDetails: async (rows, columnNames) =>
      withResponses(await withRepeats(await withObligations(rows), columnNames), columnNames),
    async readAll(columnNames: string[]) {
      const needs = (columns: string[]) => columnNames.some((name) => columns.includes(name))
      const rows: ListedFinding[] = []
      for await (const batch of readPages(pagesOf(withTexts || needs(longColumns))))
        rows.push(...(needs(obligationColumns) ? await withObligations(batch) : batch))
      return withResponses(await withRepeats(rows, columnNames), columnNames)
    },
  } satisfies ListSource<ListedFinding>
}
