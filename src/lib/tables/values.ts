// Parses cells according to their column's type, so that a value gives the same text however it was written.
import {type Cell, formatCellAsText, isDateCell, isUnreadableCell, type UnreadableCell} from '#lib/sheets'
import {arabicDigits, isNationalId, normaliseIdentifierNumber, readNationalId, readPhone, readThaiDate} from '#thai'
import {type ColumnDateFormat, parseCellDate} from './days.ts'
import type {CellValueError, Column, ColumnAllowedValues, ImportColumnKind, UnknownValueError} from './form.ts'
import {createNumberCellParser, roundDecimalText} from './numbers.ts'
import {
  buildImportMessage,
  buildTranslatedAnswerChoices,
  type PendingImportQuestion,
  type QuestionCollector,
} from './question-collector.ts'
import {isDittoMark} from './records.ts'
import {cleanCell, isBlankOrDash, normaliseForMatching, truncateAndMaskIds} from './texts.ts'

/**
 * Parses one cell into a value or an error. Returns '' for an empty cell, and null if the user chose to skip rows with
 * this value.
 */
export type CellValueParser = (cell: Cell, within: string | null) => string | UnknownValueError | null

const cellError = (problem: string, hint: string, values?: Record<string, string>): CellValueError => ({
  problem: values ? {key: `workbook.${problem}`, values} : {key: `workbook.${problem}`},
  hint: {key: `workbook.${hint}`},
})

const badCells: Record<UnreadableCell['bad'], (value: string) => CellValueError> = {
  formula: () => cellError('cell.formula', 'cell.saveFirst'),
  date: (value) => cellError('cell.noDay', 'cell.writeDay', {value}),
  error: (value) => cellError('cell.error', 'cell.replaceError', {value}),
  bytes: () => cellError('cell.bytes', 'cell.retype'),
}

/** Matches spreadsheet errors such as #N/A, which a CSV file stores as ordinary text. */
const errorText = /^#(?:N\/A|NAME\?|(?:REF|VALUE|DIV\/0|NUM|NULL|SPILL|CALC)!|##+)$|^Err:\d{3}$/
/** Matches the texts that other software and spreadsheet formulas put in a cell that has no value. */
const noValue = /^(?:NULL|N\/A|0)$/
const dateAsText = (day: string) => cellError('cell.dateAsText', 'cell.formatAsText', {day})

const maxCachedValues = 2000

export function createCellValueParser(
  column: Column,
  days: ColumnDateFormat | undefined,
  asking: QuestionCollector,
): CellValueParser {
  const {kind} = column
  const read = typeof kind === 'string' ? kindReader(kind, column, days, asking) : wordReader(kind, column, asking)
  function readCell(cell: NonNullable<Cell>, within: string | null) {
    if (isUnreadableCell(cell)) return badCells[cell.bad](cell.text)
    if (isDateCell(cell))
      return days
        ? parseCellDate(cell, days)
        : kind === 'any'
          ? formatCellAsText(cell)
          : dateAsText(formatCellAsText(cell))
    const text = cleanCell(kind === 'term' ? joinThaiLineBreaks(formatCellAsText(cell)) : cell)
    if (errorText.test(text)) return badCells.error(text)
    if (isDittoMark(text)) return cellError('cell.ditto', 'cell.retype')
    return isBlankOrDash(text) ||
      (kind === 'term' || kind === 'phone' ? noValue.test(text) : text === 'NULL' && kind !== 'any')
      ? ''
      : read(text, cell, within)
  }
  // Cache parsed values, because the same few values occur in thousands of rows. Do not cache a value that the user
  // must be asked about, because the question counts every row that it affects.
  const known = new Map<Cell, {value: string; within: string | null}>()
  return (cell, within) => {
    if (cell === null) return ''
    if (known.size >= maxCachedValues) return readCell(cell, within)
    const before = known.get(cell)
    if (before?.within === within) return before.value
    const timesBefore = asking.times()
    const value = readCell(cell, within)
    if (typeof value === 'string' && timesBefore === asking.times()) known.set(cell, {value, within})
    return value
  }
}

/** Removes line breaks between Thai letters without adding a space, because Thai has no spaces between words. */
export const joinThaiLineBreaks = (text: string): string => text.replace(/(?<=[ก-๎])[\r\n]+(?=[ก-๎])/g, '')

type ReadCell = (text: string, cell: Cell, within: string | null) => ReturnType<CellValueParser>

const rejectDateText = (text: string): string | CellValueError =>
  /^\d+(?:[^\d.]+\d|[ -]\p{L})/u.test(text) &&
  readThaiDate(text.replace(/(?<=\D)$/, ' 2000'), {era: /\p{L}/u.test(text) ? 'buddhist' : null}).ok
    ? dateAsText(text)
    : text

const rounded = /^\d(?:[.,]\d+)?E\+\d+$/i

const plainKinds: Partial<Record<ImportColumnKind, ReadCell>> = {
  term: rejectDateText,
  code: (text) => rejectDateText(normaliseIdentifierNumber(text)),
  lines: (_, cell) =>
    formatCellAsText(cell)
      .split(/\r\n?|\n/)
      .map(cleanCell)
      .join('\n')
      .trim(),
  money: arabicDigits,
  phone: (text) =>
    rounded.test(text) ? cellError('id.rounded', 'id.saveAsWorkbook') : readPhone(text.replace(/^66(?=\d{9}$)/, '')),
}

function kindReader(
  kind: ImportColumnKind,
  column: Column,
  days: ColumnDateFormat | undefined,
  asking: QuestionCollector,
): ReadCell {
  if (days) return (text, cell) => parseCellDate(typeof cell === 'number' ? cell : text, days)
  if (kind === 'nationalId') return (text) => parseNationalIdCell(text, column, asking)
  if (kind === 'number') return roundingReader(column, asking)
  return plainKinds[kind] ?? ((text) => text)
}

function roundingReader({unit, places, heading: column}: Column, asking: QuestionCollector): ReadCell {
  const read = createNumberCellParser(unit)
  return (text) => {
    const exact = read(text)
    if (places === undefined) return exact
    const near = roundDecimalText(places, exact)
    if (near !== null) asking.remark(buildImportMessage('remark.rounded', {column, places}), {column})
    return near ?? exact
  }
}

/**
 * Parses a national ID and detects damage caused by spreadsheet programs. An ID stored as a number loses any leading
 * zero. When saved as CSV, it may also be rounded to scientific notation, such as 1.23457E+12.
 */
function parseNationalIdCell(
  text: string,
  {field, heading: column}: Column,
  asking: QuestionCollector,
): string | CellValueError {
  if (isNationalId(text)) return text
  const digits = /^\d\.\d{12}E\+12$/i.test(text)
    ? String(Number(text))
    : normaliseIdentifierNumber(text.replaceAll(',', ''))
  const read = readNationalId(digits)
  if (read.ok) return read.id
  if (rounded.test(text)) {
    asking.remark(buildImportMessage('remark.digitsLost', {column}), {column})
    return cellError('id.rounded', 'id.saveAsWorkbook')
  }
  if (isNationalId(`0${digits}`)) {
    const question = {
      id: `zero:${field}`,
      asks: buildImportMessage('ask.zero', {column}),
      column,
      choices: () => buildTranslatedAnswerChoices('addZero', 'noZero'),
    }
    if (asking.ask(question) === 'addZero') return `0${digits}`
  }
  return {problem: read.problem, hint: {key: `workbook.id.${/^\d{8,12}$/.test(digits) ? 'digitsLost' : 'compareCard'}`}}
}

const leaveOut = 'leaveOut'
const asEmpty = 'asEmpty'

function wordReader(
  labels: ColumnAllowedValues,
  {heading: column, needed}: Column,
  asking: QuestionCollector,
): ReadCell {
  type Met = string | (UnknownValueError & {asked?: PendingImportQuestion})
  const met = new Map<string | null, Map<string, Met>>()
  function meet(text: string, within: string | null): Met {
    const read = labels.read(text, within)
    if (typeof read === 'string' || !read.choices) return read
    const {choices, scope} = read
    const value = truncateAndMaskIds(text)
    const question: PendingImportQuestion = {
      id: [labels.name, scope, normaliseForMatching(value) || value].filter(Boolean).join(':'),
      asks: buildImportMessage(scope ? 'ask.wordIn' : 'ask.word', {column, value, scope: scope ?? ''}),
      column,
      value,
      lasting: true,
      choices: () => [
        ...choices(),
        ...(needed ? [] : buildTranslatedAnswerChoices(asEmpty)),
        ...buildTranslatedAnswerChoices(leaveOut),
      ],
    }
    return {...read, asked: question}
  }
  return (text, _, within) => {
    const known = met.get(within) ?? new Map<string, Met>()
    let read = known.get(text)
    if (read === undefined) {
      read = meet(text, within)
      met.set(within, known.set(text, read))
    }
    if (typeof read === 'string' || !read.asked) return read
    const answer = asking.ask(read.asked)
    if (answer === asEmpty)
      asking.remark(buildImportMessage('remark.asEmpty', {column, value: truncateAndMaskIds(text)}), {column})
    return answer === leaveOut ? null : answer === asEmpty ? '' : (answer ?? read)
  }
}
