// Exports the audit universe (a year's auditable areas) as a workbook, with the same rows as the list page. The import
// accepts the same columns.

import type {Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExport} from '#services/lists'
import type {Agency} from '../../agencies.ts'
import type {UniverseCursor} from './auditable.ts'
import type {ExportedAuditable} from './auditable-list.store.ts'
import {type AuditHistoryLookup, sumExternalFindingAmounts} from './track-record.ts'
import {followedUpFindingsColumn, universeColumns} from './universe-columns.ts'

const batchSize = 1000
const externalFindingColumns = ['others', 'othersMoney', 'atAgency', 'atAgencyMoney']

type Fetch = (from: UniverseCursor | null, limit: number) => Promise<ExportedAuditable[]>
type Lookups = {agencies: ReadonlyMap<string, Agency>; trackOf: AuditHistoryLookup}

/** The items of a year as a sheet, read in batches in the order of the list. */
export function buildAuditUniverseSheet(
  year: number,
  fetch: Fetch,
  known: Lookups,
  t: Translate,
): Omit<SpreadsheetExport, 'eventOf'> {
  async function* rows(): AsyncGenerator<ExportCellValue[], undefined> {
    for (let from: UniverseCursor | null = null; ;) {
      const some: ExportedAuditable[] = await fetch(from, batchSize)
      for (const row of some) yield buildRowCells(row, known, t)
      from = some.at(-1) ?? null
      if (some.length < batchSize) return
    }
  }
  const headings = [
    ...universeColumns.map(({heading}) => heading),
    t('audit.risk.score'),
    followedUpFindingsColumn.heading,
    ...externalFindingColumns.map((key) => t(`track.sheet.${key}`)),
  ]
  const widths = [40, 22, 50, 24, 18, 18, 30, 18, 14, 50, 16, 18, 18, 18, 18, 18]
  const name = `${t('audit.universe.title')} ${year}`
  return {name, sheet: t('audit.yearSheet', {year}), headings, widths, rows: rows(), count: null}
}

function buildRowCells(row: ExportedAuditable, {agencies, trackOf}: Lookups, t: Translate): ExportCellValue[] {
  const {lastAuditedOn, openFindings, followed, others, othersAtAgency} = trackOf(row)
  return [
    agencies.get(row.agencyId)?.name ?? '',
    t(`audit.auditable.kind.${row.kind}`),
    row.name,
    row.budgetSource === null ? null : t(`audit.source.${row.budgetSource}`),
    row.budget === null ? null : row.budget / 100,
    row.disbursed === null ? null : row.disbursed / 100,
    row.contract,
    lastAuditedOn === null ? null : {date: lastAuditedOn},
    openFindings,
    row.detail,
    row.risk === null ? null : row.risk / 100,
    followed,
    ...[others, othersAtAgency].flatMap((found) => [found.length, sumExternalFindingAmounts(found) / 100]),
  ]
}
