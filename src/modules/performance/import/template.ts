// The workbook for filling in indicators or results. It starts with what the agreement already has, so that this can be
// corrected too.
import {translator} from '#core'
import {type WrittenCell, writeWorkbook} from '#lib/sheets'
import {oneUnit, wholeWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import {targetNames} from '../indicator/indicator.ts'
import {targetsOf} from '../indicator/measurement.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {type Column, indicatorColumns, resultColumns} from './columns.ts'

const thai = translator('th')

const workbook = (sheet: string, columns: readonly Column[], rows: readonly Record<string, WrittenCell>[]) =>
  writeWorkbook({
    sheet,
    headings: columns.map(({heading}) => heading),
    widths: columns.map(({width}) => width),
    rows: rows.map((row) => columns.map(({field}) => row[field] ?? null)),
  })

export const indicatorsTemplate = (
  indicators: readonly IndicatorTable[],
  owners: ReadonlyMap<string, string>,
  scale: Scale,
) =>
  workbook(
    'ตัวชี้วัด',
    indicatorColumns(scale),
    indicators.map((row) => ({
      name: row.name,
      weight: row.weight / (wholeWeight / 100),
      measure: row.measure,
      direction: thai(`agreement.direction.${row.direction}`),
      ...Object.fromEntries(targetsOf(row).map((target, at) => [targetNames[at] ?? '', target / oneUnit])),
      dataSource: row.dataSource,
      evidence: row.evidence,
      owner: owners.get(row.ownerOfficialId ?? '') ?? null,
    })),
  )

export function resultsTemplate(indicators: readonly IndicatorTable[], results: readonly IndicatorResultTable[]) {
  const resultOf = new Map(results.map((each) => [each.indicatorId, each]))
  const reached = ({direction}: IndicatorTable, value: number | null): WrittenCell => {
    if (value === null) return null
    return direction === 'yes-no' ? thai(value > 0 ? 'layout.yes' : 'layout.no') : value / oneUnit
  }
  return workbook(
    'ผลการดำเนินงาน',
    resultColumns,
    indicators.map((row) => ({
      number: row.number,
      name: row.name,
      value: reached(row, resultOf.get(row.id)?.value ?? null),
      note: resultOf.get(row.id)?.note ?? null,
    })),
  )
}
