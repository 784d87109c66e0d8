import {langs, translator} from '#core'
import type {Problem} from '#lib'
import {cleanCell, rowAt, type Table} from '#lib/tables'
import {atColumns} from '#services/imports'
import {doubtsAbout} from '../indicator/figures.ts'
import {resultFields} from '../indicator/indicator.fields.ts'
import {type Grid, resultProblems} from '../report/grid.ts'
import {resultColumns} from './columns.ts'
import {bare, emptiedBy, parseRow, type ReadRow} from './read-rows.ts'

/** `version`: the version of the result that existed when the workbook was read; 0 if there was none. */
export type ImportedResult = {
  indicatorId: string
  value: number | null
  note: string | null
  notDue: boolean
  version: number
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

export function readResults({rows, reading}: Table, grid: Grid): ReadRow<ImportedResult>[] {
  const byName = new Map(grid.rows.map((each) => [bare(each.indicator.name), each]))
  const seen = new Set<string>()
  return rows.map((row): ReadRow<ImportedResult> => {
    const {name = '', value = '', note} = row.values
    const known = byName.get(bare(name))
    const {indicator, result: before} = known ?? {}
    const payload = {...rowAt(row.place, reading.sheets), name: cleanCell(row.written.name)}
    if (indicator && row.problems.length === 0 && value === '' && !note)
      return {...payload, problems: [], outcome: 'empty', input: null}
    const isAnswer = indicator?.direction === 'yes-no'
    const typed = {value: isAnswer ? answerOf(value) : value, note: note ?? before?.note}
    const parsed = parseRow(resultFields(indicator), typed)
    const notDue = value === '' && (before?.score === null || /^(ยังไม่ถึง(กำหนด|รอบ)|not (yet )?due)/i.test(note ?? ''))
    const wrong: Problem[] = [
      ...(indicator ? [] : [{field: 'name', message: {key: 'agreementImport.unknownIndicator'}}]),
      ...(indicator && seen.has(indicator.id) ? [{field: 'name', message: {key: 'agreementImport.twice'}}] : []),
      ...parsed.problems,
      ...(known && parsed.data && row.problems.length === 0 ? resultProblems(known, {...parsed.data, notDue}) : []),
    ]
    const all = atColumns(row, resultColumns, wrong)
    if (!indicator || !parsed.data || all.length > 0)
      return {...payload, problems: all, outcome: 'refused', input: null}
    seen.add(indicator.id)
    const {value: reached, note: why} = parsed.data
    const input = {indicatorId: indicator.id, value: reached, note: why, notDue, version: before?.version ?? 0}
    const isSame = before?.value === reached && before.note === why && notDue === (before.score === null)
    const outcome = !before ? 'new' : isSame ? 'same' : 'changed'
    const doubts = doubtsAbout(indicator, grid.period, input, grid.results)
    return {...payload, problems: [], outcome, input, doubts, emptied: emptiedBy(row, resultColumns, before ?? {})}
  })
}
