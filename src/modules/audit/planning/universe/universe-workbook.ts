// The universe as a workbook with exactly the rows of the list. The import reads the same columns.

import type {Translate} from '#core'
import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import type {Agency} from '../../agencies.ts'
import type {UniversePlace} from './auditable.ts'
import type {ExportedAuditable} from './auditable-list.store.ts'
import {moneyOf, type TrackOf} from './track-record.ts'
import {followedColumn, universeColumns} from './universe-columns.ts'

const stretch = 1000
const ofOthers = ['others', 'othersMoney', 'atAgency', 'atAgencyMoney']

type Fetch = (from: UniversePlace | null, limit: number) => Promise<ExportedAuditable[]>
type Known = {agencies: ReadonlyMap<string, Agency>; trackOf: TrackOf}

/** The items of a year as a sheet, read in batches in the order of the list. */
export function universeSheet(year: number, fetch: Fetch, known: Known, t: Translate): Omit<Sheet, 'eventOf'> {
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let from: UniversePlace | null = null; ; ) {
      const some: ExportedAuditable[] = await fetch(from, stretch)
      for (const row of some) yield cellsOf(row, known, t)
      from = some.at(-1) ?? null
      if (some.length < stretch) return
    }
  }
  const headings = [
    ...universeColumns.map(({heading}) => heading),
    t('audit.risk.score'),
    followedColumn.heading,
    ...ofOthers.map((key) => t(`track.sheet.${key}`)),
  ]
  const widths = [40, 22, 50, 24, 18, 18, 30, 18, 14, 50, 16, 18, 18, 18, 18, 18]
  const name = `${t('audit.universe.title')} ${year}`
  return {name, sheet: t('audit.year', {year}), headings, widths, rows: rows(), count: null}
}

function cellsOf(row: ExportedAuditable, {agencies, trackOf}: Known, t: Translate): WrittenCell[] {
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
    ...[others, othersAtAgency].flatMap((found) => [found.length, moneyOf(found) / 100]),
  ]
}
