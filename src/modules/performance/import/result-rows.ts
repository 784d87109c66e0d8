import {langs, translator} from '#core'
import type {Problem} from '#lib'
import {buildAcceptedWordsHint, cleanCell, decodeRowPosition, type ParsedTable, type TableRow} from '#lib/tables'
import {collectColumnProblems} from '#services/imports'
import {calculateResultValue, listImplausibleResultWarnings, type ResultCalculationBasis} from '../indicator/figures.ts'
import {indicatorResultFields, numeratorDenominatorFields} from '../indicator/indicator.fields.ts'
import {parseIndicatorFraction} from '../indicator/measurement.ts'
import {type ResultGrid, type ResultGridRow, validateIndicatorResult} from '../report/grid.ts'
import {numeratorDenominatorColumns, resultImportColumns} from './columns.ts'
import {type AgreementImportRow, listClearedColumns, normaliseImportText, parseRowWithFields} from './read-rows.ts'
import {stripIndicatorNumbering, stripUnitOfMeasure} from './result-cells.ts'

/** `version`: the version of the result that existed when the workbook was read; 0 if there was none. */
export type ImportedResult = {
  indicatorId: string
  value: number | null
  note: string | null
  notDue: boolean
  version: number
} & Partial<ResultCalculationBasis>

const yes = ['ได้', 'มี', 'ทำได้', '1']
const no = ['ไม่ได้', 'ไม่มี', 'ทำไม่ได้', '0']

/** Converts the various words for yes and no to `yes` or `no`. Any other text is returned unchanged. */
function normaliseYesNo(text: string): string {
  const means = (key: string, more: string[]) =>
    [...langs.map((lang) => translator(lang)(key).toLowerCase()), ...more].some(
      (word) => normaliseImportText(word) === normaliseImportText(text).toLowerCase(),
    )
  if (means('layout.yes', yes)) return 'yes'
  return means('layout.no', no) ? 'no' : text
}

/** The error for any other word. It names the words of the template, which is always in Thai. */
const unknownAnswerProblem = (): Problem => ({
  field: 'value',
  message: buildAcceptedWordsHint(['layout.yes', 'layout.no'].map((key) => ({label: translator('th')(key)}))),
})

/**
 * Parses a row's numerator and denominator. The workbook is prefilled with both the result and these two figures, and
 * the user may edit either. `parts` is therefore null if the two figures are empty or unchanged, so that the result
 * cell is used instead.
 */
function changedParts({values}: TableRow, known: ResultGridRow | undefined) {
  const fraction = known && parseIndicatorFraction(known.indicator)
  if (!known || !(values.numerator || values.denominator)) return {parts: null, problems: []}
  if (!fraction) {
    const noFormula = {field: 'numerator', message: {key: 'agreementImport.noFormula'}}
    return {parts: null, problems: values.value ? [] : [noFormula]}
  }
  // The label of a numerator or denominator ends with its unit in brackets, as in เงินที่เบิกจ่ายแล้ว (ล้านบาท).
  const figureOf = (part: 'numerator' | 'denominator') =>
    stripUnitOfMeasure(values[part] ?? '', /\(([^()]+)\)$/.exec(fraction[part])?.[1] ?? '')
  const typed = {numerator: figureOf('numerator'), denominator: figureOf('denominator')}
  const {data, problems} = parseRowWithFields(numeratorDenominatorFields(fraction), typed)
  const isStored = data?.numerator === known.result?.numerator && data?.denominator === known.result?.denominator
  return {parts: isStored && values.value ? null : data, problems}
}

export function parseResultRows({rows, reading}: ParsedTable, grid: ResultGrid): AgreementImportRow<ImportedResult>[] {
  const byName = new Map(grid.rows.map((each) => [normaliseImportText(each.indicator.name), each]))
  const seen = new Set<string>()
  return rows.map((row): AgreementImportRow<ImportedResult> => {
    const {name = '', value = '', note} = row.values
    const known =
      byName.get(normaliseImportText(name)) ?? byName.get(normaliseImportText(stripIndicatorNumbering(name)))
    const {indicator, result: before} = known ?? {}
    const payload = {...decodeRowPosition(row.place, reading.sheets), name: cleanCell(row.written.name)}
    const {parts, problems: inParts} = changedParts(row, known)
    const isEmpty = value === '' && !parts && inParts.length === 0
    if (indicator && row.problems.length === 0 && isEmpty && !note)
      return {...payload, problems: [], outcome: 'empty', input: null}
    const isAnswer = indicator?.direction === 'yes-no'
    const typed = {
      value: isAnswer ? normaliseYesNo(value) : stripUnitOfMeasure(value, indicator?.measure ?? ''),
      note: note ?? before?.note,
    }
    const parsed = parseRowWithFields(indicatorResultFields(indicator), typed)
    const isStale = parts !== null && parsed.data?.value === before?.value
    const figures = {...parts, value: isStale ? null : (parsed.data?.value ?? null)}
    const notDue = isEmpty && (before?.score === null || /^(ยังไม่ถึง(กำหนด|รอบ)|not (yet )?due)/i.test(note ?? ''))
    const wrong: Problem[] = [
      ...(indicator ? [] : [{field: 'name', message: {key: 'agreementImport.unknownIndicator'}}]),
      ...(indicator && seen.has(indicator.id) ? [{field: 'name', message: {key: 'agreementImport.twice'}}] : []),
      ...parsed.problems.map((each) => (isAnswer && each.field === 'value' ? unknownAnswerProblem() : each)),
      ...inParts,
      ...(known && parsed.data && row.problems.length + inParts.length === 0
        ? validateIndicatorResult(known, {...parsed.data, ...figures, notDue})
        : []),
    ]
    const all = collectColumnProblems(row, [...resultImportColumns, ...numeratorDenominatorColumns], wrong)
    if (!indicator || !parsed.data || all.length > 0)
      return {...payload, problems: all, outcome: 'refused', input: null}
    seen.add(indicator.id)
    const {note: why} = parsed.data
    const reached = calculateResultValue(indicator, figures)
    const hasNewParts =
      parts !== null && (parts.numerator !== before?.numerator || parts.denominator !== before?.denominator)
    const input = {
      indicatorId: indicator.id,
      value: reached,
      note: why,
      notDue,
      version: before?.version ?? 0,
      ...(hasNewParts && {...parts, rollUp: null}),
    }
    const isSame =
      !hasNewParts && before?.value === reached && before.note === why && notDue === (before.score === null)
    const outcome = !before ? 'new' : isSame ? 'same' : 'changed'
    const doubts = listImplausibleResultWarnings(indicator, grid.period, input, grid.results)
    const emptied = listClearedColumns(row, resultImportColumns, {...before, ...(parts && {value: null})})
    const shown = {direction: indicator.direction, value: reached, before: before?.value ?? null}
    return {...payload, problems: [], outcome, input, doubts, emptied, ...(!notDue && {figures: shown})}
  })
}
