import {langs, translator} from '#core'
import type {Problem} from '#lib'
import {cleanCell, rowAt, type Table} from '#lib/tables'
import {atColumns} from '#services/imports'
import {doubtsAbout} from '../indicator/figures.ts'
import {resultFields} from '../indicator/indicator.fields.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {resultColumns} from './columns.ts'
import {bare, emptiedBy, parseRow, type ReadRow} from './read-rows.ts'

/** `version`: the version of the result that existed when the workbook was read; 0 if there was none. */
export type ImportedResult = {indicatorId: string; value: number | null; note: string | null; version: number}

type Known = {
  indicators: readonly IndicatorTable[]
  period: number
  /** The results of all periods. */
  results: readonly IndicatorResultTable[]
}

const yes = ['ได้', 'มี', 'ทำได้', '1']
const no = ['ไม่ได้', 'ไม่มี', 'ทำไม่ได้', '0']

/** The words people write for yes and no. */
function answerOf(text: string): string {
  const means = (key: string, more: string[]) =>
    [...langs.map((lang) => translator(lang)(key).toLowerCase()), ...more].some(
      (word) => bare(word) === bare(text).toLowerCase(),
    )
  if (means('layout.yes', yes)) return 'yes'
  return means('layout.no', no) ? 'no' : text
}

export function readResults({rows, reading}: Table, {indicators, period, results}: Known): ReadRow<ImportedResult>[] {
  const byName = new Map(indicators.map((each) => [bare(each.name), each]))
  const resultOf = new Map(results.filter((each) => each.period === period).map((each) => [each.indicatorId, each]))
  const seen = new Set<string>()
  return rows.map((row): ReadRow<ImportedResult> => {
    const {name = '', value = '', note} = row.values
    const indicator = byName.get(bare(name))
    const before = resultOf.get(indicator?.id ?? '')
    const payload = {...rowAt(row.place, reading.sheets), name: cleanCell(row.written.name)}
    if (indicator && row.problems.length === 0 && value === '' && !note)
      return {...payload, problems: [], outcome: 'empty', input: null}
    const isAnswer = indicator?.direction === 'yes-no'
    const typed = {value: isAnswer ? answerOf(value) : value, note: note ?? before?.note}
    const parsed = parseRow(resultFields(indicator), typed)
    const wrong: Problem[] = [
      ...(indicator ? [] : [{field: 'name', message: {key: 'agreementImport.unknownIndicator'}}]),
      ...(indicator && seen.has(indicator.id) ? [{field: 'name', message: {key: 'agreementImport.twice'}}] : []),
      ...parsed.problems,
    ]
    const all = atColumns(row, resultColumns, wrong)
    if (!indicator || !parsed.data || all.length > 0)
      return {...payload, problems: all, outcome: 'refused', input: null}
    seen.add(indicator.id)
    const {value: reached, note: why} = parsed.data
    const input = {indicatorId: indicator.id, value: reached, note: why, version: before?.version ?? 0}
    const outcome = !before ? 'new' : before.value === reached && before.note === why ? 'same' : 'changed'
    const doubts = doubtsAbout(indicator, period, reached, results)
    return {...payload, problems: [], outcome, input, doubts, emptied: emptiedBy(row, resultColumns, before ?? {})}
  })
}
