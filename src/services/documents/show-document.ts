// Shows a document as a print page or a Word file, in either kind of digits, from one template and one view model.
import type {Deps, Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {type Ctx, layoutModel, type Page, queryOf, show, translatorFor, wantsJson} from '#web'
import {withThaiDigits} from './digits.ts'
import {type DocumentElement, type DocumentNode, elementsIn, isMarked} from './elements.ts'
import type {Imprint} from './imprint.ts'
import {readSheet, withSheet, written} from './sheet-html.ts'

// On a phone a row of a table becomes a card, in which each cell has to name its column.

const textOf = (node: DocumentNode): string => (typeof node === 'string' ? node : node.children.map(textOf).join(' '))

const within = (node: DocumentElement | undefined): DocumentElement[] =>
  (node?.children ?? []).filter((child) => typeof child !== 'string')

/** The document with the heading of its column on each cell that has no label of its own. */
function withLabels(node: DocumentElement, above: readonly string[] = []): DocumentElement {
  const head = within(node).find(({tag}) => tag === 'thead')
  const headings = head ? within(within(head).at(-1)).map(textOf) : above
  let column = 0
  const children = node.children.map((child) => {
    if (typeof child === 'string') return child
    if (node.tag !== 'tr') return withLabels(child, headings)
    const label = headings[column++]
    return child.tag === 'td' && label ? {...child, attributes: {'data-label': label, ...child.attributes}} : child
  })
  return {...node, children}
}

export const wordType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

/** A page in `layouts/sheet`. `back` is the page its reader came from; the title also names the file. */
export type DocumentPage = Page & {
  back: string
  /** Its title while it bears a mark of secrecy: numbers that tell it from others, and nothing of its matter. */
  secretTitle?: string
}

/**
 * Responds with the print page, with a Word file (`?as=word`), either of them in Thai digits (`?digits=thai`), or with
 * the model as JSON. They share one URL, so whoever may open the page may have the file.
 */
export async function showDocument<Model extends DocumentPage>(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: Model,
  notes: Note[] = [],
  imprint: Imprint | null = null,
) {
  if (queryOf(ctx).as !== 'word' && wantsJson(ctx)) return show(ctx, deps, view, model)
  await sendDocument(ctx, deps, view, model, {notes, imprint})
}

/** A document before it is rendered. */
export type Sheet = {view: string; model: DocumentPage}

/** Like `showDocument` for the first sheet; the others follow it, each on a new page, and no page is numbered. */
export async function showTogether(ctx: Ctx, deps: Deps, sheets: readonly [Sheet, ...Sheet[]], notes: Note[] = []) {
  const [{view, model}, ...others] = sheets
  if (others.length === 0 || (queryOf(ctx).as !== 'word' && wantsJson(ctx)))
    return showDocument(ctx, deps, view, model, notes)
  const layout = await bareLayout(deps.db, deps.clock.today())
  const read = (sheet: Sheet) => readSheet(deps.render(sheet.view, {...sheet.model, ...layout}, 'th'))
  const main = read(sheets[0])
  main.classes.push('together')
  for (const other of others) {
    // a landscape part ends its page by itself
    if (!elementsIn(main).at(-1)?.classes.includes('sheet-wide')) main.children.push(pageBreak)
    main.children.push(...elementsIn(read(other)).filter(({tag}) => tag !== 'h1'))
  }
  await sendDocument(ctx, deps, 'issued', model, {main, notes})
}

const pageBreak: DocumentElement = {tag: 'div', classes: ['page-break'], attributes: {}, children: []}

const secretTitle = 'เอกสารลับ'

/** A note shown beside a document, never within it. */
export type Note = {text: string; href: string | null}

type Extras = {
  /** An archived sheet to show in place of the view's own. */
  main?: DocumentElement
  notes: Note[]
  imprint?: Imprint | null
  /** Links to the forms that this reader may use on the document. */
  actions?: {label: string; href: string}[]
}

export async function sendDocument(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: DocumentPage,
  archived: Extras = {notes: []},
): Promise<void> {
  const {as, digits} = queryOf(ctx)
  const thai = digits === 'thai'
  const {notes, imprint = null, actions = []} = archived
  const isLocal = deps.config.publicUrl === null
  const sheet = {
    ...toolsOf(ctx, thai),
    notes,
    actions,
    imprint,
    isLocal,
    ...(await contactOn(deps.db, deps.clock.today())),
  }
  const filled = {...model, layout: layoutModel(ctx, deps), sheet}
  const rendered = deps.render(view, filled, ctx.state.lang)
  // A title outlives the visit, in the browser's history and the folder of downloads, and a secret one may accuse.
  const isSecret = archived.main ? isMarked(archived.main) : rendered.includes('class="secrecy"')
  const title = isSecret ? (model.secretTitle ?? secretTitle) : model.title
  const page = isSecret ? rendered.replace(/<title>[^<]* · /, () => `<title>${written(title)} · `) : rendered
  // A document is always Thai, even when the page around it is not.
  const isThai = ctx.state.lang === 'th'
  const drawn = () => archived.main ?? readSheet(isThai ? page : deps.render(view, filled, 'th'))
  if (as !== 'word') {
    ctx.type = 'html'
    const isRedrawn = thai || archived.main || !isThai || page.includes('<thead>')
    ctx.body = isRedrawn ? withSheet(page, withLabels(thai ? withThaiDigits(drawn()) : drawn())) : page
    return
  }
  const file = await wordFile(deps, thai ? withThaiDigits(drawn()) : drawn(), title, imprint)
  ctx.attachment(fileName(title), {fallback: 'paper.docx'})
  ctx.type = wordType
  ctx.body = file
}

/** A document as a Word file in the office's typeface. */
export async function wordFile(
  {db, clock}: Deps,
  main: DocumentElement,
  title: string,
  imprint: Imprint | null = null,
): Promise<Buffer> {
  const word = await import('./word/word.ts')
  return word.wordFile(main, title, await readSetting(db, 'office.typeface', clock.today()), imprint)
}

/** Empty layout values, for rendering a sheet outside a request, as when it is archived. */
export const emptyLayout = {
  layout: {lang: 'th', product: '', saved: false, formPage: null, clockLeap: null},
  sheet: {word: '', digits: {label: '', href: ''}, notes: [], actions: [], imprint: null, address: '', phone: ''},
}

/** How the office is reached, for the head and foot of its letters. */
const contactOn = async (db: Reader, day: Day) => ({
  address: await readSetting(db, 'office.address', day),
  phone: await readSetting(db, 'office.phone', day),
})

/** The empty layout with the office's address and telephone on a day. */
export const bareLayout = async (db: Reader, day: Day) => ({
  ...emptyLayout,
  sheet: {...emptyLayout.sheet, ...(await contactOn(db, day))},
})

/** Links to the Word file and to the same document in the other digits. */
function toolsOf(ctx: Ctx, thai: boolean) {
  const t = translatorFor(ctx)
  const other = thai ? 'arabic' : 'thai'
  return {
    digits: {label: t(`print.digits.${other}`), href: pathWith(ctx, {digits: thai ? null : 'thai'})},
    word: pathWith(ctx, {as: 'word'}),
  }
}

export function pathWith({path, querystring}: Ctx, changes: Record<string, string | null>): string {
  const query = new URLSearchParams(querystring)
  for (const [name, value] of Object.entries(changes))
    if (value === null) query.delete(name)
    else query.set(name, value)
  return query.size > 0 ? `${path}?${query}` : path
}

const mostLetters = 100

/** A file name without characters that file systems refuse. */
export const fileName = (title: string): string =>
  `${title
    .replace(/[\\/:*?"<>|\p{Cc}]+/gu, '-')
    .slice(0, mostLetters)
    .trim()}.docx`
