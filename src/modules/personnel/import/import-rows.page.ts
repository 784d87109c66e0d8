// The rows of an import preview, each with the person, the outcome and the reasons for it.
import {type Reader, type Translate, translateTerms, translator} from '#core'
import type {Keys, Message} from '#lib'
import {decodeRowPosition, formatRowPositions} from '#lib/tables'
import {formatColumnProblem} from '#services/imports'
import {isNationalId, type Lang, maskNationalId, normaliseIdentifierNumber} from '#thai'
import {buildPager, formModel, withQuery} from '#web'
import {personnelColumnHeading, personnelWorkbookColumns} from '../workbook/columns.ts'
import {type ImportRowQuery, selectImportRows} from './import.store.ts'
import {
  type ImportOutcome,
  type ImportState,
  type ImportValue,
  importOutcomes,
  importPath,
  parseImportSheetNames,
} from './import.ts'
import {
  type ColumnBitmask,
  decryptImportRow,
  findColumnBit,
  type ImportRowContent,
  importRowWarningBit,
  listChangedCells,
  listWorkbookColumnsInBitmask,
  nameColumnsBitmask,
  type WorkbookUnitNameLookup,
} from './import-row.ts'
import {formatImportValue} from './import-value.ts'
import type {ImportRowTable, ImportTable} from './tables.ts'

/**
 * The tabs of an import preview. `written` shows new and changed rows together, and `warned` shows rows with a warning.
 */
const views = ['written', ...importOutcomes, 'warned', 'all'] as const
type View = (typeof views)[number]

/** The filter for the rows of a preview. `sought` is the row number entered in the search box. */
type RowFilter = {view: View; column: string; after: number; sought: string}

type RowsRead = {filter: RowFilter; rows: DecryptedRow[]; more: boolean}
type DecryptedRow = Pick<ImportRowTable, 'sheetRow' | 'outcome' | 'officialId'> & {content: ImportRowContent}

type RowDeps = {db: Reader; keys: Pick<Keys, 'file'>}
type Query = Record<string, unknown>

const pageSize = 50

/** Loads one page of an import's rows in sheet order, filtered by the URL's query parameters. */
export async function loadImportPreviewRows({db, keys}: RowDeps, row: ImportTable, query: Query): Promise<RowsRead> {
  const {id} = row
  const filter = readFilter(row, query)
  const touched = filter.view === 'warned' ? importRowWarningBit : columnsOf(filter)
  const found = await loadTabRows(db, id, filter, {touched, after: filter.after, limit: pageSize + 1})
  const rows = found.slice(0, pageSize).map((row) => decryptRow(keys, row))
  return {filter, rows, more: found.length > pageSize}
}

/** Only the tabs of changed and of refused rows can be filtered by column. */
const columnsOf = ({view, column}: RowFilter): ColumnBitmask =>
  view === 'changed' || view === 'refused' ? findColumnBit(column) : 0

/**
 * Loads the rows of the selected tab. The index is sorted by outcome, so each outcome is queried separately and the
 * results are merged in sheet order.
 */
async function loadTabRows(db: Reader, id: string, {view}: RowFilter, question: Omit<ImportRowQuery, 'outcomes'>) {
  if (view === 'all') return selectImportRows(db, id, {...question, outcomes: []})
  if (view !== 'warned' && view !== 'written') return selectImportRows(db, id, {...question, outcomes: [view]})
  const walks: ImportRowTable[][] = []
  for (const outcome of view === 'written' ? writtenOutcomes : importOutcomes)
    walks.push(await selectImportRows(db, id, {...question, outcomes: [outcome]}))
  return walks
    .flat()
    .sort((one, other) => one.sheetRow - other.sheetRow)
    .slice(0, question.limit)
}

const writtenOutcomes = ['created', 'changed'] as const

/**
 * Chooses the default tab of an import preview: the new and changed rows if there are any, or else the rejected rows.
 */
function firstView({created, changed, refused}: ImportTable): View {
  if (created > 0 && changed > 0) return 'written'
  if (created + changed > 0) return created > 0 ? 'created' : 'changed'
  return refused > 0 ? 'refused' : 'all'
}

function readFilter(row: ImportTable, query: Query): RowFilter {
  const text = (name: string) => (typeof query[name] === 'string' ? query[name] : '')
  const number = (input: string) => (/^\d{1,9}$/.test(input) ? Number(input) : 0)
  const sought = number(normaliseIdentifierNumber(text('q')))
  return {
    // When the user searches for a row number, default to the 'all' tab. The other tabs filter by import outcome and
    // might hide that row.
    view: views.find((view) => view === text('view')) ?? (sought > 0 ? 'all' : firstView(row)),
    column: findColumnBit(text('column')) === 0 ? '' : text('column'),
    sought: sought > 0 ? String(sought) : '',
    after: sought > 0 ? sought - 1 : number(text('after')),
  }
}

const decryptRow = (
  keys: Pick<Keys, 'file'>,
  {importId, sheetRow, outcome, officialId, content}: ImportRowTable,
): DecryptedRow => ({
  sheetRow,
  outcome,
  officialId,
  content: decryptImportRow(keys, importId, sheetRow, content),
})

const batchSize = 1000

/** All refused rows with their problems. */
export async function listRejectedImportRows({db, keys}: RowDeps, {id}: Pick<ImportTable, 'id'>) {
  const rows: DecryptedRow[] = []
  for (let after = 0; ;) {
    const some = await selectImportRows(db, id, {outcomes: ['refused'], touched: 0, after, limit: batchSize})
    const last = some.at(-1)
    if (!last) break
    after = last.sheetRow
    rows.push(...some.map((row) => decryptRow(keys, row)))
  }
  return rows.map(({sheetRow, content}) => ({row: sheetRow, problems: content.problems ?? []}))
}

const maxRejectedExamples = 3

/**
 * Builds the callout with which a preview begins: the first rejected rows with their reasons, and links to all rejected
 * rows and to those with warnings. Returns null if there are none, or if the user has opened one of these lists.
 */
export async function buildRowsToCheckCallout({db, keys}: RowDeps, row: ImportTable, {view}: RowFilter, t: Translate) {
  const {id, state, refused, warned} = row
  if (state !== 'previewed' || refused + warned === 0 || view === 'refused' || view === 'warned') return null
  const first = await selectImportRows(db, id, {
    outcomes: ['refused'],
    touched: 0,
    after: 0,
    limit: maxRejectedExamples,
  })
  const examples = first.map((each) => {
    const {name, problems = []} = decryptRow(keys, each).content
    const reasons = problems.slice(0, 1).map(({column, problem}) => formatColumnProblem({column, message: problem}, t))
    const place = formatRowPositions([each.sheetRow], parseImportSheetNames(row))
    return {text: t('table.problem.inRow', {place, what: [name, ...reasons].filter(Boolean).join(' · ')}), href: null}
  })
  const links = (['refused', 'warned'] as const)
    .filter((each) => row[each] > 0)
    .map((each) => ({text: t(`import.toCheck.${each}`, {count: row[each]}), href: `${pathOf(id, {view: each})}#rows`}))
  return {tone: 'attention', title: t('import.toCheck.title'), text: null, items: [...examples, ...links]}
}

/** Builds the row list of an import page, with its tabs, search and filters. An unreadable file has no tabs or rows. */
export function importRowsPage(
  row: ImportTable,
  {filter, rows, more}: RowsRead,
  shown: {namesOf: WorkbookUnitNameLookup; lang: Lang},
) {
  const t = translator(shown.lang)
  const {view, column, after} = filter
  const last = rows.at(-1)
  const next = more && last ? pathOf(row.id, {view, column, after: last.sheetRow}) : null
  return {
    tabs: row.rowsRead === 0 ? null : tabsOf(row, view, t),
    search: searchOf(row.id, filter),
    filters: filtersOf(row, filter, t),
    chips: column === '' ? [] : [{label: headingNamed(column), href: pathOf(row.id, {view})}],
    clear: pathOf(row.id, {view}),
    items: rows.map((each) =>
      rowModel(each, each.content, {state: row.state, sheets: parseImportSheetNames(row), ...shown}),
    ),
    next,
    total: column === '' ? countOf(row, view) : null,
    pager: buildPager(after > 0 ? pathOf(row.id, {view, column}) : null, next),
    empty: {why: t('import.row.none'), todo: t('import.row.noneTodo'), action: null},
  }
}

type Place = {view: View; column?: string; after?: number}

const pathOf = (id: string, {view, column, after}: Place): string =>
  withQuery(importPath(id), {view, column, after: after || null})

function countOf(row: ImportTable, view: View): number {
  if (view === 'all') return row.rowsRead
  return view === 'written' ? row.created + row.changed : row[view]
}

/**
 * Whether to show a tab of the import's rows. The `all` tab always appears, and the others only if they have rows. The
 * `written` tab combines new and changed rows, so it appears only if there are some of each.
 */
const isTabShown = (row: ImportTable, view: View): boolean =>
  view === 'all' || (view === 'written' ? row.created > 0 && row.changed > 0 : countOf(row, view) > 0)

const tabsOf = (row: ImportTable, current: View, t: Translate) => ({
  label: t('import.row.tabs'),
  tabs: views
    .filter((view) => view === current || isTabShown(row, view))
    .map((view) => ({
      label: `${t(`import.outcome.${view}`)} ${countOf(row, view).toLocaleString('en')}`,
      href: pathOf(row.id, {view}),
      current: view === current,
    })),
})

const searchOf = (id: string, {sought}: RowFilter) => ({action: importPath(id), q: sought, keep: []})

/**
 * Builds the drop-down that filters an import's changed or rejected rows by column. It lists only the columns that have
 * a change or a rejected value.
 */
function filtersOf(row: ImportTable, {view, column}: RowFilter, t: Translate) {
  if (view !== 'changed' && view !== 'refused') return null
  const options = listWorkbookColumnsInBitmask(view === 'changed' ? row.columnsChanged : row.columnsRefused)
  if (options.length < 2) return null
  const field = {
    name: 'column',
    kind: 'select',
    label: 'import.row.column',
    blank: 'import.row.anyColumn',
    optional: true,
    options: options.map(({field, heading}) => ({value: field, label: t('table.problem.column', {column: heading})})),
  } as const
  const form = formModel({fields: [field], submission: null}, {column}, [], t)
  return {
    action: importPath(row.id),
    count: column === '' ? 0 : 1,
    keep: [{name: 'view', value: view}],
    groups: [form.list],
  }
}

const headingNamed = (field: string): string =>
  personnelWorkbookColumns.find((column) => column.field === field)?.heading ?? field

const tones = {created: 'good', changed: 'info', unchanged: 'neutral', refused: 'attention'} as const
const icons = {created: 'plus', changed: 'pencil', unchanged: 'minus', refused: 'alert-triangle'} as const

const outcomeBadge = (outcome: ImportOutcome, t: Translate) => ({
  word: outcome,
  label: t(`import.outcome.${outcome}`),
  tone: tones[outcome],
  icon: icons[outcome],
})

type Row = Pick<ImportRowTable, 'sheetRow' | 'outcome' | 'officialId'>

type DisplayContext = {state: ImportState; sheets: readonly string[]; namesOf: WorkbookUnitNameLookup; lang: Lang}

/**
 * Builds the view model of one preview row. The national ID is always masked, and a new official gets a link only after
 * the import is applied.
 */
function rowModel(
  {sheetRow, outcome, officialId}: Row,
  content: ImportRowContent,
  {state, sheets, namesOf, lang}: DisplayContext,
) {
  const t = translator(lang)
  const formatMessage = (message: Message | null | undefined) => (message ? t(message.key, message.values) : null)
  const exists = outcome === 'created' ? state === 'applied' : outcome !== 'refused'
  return {
    sheet: null,
    ...decodeRowPosition(sheetRow, sheets),
    name: content.name || t('import.row.nameless'),
    nationalId: maskId(content.nationalId),
    outcome: outcomeBadge(outcome, t),
    href: exists && officialId ? `/personnel/officials/${officialId}` : null,
    facts: factsOf(content, namesOf).map((each) => translateTerms(each, lang)),
    figures: figuresOf(content, lang),
    changes: listChangedCells(content.changes ?? [], namesOf).map(({field, before, after}) => ({
      column: personnelColumnHeading(field),
      before: formatChangedValue(field, before, lang),
      after: formatChangedValue(field, after, lang),
    })),
    problems: (content.problems ?? []).map(({column, value, problem, hint}) => ({
      column,
      value: column === idColumn ? maskId(value) : value,
      problem: formatMessage(problem),
      hint: formatMessage(hint),
    })),
    warnings: (content.warnings ?? []).map(({column, problem}) => ({
      column: column ?? null,
      problem: formatMessage(problem),
    })),
  }
}

/** Shows a changed value in the reader's language. A name stays as typed, even if it is also a term. */
function formatChangedValue(field: string, value: ImportValue, lang: Lang): string | null {
  const text = formatImportValue(field, value, lang)
  return text === null || findColumnBit(field) & nameColumnsBitmask ? text : translateTerms(text, lang)
}

/** Lists a new official's position and unit for the row's summary line. */
function factsOf({official}: ImportRowContent, namesOf: WorkbookUnitNameLookup): string[] {
  if (!official) return []
  const unit = namesOf(official.unitId)
  return [official.positionTitle, official.positionLevel, unit?.group, unit?.office].filter(
    (each): each is string => typeof each === 'string',
  )
}

/** Formats a new official's salary and date of first appointment, the values most easily mistyped or misread. */
const figuresOf = ({official}: ImportRowContent, lang: Lang) =>
  (['salary', 'enteredOn'] as const).flatMap((field) => {
    const value = formatImportValue(field, official?.[field] ?? null, lang)
    return value === null ? [] : {column: personnelColumnHeading(field), value}
  })

/** Masks a national ID, valid or not, except for its last three digits, which are enough to find the row. */
function maskId(text: string): string {
  const digits = text.replace(/[\s-]/g, '')
  if (isNationalId(digits)) return maskNationalId(digits)
  let left = text.match(/\p{Nd}/gu)?.length ?? 0
  return text.replace(/\p{Nd}/gu, (digit) => (left-- > 3 ? 'x' : digit))
}

const idColumn = personnelColumnHeading('nationalId')
