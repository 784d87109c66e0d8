// A roster as a workbook. Unlike the personnel workbook it is made for people, and cannot be imported.
import {type Caller, canSome, type Deps, type NewEvent, recordReadAccess, type Translate, translator} from '#core'
import {forbidden} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {
  buildSortedOrGroupedExport,
  type ColumnValue,
  type SpreadsheetExportLoader,
  splitRowsIntoBatches,
} from '#services/lists'
import {formatDay} from '#thai'
import {listMovedOutNotes} from '../official/list/list.read.ts'
import {buildRosterFilters, parseRosterColumnsAndFilters} from './choice.ts'
import {formatRosterValue, type RosterColumnName, readRosterCell, rosterColumns} from './columns.ts'
import {createRosterLoader, type Roster} from './roster.read.ts'
import {rosterListColumns} from './roster.source.ts'
import {type RosterRow, rosterBatchSize} from './roster.store.ts'
import {rosterViewedEvent} from './roster.ts'

export const rosterSheet: SpreadsheetExportLoader = async (deps, {ability}, {query, lang}) => {
  if (!canSome(ability, 'export', 'Official')) throw forbidden()
  const roster = await createRosterLoader(deps, ability, 'export', parseRosterColumnsAndFilters(query, ability))
  const t = translator(lang)
  const names = roster.choice.columns
  async function* rows(arranged: RosterRow[] | null) {
    for await (const batch of arranged ? splitRowsIntoBatches(arranged, rosterBatchSize) : roster.batches()) {
      const facts = await roster.factsOf(batch, names)
      for (const row of batch)
        yield [row.name, ...names.map((name) => toWorkbookCell(name, readRosterCell(name, row, facts), roster, t))]
    }
  }
  let arrangedBy: RosterColumnName[] = []
  function readAll(columnNames: string[]) {
    arrangedBy = columnNames as RosterColumnName[]
    return roster.rowsWith(arrangedBy)
  }
  const notes = roster.day === roster.today ? [] : await listMovedOutNotes(deps.db, ability, roster.day, t)
  const source = {columns: rosterListColumns(ability, roster.directory, lang), readAll}
  return buildSortedOrGroupedExport(source, {query, lang}, (arranged) => ({
    name: `${t('roster.title')} ${formatDay(roster.day, lang, 'short')}`,
    sheet: t('roster.title'),
    headings: [t('personnel.official.name'), ...names.map((name) => t(`roster.field.${name}`))],
    notes,
    rows: rows(arranged),
    count: null,
    eventOf: (count) =>
      rosterEvent('personnel.official.exported', roster, [...listUsedRosterColumns(roster), ...arrangedBy], count),
  }))
}

function toWorkbookCell(
  name: RosterColumnName,
  value: ColumnValue,
  {directory}: Roster,
  t: Translate,
): ExportCellValue {
  const {as} = rosterColumns[name]
  if (typeof value === 'number') return as === 'money' ? value / 100 : value
  // Programs read this cell, so the year stays in the Buddhist Era in both languages.
  if (typeof value === 'string' && name === 'retirementYear') return value
  return typeof value === 'string' && as === 'day' ? {date: value} : formatRosterValue(name, value, directory, t)
}

/** Lists the columns that a roster shows or filters by, because both disclose the column's data. */
const listUsedRosterColumns = ({choice}: Roster): RosterColumnName[] => [
  ...new Set([...choice.columns, ...buildRosterFilters(choice).map(({name}) => name)]),
]

const rosterEvent = (type: string, roster: Roster, used: RosterColumnName[], rows: number): NewEvent => ({
  type,
  subject: 'Unit',
  subjectId: roster.unitId,
  unitId: roster.unitId,
  after: {rows, day: roster.day, rosterColumns: [...new Set(used)]},
})

const publicColumns = new Set(['positionTitle', 'level', 'positionNumber', 'agency', 'unit', 'kind', 'status'])

/**
 * Records a view of a roster in the audit trail if it uses a confidential column. Columns about who holds which
 * position are not confidential.
 */
export async function recordRosterViewed(
  deps: Deps,
  caller: Caller,
  roster: Roster,
  used: RosterColumnName[],
  rows: number,
) {
  if (used.some((name) => !publicColumns.has(name)))
    await recordReadAccess(deps, caller, async (tx) => tx.record(rosterEvent(rosterViewedEvent, roster, used, rows)))
}
