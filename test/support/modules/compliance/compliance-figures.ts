import {statementColumns} from '#modules/compliance/statement/statement.ts'
import {fiscalYearOf} from '#thai'
import type {Client} from '../../app.ts'
import {downloadBytes} from '../../formats/pdf.ts'
import {parseSheet} from '../../formats/sheet.ts'
import type {FiguresByPage} from '../audit/audit-figures.ts'

type Count = {name: string; count: number; href: string}

/**
 * Reads each compliance figure from every page and export that shows it. The client `reader` must have no access to
 * secret records. The extract of the compliance statement omits those records, so its figures would otherwise differ
 * from the pages.
 */
export async function readComplianceFigures(reader: Client, today: string): Promise<FiguresByPage> {
  const read = async (path: string) => (await reader.getJson(path)).json()
  const path = `/compliance/years/${fiscalYearOf(today)}`
  const [overview, year, statement] = await Promise.all(
    ['/compliance', path, `${path}/statement/print?scope=own`].map(read),
  )
  const sheet = (await parseSheet(await downloadBytes(reader, `${path}/statement.xlsx?scope=own`))).rows.map(
    ({cells}) => cells,
  )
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
      statement:
        statement.total[name] +
        statement.olderOpen[name] +
        statement.olderPast[name] +
        statement.leftOut[name] +
        excepted,
    }
  }
  for (const [at, name] of statementColumns.entries()) {
    const sumBy = (group: string) => sheet.reduce((sum, row) => sum + (row[0] === group ? Number(row[at + 2]) : 0), 0)
    figures[`${name} in the year`] = {
      statement: statement.total[name],
      year: year.ofYear.lines.at(-1).cells[at].count,
      ...Object.fromEntries(['ที่มาของเกณฑ์', 'หน่วยงาน', 'เกณฑ์'].map((group) => [group, sumBy(group)])),
    }
  }
  return figures
}
