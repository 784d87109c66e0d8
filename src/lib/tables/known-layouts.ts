// Recognises standard forms and system exports by their headings, and applies their special rules.
import type {Cell, Sheet} from '#lib/sheets'
import {type DetectedTable, findTables, maxHeadingSearchRows} from './find-tables.ts'
import type {ImportTableDefinition, KnownTableLayout} from './form.ts'
import {createHeadingReader, findColumnChosenByUser, type Heading, userChosenHeadingMatchPenalty} from './headings.ts'
import {buildImportMessage, type QuestionCollector} from './question-collector.ts'
import {isEmptyCell, normaliseForMatching} from './texts.ts'

function findKnownLayout(
  {headings}: DetectedTable,
  {layouts = []}: ImportTableDefinition,
): KnownTableLayout | undefined {
  const keys = headings.map(({label}) => normaliseForMatching(label))
  return layouts.find(({marks}) => marks.every((mark) => keys.some((key) => mark.test(key))))
}

/**
 * Whether the headings of a workbook's first table match one of the known file layouts that the import definition
 * lists.
 */
export function hasKnownLayout<F extends string>(
  sheets: readonly Sheet[],
  declared: ImportTableDefinition<F>,
): boolean {
  const form = declared as ImportTableDefinition
  const tops = sheets.map((sheet) => ({...sheet, rows: sheet.rows.slice(0, maxHeadingSearchRows)}))
  const [first] = findTables(tops, createHeadingReader(form, {}), 2)
  return first !== undefined && findKnownLayout(first, form) !== undefined
}

export function applyKnownLayout(
  table: DetectedTable,
  form: ImportTableDefinition,
  asking: QuestionCollector,
): DetectedTable {
  const layout = findKnownLayout(table, form)
  if (!layout) return table
  asking.remark(layout.remark)
  const headings = alignHeadingsWithCells(table, layout, asking).map((heading) => {
    const column = form.columns.find(({field}) => layout.means?.[field]?.test(normaliseForMatching(heading.label)))
    const known = column ? [{column, rank: 0}] : heading.plainMeanings
    // Add the layout's name to the question ID, so that column choices that the user saved for other tables are not
    // reused here. If the user overrides a column that the layout defines, the choice applies only to this file.
    const id = `${heading.id}:${layout.name}`
    const answered = findColumnChosenByUser(form.columns, asking.answers[id])
    const meanings = answered ? [{column: answered, rank: userChosenHeadingMatchPenalty}] : known
    return {...heading, id, meanings, isVague: known.length > 0}
  })
  return {...table, headings, wraps: layout.wraps ?? false}
}

function alignHeadingsWithCells(
  {headings, rows}: DetectedTable,
  {phantoms}: KnownTableLayout,
  asking: QuestionCollector,
): Heading[] {
  const surplus = headings.filter(({label}) => phantoms?.test(normaliseForMatching(label)))
  const last = headings.filter(({label}) => label !== '').slice(-surplus.length)
  if (surplus.length === 0 || rows.some(({cells}) => last.some((each) => isDataCell(each, cells[each.at]))))
    return headings
  asking.remark(buildImportMessage('remark.shifted', {names: surplus.map(({label}) => label).join(', ')}))
  return headings.filter((heading) => !surplus.includes(heading)).map((heading, at) => ({...heading, at}))
}

/** Whether a cell holds data rather than a copy of its heading. Concatenated files repeat their headings. */
const isDataCell = ({label}: Heading, cell: Cell | undefined): boolean => !isEmptyCell(cell) && cell !== label
