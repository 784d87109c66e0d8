// The blocks that pages are built from, such as `{{#card}}` and `{{#table}}`. They are helpers and not partial blocks,
// because the arguments of a partial would hide the page's own `title` or `id` from what stands inside it.
import type {HelperOptions} from 'handlebars'
import {runtime} from './handlebars.ts'
import {present} from './view-labels.ts'

/** The values of each template in `views/parts`, with their defaults. The first may be given without its name. */
const templateValues: Record<string, Record<string, unknown>> = {
  card: {title: null, id: null, class: null, flush: false},
  cardHeader: {title: null},
  facts: {class: null},
  fact: {label: null},
  notice: {tone: 'info', icon: null, id: null, class: null, role: null, paragraphs: false},
  actions: {},
  form: {action: null, method: 'post', id: null, class: null, upload: false},
  formBody: {model: null},
}

/** @throws Error for a misspelt name or a missing value */
function valuesOf<T extends object>(part: string, defaults: T, hash: Record<string, unknown>): T {
  for (const name in hash) {
    if (!(name in defaults)) throw new Error(`{{#${part}}} takes no ${name}`)
    present(hash[name], `#${part} ${name}`)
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
    const values = valuesOf(name, defaults, hash)
    values.content = new runtime.SafeString(fn(this))
    return render(`parts/${name}`, values)
  }
}

type Column = {heading: string; cell(row: unknown): string}

/** Those of the table whose block is running. Rendering is synchronous, so there is only one. */
let columns: Column[] = []

const attribute = (name: string, value: string | null) => (value ? ` ${name}="${runtime.escapeExpression(value)}"` : '')

/** Its block runs once and names the columns; the block of each column then runs for every row. */
function table(this: unknown, rows: unknown[] | undefined, {fn, hash}: HelperOptions): string {
  const values = valuesOf('table', {class: ''}, hash)
  const own: Column[] = []
  columns = own
  if (fn(this) !== '') throw new Error('{{#table}} holds only columns')
  const head = own.map(({heading}) => heading).join('')
  let body = ''
  for (const row of present(rows, '#table')) body += `<tr>${own.map(({cell}) => cell(row)).join('')}</tr>`
  const classes = attribute('class', `list ${values.class}`.trim())
  return `<table${classes}><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`
}

function column(title: string | undefined, {fn, hash}: HelperOptions): string {
  const text = present(title, '#column')
  const head: boolean = hash.head ?? columns.length === 0
  const values = valuesOf('column', {class: '', head, hidden: false, label: head || hash.hidden ? null : text}, hash)
  const escaped = runtime.escapeExpression(text)
  const heading = values.hidden ? `<span class="visually-hidden">${escaped}</span>` : escaped
  const isNumber = values.class.split(' ').includes('number')
  const attributes = attribute('class', values.class) + attribute('data-label', values.label)
  columns.push({
    heading: `<th scope="col"${isNumber ? ' class="number"' : ''}>${heading}</th>`,
    cell: (row) => (head ? `<th scope="row"${attributes}>${fn(row)}</th>` : `<td${attributes}>${fn(row)}</td>`),
  })
  return ''
}

/** The helpers by their names in templates. `render` fills the template of a part. */
export const pageParts = (render: RenderPart) => ({
  table,
  column,
  ...Object.fromEntries(
    Object.entries(templateValues).map(([name, values]) => [name, templatePart(name, values, render)]),
  ),
})
