// Selects the tables of a workbook to import together, and reports how each sheet and column was treated.
import {columnName, type Sheet} from '#lib/sheets'
import {type DetectedTable, findTables} from './find-tables.ts'
import {type Column, getColumnAllowedValues, type ImportTableDefinition} from './form.ts'
import {createHeadingReader, doNotImportAnswer} from './headings.ts'
import {applyKnownLayout} from './known-layouts.ts'
import {type ColumnMatchResult, couldMatchColumn, type MatchedColumn, matchColumns} from './match-columns.ts'
import {buildImportMessage, buildTranslatedAnswerChoices, type QuestionCollector} from './question-collector.ts'
import {type CellProblem, encodeRowPosition} from './reading.ts'
import {collectTableRecords, findColumnValuesInLine} from './records.ts'
import {confirmTableMatchesImportTarget, selectColumnsForImportTarget} from './target.ts'
import {cleanCell, truncateAndMaskIds} from './texts.ts'

export type SelectedTable = DetectedTable &
  ColumnMatchResult &
  ReturnType<typeof collectTableRecords> & {
    /** The index of the table's sheet among the sheets that are imported. */
    sheetAt: number
    /** Values that apply to every row of the table and have no column of their own, keyed by field name. */
    whole: Map<string, string>
    missing: Column[]
  }

/**
 * Selects the tables that have all required columns. If there is none, `problems` lists what the most likely table
 * lacks.
 */
export function selectImportTables(
  sheets: readonly Sheet[],
  form: ImportTableDefinition,
  asking: QuestionCollector,
  fileName = '',
) {
  const needed = form.columns.filter((column) => column.needed)
  const found = findTables(sheets, createHeadingReader(form, asking.answers), Math.min(2, needed.length))
  const all = found.map((each): SelectedTable => {
    const table = selectColumnsForImportTarget(applyKnownLayout(each, form, asking), form, asking)
    const matching = matchColumns(table, form, asking.answers)
    const missing = needed.filter(({field}) => !matching.given.has(field))
    return {...table, ...matching, records: [], leftOut: [], sheetAt: 0, whole: new Map(), missing}
  })
  const fewest = Math.min(...all.map(({missing}) => missing.length))
  const likely = all.filter(({missing}) => missing.length <= Math.max(fewest, needed.length / 3))
  const isSeveral = likely.some(({sheet}) => sheet !== likely[0]?.sheet)
  const chosen = likely.filter((part) => !isSeveral || isWanted(part, asking))
  const ofOtherTargets = chosen.filter((part) => !confirmTableMatchesImportTarget(part, form, asking, fileName))
  const wanted = chosen.filter((part) => !ofOtherTargets.includes(part))
  for (const part of wanted) {
    Object.assign(part, collectTableRecords(part, form, asking))
    part.missing = part.missing.filter(
      (column) => !isSuppliedByContext(part, column, asking) && !canOmitColumn(part, column, asking),
    )
    applyTitles(part, form, asking)
  }
  const parts = wanted.filter(({missing, doubled}) => missing.length + doubled.length === 0)
  const read = [...new Set(parts.map(({sheet}) => sheet))]
  for (const part of parts) part.sheetAt = read.indexOf(part.sheet)
  for (const part of wanted) for (const each of part.matched) reportColumn(part, each, form, asking)
  if (parts.length > 0) reportUnread(sheets, all, parts, ofOtherTargets, form, asking)
  const isLacking = parts.length === 0 && (wanted.length > 0 || likely.length === 0)
  return {parts, sheets: read.map(({name}) => name), problems: isLacking ? listHeadingErrors(wanted[0], needed) : []}
}

function isWanted({sheet: {name}, rows}: SelectedTable, asking: QuestionCollector): boolean {
  const question = {
    id: `sheet:${name}`,
    asks: buildImportMessage('ask.sheet', {name}),
    choices: () => buildTranslatedAnswerChoices('read', doNotImportAnswer),
  }
  return asking.ask(question, rows.length, 'read') === 'read'
}

function canOmitColumn({matched}: SelectedTable, column: Column, {answers}: QuestionCollector): boolean {
  const free = matched.filter((each) => each.column === null && answers[each.id] !== doNotImportAnswer)
  return (
    column.dispensable === true && !free.some((each) => each.doubts.includes(column) || couldMatchColumn(each, column))
  )
}

/** Whether a missing column's value is supplied by group headings, the title or the user's answer. */
function isSuppliedByContext(part: SelectedTable, column: Column, asking: QuestionCollector): boolean {
  const labels = getColumnAllowedValues(column)
  if (!column.between || !labels) return false
  const rows = part.records.filter(({carried}) => !(column.field in carried)).length
  if (rows === 0) return part.records.length > 0
  const named = new Set([...part.titles, part.sheet.name].flatMap((title) => findColumnValuesInLine(column, title)))
  const [word = ''] = named
  const read = named.size === 1 ? labels.read(word, '') : null
  if (read !== null && typeof read !== 'string' && !read.choices) {
    // The table's title names a value for this column that is recognised but not allowed. Copy the value into the rows
    // anyway, so that validation reports the error on each row.
    for (const record of part.records) record.carried = {[column.field]: word, ...record.carried}
    return true
  }
  const table = truncateAndMaskIds([part.sheet.name, part.titles.at(-1)].filter(Boolean).join(' · ')) || '1'
  const question = {
    id: `whole:${column.field}:${part.sheet.name}:${part.head[0]?.row ?? 0}`,
    asks: buildImportMessage('ask.whole', {column: column.heading, table}),
    column: column.heading,
    choices: () => labels.all,
  }
  const value = asking.ask(question, rows, typeof read === 'string' ? read : null)
  if (value === null) return rows < part.records.length
  part.whole.set(column.field, value)
  if (value === read)
    asking.remark(buildImportMessage('remark.fromTitle', {column: column.heading, word}), {column: column.heading})
  return true
}

/**
 * Uses the title lines above a table. If they name one allowed value of an optional column that the table lacks, every
 * row gets that value. If they say that amounts are in thousands or millions of baht, the money columns are ignored.
 */
function applyTitles(
  {titles, sheet, given: input, records, matched}: SelectedTable,
  {columns}: ImportTableDefinition,
  asking: QuestionCollector,
): void {
  for (const column of columns.filter(({field, needed}) => !needed && !input.has(field))) {
    const [word, other] = new Set(
      [...titles, sheet.name].flatMap((title) => getColumnAllowedValues(column)?.inTitle?.(title) ?? []),
    )
    if (word === undefined || other !== undefined) continue
    for (const record of records) record.carried = {[column.field]: word, ...record.carried}
    asking.remark(buildImportMessage('remark.fromTitle', {column: column.heading, word}), {column: column.heading})
  }
  const measure = /(?:หน่วย\S*|\()[ :]*((?:พัน|หมื่น|แสน|ล้าน)บาท)/.exec(titles.join(' '))?.[1]
  for (const each of measure ? matched : []) {
    if (each.column?.kind !== 'money' || /\(บาท/.test(each.label)) continue
    asking.remark(buildImportMessage('remark.notBaht', {name: each.label, measure: measure ?? ''}), {
      column: each.label,
    })
    each.column = null
  }
}

/**
 * Several spreadsheet columns may match the same expected `column`. Returns their headings, quoted and separated by
 * commas, or '' if there is no such conflict.
 */
const rivalNames = (part: SelectedTable | undefined, column: Column): string =>
  (part?.matched ?? []).flatMap(({rivalFor, label}) => (rivalFor === column ? `“${label}”` : [])).join(', ')

function reportColumn(
  part: SelectedTable,
  each: MatchedColumn,
  {columns}: ImportTableDefinition,
  asking: QuestionCollector,
): void {
  const {id, label, column, otherTarget} = each
  const name = label || columnName(each.at)
  const lacking = part.missing.filter((lacked) => rivalNames(part, lacked) === '')
  const doubts = column ? [] : [...each.doubts, ...lacking.filter((lacked) => couldMatchColumn(each, lacked))]
  const rivalFor = column ? undefined : each.rivalFor
  const question = {
    id,
    asks: rivalFor
      ? buildImportMessage('ask.rival', {name, column: rivalFor.heading, names: rivalNames(part, rivalFor)})
      : buildImportMessage(otherTarget ? 'ask.otherHeading' : 'ask.column', {...otherTarget, name}),
    column: name,
    samples: [...new Set(each.sample.map((cell) => truncateAndMaskIds(cleanCell(cell), 60)))].slice(0, 3),
    // `lasting` saves the user's answer about this column for later imports. It is not set if the column has no
    // heading, because only its position in this file identifies it. Nor is it set if the heading is ambiguous, or is
    // already the standard heading of the field being asked about.
    ...(label !== '' && !each.isVague && label !== rivalFor?.heading && {lasting: true as const}),
    choices: () => [
      ...[...new Set([...doubts, ...columns])].map(({field, heading}) => ({value: field, label: heading})),
      ...buildTranslatedAnswerChoices(doNotImportAnswer),
    ],
  }
  asking.ask(question, part.records.length, column?.field ?? (doubts.length > 0 ? null : doNotImportAnswer))
  const where = {row: encodeRowPosition(part.sheetAt, part.head[0]?.row ?? 1), column: name}
  if (column && otherTarget) asking.remark(buildImportMessage('remark.otherTarget', otherTarget), where)
  if (column && each.byValues)
    asking.remark(buildImportMessage('remark.byValues', {name, column: column.heading}), where)
  if (column && part.sheet.hiddenColumns?.includes(each.at))
    asking.remark(buildImportMessage('remark.hiddenColumn', {name}), where)
  // The remarks below are for file columns that are not imported. Skip them if this column is one of several candidates
  // for a required field, because that ambiguity is already reported as an error.
  if (column || rivalFor?.needed) return
  if (asking.answers[id] === doNotImportAnswer) asking.remark(buildImportMessage('remark.unreadColumn', {name}), where)
  else if (rivalFor)
    asking.remark(
      buildImportMessage('remark.rivals', {column: rivalFor.heading, names: rivalNames(part, rivalFor)}),
      where,
    )
  else asking.remark({key: `workbook.heading.${label ? 'extra' : 'nameless'}`, values: {name}}, where)
}

/** Warns about skipped tables and sheets that may contain records. Cover sheets are skipped silently. */
function reportUnread(
  sheets: readonly Sheet[],
  all: readonly SelectedTable[],
  parts: readonly SelectedTable[],
  ofOtherTargets: readonly SelectedTable[],
  form: ImportTableDefinition,
  asking: QuestionCollector,
): void {
  for (const part of all.filter(
    (each) => !parts.includes(each) && each.rows.length > 0 && !ofOtherTargets.includes(each),
  )) {
    const {sheet, missing, doubled, head} = part
    const columns = [...missing, ...doubled.flatMap(({doubts}) => doubts)].map(({heading}) => heading).join(', ')
    const values = {name: sheet.name, row: head[0]?.row ?? 1, columns}
    asking.remark(buildImportMessage(columns === '' ? 'remark.unreadSheet' : 'remark.lackingTable', values))
  }
  const isWide = ({rows}: Sheet) =>
    rows.filter(({cells}) => cells.filter((cell) => cell !== null).length >= Math.min(4, form.columns.length)).length >
    1
  for (const sheet of sheets) {
    if (sheet.hidden) asking.remark(buildImportMessage('remark.hiddenSheet', {name: sheet.name}))
    else if (!all.some((part) => part.sheet === sheet) && isWide(sheet))
      asking.remark(buildImportMessage('remark.otherSheet', {name: sheet.name}))
  }
}

function listHeadingErrors(part: SelectedTable | undefined, needed: readonly Column[]): CellProblem[] {
  const problem = ({heading: column}: Column, value: string, why: string, hint: string): CellProblem => ({
    row: part?.head[0]?.row ?? 1,
    column,
    value,
    problem: {key: `workbook.heading.${why}`, values: why === 'rivals' ? {column, names: value} : {column}},
    hint: {key: `workbook.heading.${hint}`, values: {column}},
  })
  const doubled = (part?.doubled ?? []).map(({doubts, label}) => problem(doubts[0]!, label, 'twice', 'keepOne'))
  const missing = (part?.missing ?? needed).filter(({heading}) => !doubled.some(({column}) => column === heading))
  const lacks = missing.map((column) => {
    const names = rivalNames(part, column)
    return names ? problem(column, names, 'rivals', 'chooseOne') : problem(column, '', 'missing', 'addColumn')
  })
  return [...doubled, ...lacks]
}
