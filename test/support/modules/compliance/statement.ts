// Reads the figures of a compliance statement from its workbook and its printed tables.
import {translator} from '#core'
import {breachStates, statementColumns} from '#modules/compliance/statement/statement.ts'
import type {Client} from '../../app.ts'
import {downloadBytes} from '../../formats/pdf.ts'
import {parseSheet} from '../../formats/sheet.ts'

const t = translator('th')
const columns = [...statementColumns, ...breachStates]
const headingOf = (column: string) =>
  t(`statement.${breachStates.some((state) => state === column) ? 'ruleColumn' : 'column'}.${column}`)

/** Downloads a statement's workbook. Returns its rows, its three sums, and the text of each removed breach. */
export async function readStatementWorkbook(reader: Client, path: string) {
  const rows = (await parseSheet(await downloadBytes(reader, path))).rows.map(({cells}) => cells)
  const headings = rows.find((row) => row[0] === t('statement.column.group')) ?? []
  const rowsNamed = (key: string) => rows.filter((row) => row[0] === t(key))
  const countsOf = (key: string) =>
    Object.fromEntries(
      columns.map((column) => [column, Number(rowsNamed(key)[0]?.[headings.indexOf(headingOf(column))])]),
    ) as Record<(typeof columns)[number], number>
  return {
    rows,
    total: countsOf('statement.total'),
    olderOpen: countsOf('statement.olderOpen'),
    olderPast: countsOf('statement.olderPast'),
    removed: rowsNamed('statement.removed').map((row) => String(row[1])),
  }
}

/** Sums the checks in the printed tables of rules. The secret annex has no workbook, so its figures are read here. */
export async function countPrintedChecks(reader: Client, path: string): Promise<number> {
  const {status, text} = await reader.get(path)
  if (status !== 200) throw new Error(`${path} answered ${status}`)
  const cells = text.matchAll(new RegExp(`data-label="${t('statement.ruleColumn.checked')}"[^>]*>([\\d,]+)<`, 'g'))
  return cells.reduce((sum, [, count = '']) => sum + Number(count.replaceAll(',', '')), 0)
}
