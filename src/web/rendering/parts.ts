// The building blocks of pages, such as `{{#card}}` and `{{#table}}`. They are helpers rather than partial blocks,
// because a partial's arguments would shadow the page's own `title` or `id` inside the block.
import type {HelperOptions} from 'handlebars'
import {handlebarsRuntime} from './handlebars.ts'
import {requireTemplateValue} from './view-labels.ts'

/**
 * The parameters of each template in `views/parts`, with their defaults. The first parameter may be passed
 * positionally.
 */
const templateValues: Record<string, Record<string, unknown>> = {
  card: {
    title: null,
    id: null,
    class: null,
    bodyClass: null,
    label: null,
    flush: false,
    hidden: false,
    refresh: null,
    every: 1,
  },
  cardHeader: {title: null, id: null},
  foldedCard: {title: null, id: null, count: null, open: false},
  facts: {class: null},
  fact: {label: null},
  notice: {tone: 'info', icon: null, id: null, class: null, role: null, paragraphs: false, hidden: false},
  actions: {},
  form: {action: null, method: 'post', id: null, class: null, upload: false},
  formBody: {model: null},
}

/**
 * Merges a block's named arguments with its defaults.
 * @throws Error for an unknown name or an undefined value
 */
function resolveArguments<T extends object>(part: string, defaults: T, hash: Record<string, unknown>): T {
  for (const name in hash) {
    if (!(name in defaults)) throw new Error(`{{#${part}}} takes no ${name}`)
    requireTemplateValue(hash[name], `#${part} ${name}`)
  }
  return {...defaults, ...hash}
}

type RenderPart = (path: string, model: object) => string

function templatePart(name: string, defaults: Record<string, unknown>, render: RenderPart) {
  const [first = ''] = Object.keys(defaults)
  return function (this: unknown, ...args: unknown[]): string {
    const {fn, hash} = args.pop() as HelperOptions
    if (!fn) throw new Error(`{{${name}}} is a block; a value of that name is {{this.${name}}}`)
    if (args.length > 0) hash[first] = args[0]
    const values = resolveArguments(name, defaults, hash)
    values.content = new handlebarsRuntime.SafeString(fn(this))
    return render(`parts/${name}`, values)
  }
}

/**
 * Lets a Handlebars block collect data from the blocks nested in it, as `{{#table}}` collects its columns. One variable
 * is enough to track the innermost open block, because rendering is synchronous.
 */
function collector<Pieces>(part: string) {
  let open: Pieces | undefined
  return {
    collect(pieces: Pieces, block: () => string): Pieces {
      const outer = open
      open = pieces
      try {
        if (block() !== '') throw new Error(`{{#${part}}} has content outside its blocks`)
        return pieces
      } finally {
        open = outer
      }
    },
    piecesFor(block: string): Pieces {
      if (!open) throw new Error(`{{#${block}}} stands outside {{#${part}}}`)
      return open
    },
  }
}

type Row = Record<string, unknown>
type RowBlock = (row: Row) => string
type Column = {heading: string; from: string; cell: RowBlock}
type Table = {columns: Column[]; rowAttributes?: RowBlock; rowHeading?: RowBlock; tableFoot?: RowBlock}

const tables = collector<Table>('table')

const attribute = (name: string, value: string | null) =>
  value ? ` ${name}="${handlebarsRuntime.escapeExpression(value)}"` : ''

function tableRow({columns, rowAttributes, rowHeading}: Table, row: Row): string {
  const heading = rowHeading?.(row)
  const attributes = rowAttributes?.(row)
  let html = heading ? `<tr class="part"><th colspan="${columns.length}" scope="rowgroup">${heading}</th></tr>` : ''
  html += attributes ? `<tr ${attributes}>` : '<tr>'
  for (const {cell} of columns) html += cell(row)
  return `${html}</tr>`
}

/**
 * The `{{#table}}` helper. Its block runs once to declare the columns, and each column's block then runs for every row.
 */
function table(this: Row, rows: Row[] | undefined, {fn, hash}: HelperOptions): string {
  const values = resolveArguments('table', {class: '', card: false, lastRow: null}, hash)
  const declared = tables.collect({columns: []}, () => fn(this))
  const head = declared.columns.map(({heading}) => heading).join('')
  let body = ''
  for (const row of requireTemplateValue(rows, '#table')) body += tableRow(declared, row)
  if (values.lastRow) body += tableRow(declared, values.lastRow)
  const foot = declared.tableFoot ? `<tfoot>${declared.tableFoot(this)}</tfoot>` : ''
  const classes = attribute('class', `list ${values.class}`.trim())
  const html = `<table${classes}><thead><tr>${head}</tr></thead><tbody>${body}</tbody>${foot}</table>`
  return values.card ? `<div class="card">${html}</div>` : html
}

/**
 * The sort link of a column heading, from `arrangement.headings`. `direction` is null unless the list is sorted by the
 * column.
 */
type SortLink = {href: string; direction: string | null}

function columnHeading(html: string, isNumber: boolean, sort: SortLink | null): string {
  const attributes = attribute('class', isNumber ? 'number' : null) + attribute('aria-sort', sort?.direction ?? null)
  const content = sort ? `<a class="sort-link"${attribute('href', sort.href)} rel="nofollow">${html}</a>` : html
  return `<th scope="col"${attributes}>${content}</th>`
}

function column(title: string | undefined, {fn, hash}: HelperOptions): string {
  const {columns} = tables.piecesFor('column')
  const text = requireTemplateValue(title, '#column')
  const head: boolean = hash.head ?? columns.length === 0
  const defaults = {class: '', from: '', head, hidden: false, label: head || hash.hidden ? null : text}
  // A reader who may not sort by this column has no link for it, and gets a plain heading.
  const {sort = null, ...others} = hash
  const {class: classes, from, hidden, label} = resolveArguments('column', defaults, others)
  const escaped = handlebarsRuntime.escapeExpression(text)
  const heading = hidden
    ? `<th scope="col"><span class="visually-hidden">${escaped}</span></th>`
    : columnHeading(escaped, classes?.split(' ').includes('number'), sort)
  const startTag = (cellClass = classes) =>
    `<${head ? 'th scope="row"' : 'td'}${attribute('class', cellClass)}${attribute('data-label', label)}>`
  const start = startTag()
  const end = head ? '</th>' : '</td>'
  // Columns generated in a template loop take their cells from an array in each row, named by `from`. The nth column
  // with the same `from` shows `row[from][n]`, so count the earlier ones to find this column's index.
  const index = columns.filter((other) => other.from === from).length
  function listedCell(row: Row): string {
    const item = requireTemplateValue((row[from] as {as?: string}[] | undefined)?.[index], `#column from="${from}"`)
    return (item.as ? startTag(item.as) : start) + fn(item) + end
  }
  columns.push({heading, from, cell: from ? listedCell : (row) => start + fn(row) + end})
  return ''
}

const tableBlock =
  (name: Exclude<keyof Table, 'columns'>) =>
  ({fn}: HelperOptions): string => {
    tables.piecesFor(name)[name] = fn
    return ''
  }

const records = collector<object[]>('recordTabs')

/** The `{{#recordTab}}` helper, which declares both a tab's link and its panel. */
function recordTab(this: unknown, label: string | undefined, {fn, hash}: HelperOptions): string {
  const values = resolveArguments('recordTab', {label: '', id: '', count: null, columns: false}, {...hash, label})
  records.piecesFor('recordTab').push({...values, content: new handlebarsRuntime.SafeString(fn(this))})
  return ''
}

/** Returns the block helpers, keyed by their names in templates. `render` renders a template from `views/parts`. */
export const createPageBlockHelpers = (render: RenderPart) => ({
  table,
  column,
  rowAttributes: tableBlock('rowAttributes'),
  rowHeading: tableBlock('rowHeading'),
  tableFoot: tableBlock('tableFoot'),
  recordTab,
  recordTabs(this: unknown, {fn, hash}: HelperOptions): string {
    const tabs = records.collect([], () => fn(this))
    return render('parts/recordTabs', {...resolveArguments('recordTabs', {links: true}, hash), tabs})
  },
  ...Object.fromEntries(
    Object.entries(templateValues).map(([name, values]) => [name, templatePart(name, values, render)]),
  ),
})
