// Exports and imports a duty year's checklist as a workbook with one row per item.
import {invalidField, readJson} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {
  buildAcceptedWordsHint,
  type Column,
  type ColumnAllowedValues,
  type ImportTableDefinition,
  type ParsedTable,
} from '#lib/tables'
import {readAllRowsOrReject} from '#services/imports'
import {fiscalYearEnd} from '#thai'
import {parseFields} from '#web'
import {
  buildChecklistItem,
  type ChecklistContext,
  checklistEntryFields,
  checklistEntryValues,
  checkPointsFieldName,
  validateChecklistEntry,
} from './list.fields.ts'
import {type ChecklistItem, isOnChecklist, matchChecklistEntries, maxDutyItems, normaliseItemTitle} from './list.ts'

export function buildChecklistImportFormat({duty, levels, pages}: ChecklistContext): ImportTableDefinition {
  const all = pages()
  const unknown = {problem: {key: 'form.choiceUnknown'}, hint: buildAcceptedWordsHint(all), choices: () => all}
  const livePages: ColumnAllowedValues = {
    name: 'livePage',
    all,
    read: (text) => all.find(({label}) => normaliseItemTitle(label) === normaliseItemTitle(text))?.value ?? unknown,
  }
  const key = {needed: true, key: true}
  const points = levels.map(
    ({name}, at): Column => ({
      field: checkPointsFieldName(at),
      heading: `จุดตรวจ ${name}`,
      also: [name, `ระดับ ${name}`],
      kind: 'lines',
      needed: true,
    }),
  )
  return {
    name: `duty-list-${duty.kind}`,
    target: {fiscalYear: duty.fiscalYear},
    maxRows: maxDutyItems,
    columns: [
      {field: 'code', heading: 'ข้อ', also: ['รหัส', 'ข้อที่', 'code'], kind: 'code', ...key},
      {field: 'title', heading: 'รายการ', also: ['ข้อมูล', 'ชื่อรายการ', 'หัวข้อ', 'ประเด็น', 'title'], kind: 'term', ...key},
      {field: 'demands', heading: 'ข้อกำหนด', also: [/^องค์ประกอบ/, 'รายละเอียด', 'demand', 'demands'], kind: 'lines'},
      ...points,
      {field: 'page', heading: 'หน้าข้อมูลของระบบ', kind: livePages},
    ],
  }
}

export function writeChecklistWorkbook(context: ChecklistContext) {
  const {columns} = buildChecklistImportFormat(context)
  const labels = new Map(context.pages().map(({value, label}) => [value, label]))
  const rows = context.items.filter(isOnChecklist).map((item) => {
    const values = Object.assign(checklistEntryValues(item), {page: labels.get(item.page ?? '') ?? null})
    return columns.map(({field}) => values[field] || null)
  })
  const headings = columns.map(({heading}) => heading)
  return writeWorkbook({sheet: 'รายการ', headings, widths: columns.map((_, at) => (at ? 50 : 8)), rows})
}

/**
 * Merges consecutive rows of the same item. Manuals put each requirement in its own row, with the code and title merged
 * or repeated.
 */
function mergeItemRows({rows}: ParsedTable, columns: readonly Column[]): ParsedTable['rows'] {
  const joined: ParsedTable['rows'][number][] = []
  for (const row of rows) {
    const {code, title} = row.values
    const above = joined.at(-1)
    if (!above || !code || above.values.code !== code || above.values.title !== title || row.problems.length > 0) {
      joined.push({...row, values: {...row.values}})
      continue
    }
    for (const {field, kind} of columns.filter(({field}) => row.values[field]))
      above.values[field] = kind === 'lines' ? `${above.values[field]}\n${row.values[field]}` : row.values[field]
  }
  return joined
}

/**
 * The Mukda-generated page that the user chose as evidence for each checklist item in the import preview. The key is
 * the item's position. Null means that no page was chosen.
 */
export type LivePageByItemPosition = ReadonlyMap<number, string | null>

/**
 * Parses an uploaded table into checklist items.
 * @throws Refusal invalid at `file`, listing every invalid cell
 */
export async function parseChecklistTable(
  table: ParsedTable,
  context: ChecklistContext,
  chosenPages?: LivePageByItemPosition,
): Promise<ChecklistItem[]> {
  const {columns} = buildChecklistImportFormat(context)
  const fields = checklistEntryFields(context)
  const codes = new Set<string>()
  const rows = await readAllRowsOrReject({...table, rows: mergeItemRows(table, columns)}, columns, (values) => {
    const entry = parseFields(fields, values, (input) => validateChecklistEntry(input, context))
    if (codes.has(entry.code)) throw invalidField('code', 'dutyList.problem.taken', {code: entry.code})
    codes.add(entry.code)
    return {data: {...entry, values}}
  })
  if (rows.length === 0) throw invalidField('file', 'table.problem.empty')
  const entries = rows.map((row, position) => {
    const pageInFile = row.values.page === undefined ? undefined : row.page
    return {...row, page: chosenPages?.has(position) ? chosenPages.get(position) : pageInFile}
  })
  const {all, recognised} = matchChecklistEntries(context.items, entries, context.pages())
  let dueOn = context.items[0]?.dueOn ?? fiscalYearEnd(context.duty.fiscalYear)
  return entries.map((entry, position) => {
    const item = all.get(entry)
    // An imported row inherits the evidence page and requirements of the matching existing item. In the PMQA
    // (management quality) checklist, items match by code alone. In other checklists, the same code with a different
    // title may be an unrelated item, so nothing is inherited.
    const was = item?.kind === 'pmqa' ? item : recognised.get(entry)
    const page = entry.page === undefined ? (was?.page ?? null) : entry.page
    const demands = was && entry.values.demands === undefined ? readJson(was.demands) : entry.demands
    // A new item takes the due date of the item above it.
    dueOn = item?.dueOn ?? dueOn
    return {...buildChecklistItem({...entry, page, demands}, was, context), position, dueOn}
  })
}
