import {type StatementLine, statementColumns} from '#modules/compliance/statement/statement.ts'
import {fiscalYearOf} from '#thai'
import type {Client} from '../../app.ts'
import type {ApiClient} from '../../services/tokens.ts'
import type {FiguresByPage} from '../audit/audit-figures.ts'
import {readStatementWorkbook} from './statement.ts'

type Count = {name: string; count: number; href: string}

/**
 * Reads each compliance figure from every page and export that shows it. The client `reader` must have no access to
 * secret records. The extract of the compliance statement omits those records, so its figures would otherwise differ
 * from the pages. Only the API says how many checks the extract leaves out, so the breaches of all years are compared
 * with the statement only if `program`, a token of the reader, is given.
 */
export async function readComplianceFigures(
  reader: Client,
  today: string,
  program?: ApiClient,
): Promise<FiguresByPage> {
  const read = async (path: string) => (await reader.getJson(path)).json()
  const path = `/compliance/years/${fiscalYearOf(today)}`
  const [overview, year] = await Promise.all(['/compliance', path].map(read))
  const {rows: sheet, total} = await readStatementWorkbook(reader, `${path}/statement.xlsx?scope=own`)
  const statement = (await program?.get(`${path}/statement/print?scope=own`))?.json()
  const figures: FiguresByPage = {}
  for (const name of ['breached', 'missed']) {
    const shownIn = ({totals}: {totals: {columns: Count[]}[]}) =>
      totals.flatMap((each) => each.columns).find((each) => each.name === name) as Count
    const {count, href} = shownIn(overview)
    const excepted = (await read(`${href}&excepted=yes`)).total
    figures[name] = {
      overview: count,
      list: (await read(href)).total,
      year: shownIn(year).count,
      ...(statement && {
        statement:
          statement.total[name] +
          statement.olderOpen[name] +
          statement.olderPast[name] +
          statement.leftOut[name] +
          excepted,
      }),
    }
  }
  const ruleLines: StatementLine[] = year.ofYear.ruleTables.flatMap(({lines}: {lines: StatementLine[]}) => lines)
  for (const [at, name] of statementColumns.entries()) {
    const sumBy = (group: string) => sheet.reduce((sum, row) => sum + (row[0] === group ? Number(row[at + 2]) : 0), 0)
    figures[`${name} in the year`] = {
      workbook: total[name],
      ...(statement && {statement: statement.total[name]}),
      year: ruleLines.reduce((sum, line) => sum + line[name], 0),
      ...Object.fromEntries(['ที่มาของเกณฑ์', 'หน่วยงาน', 'เกณฑ์'].map((group) => [group, sumBy(group)])),
    }
  }
  return figures
}
