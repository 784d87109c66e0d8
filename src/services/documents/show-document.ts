// Shows a document as a print page or a Word file, in either kind of digits, from one template and one view model.
import {type Deps, type Translate, translator, yieldToEventLoop} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {type Ctx, layoutModel, type Page, parseQueryParams, show, translatorFor, wantsJson} from '#web'
import type {DocumentVerificationMark} from './imprint.ts'
import type {DocumentApproval} from './layout/approval.ts'
import type {ComposedDocument, DocumentSource} from './layout/compose.ts'
import {layOutDocument, layOutDocumentPage} from './layout/layout-thread.ts'
import type {LetterFields} from './layout/letter-fields.ts'
import type {DocumentNote} from './layout/signer-notes.ts'
import {
  blankStationery,
  defaultsToThaiDigits,
  loadDocumentOutput,
  readStationery,
  renderSheet,
} from './layout/stationery.ts'
import {replaceDocumentInPageHtml} from './sheet-html.ts'
import {buildOfficeWordFile} from './word/word-thread.ts'

export type {DocumentNote}

/** Makes a note that is shown in the reader's language and printed in Thai. */
export const signerNote = (t: Translate, {key, values}: Message, href: string | null = null): DocumentNote => ({
  text: t(key, values),
  href,
  forSigner: translator('th')(key, values),
})

export const wordMediaType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

/** Whether the request asks for a document's view model as JSON, instead of its page or Word file. */
export const isDocumentJsonRequested = (ctx: Ctx): boolean => parseQueryParams(ctx).as !== 'word' && wantsJson(ctx)

/** Whether the request asks for a draft without its mark, which is the copy to sign. */
export const isCleanCopyRequested = (ctx: Ctx): boolean => parseQueryParams(ctx).copy === 'clean'

/**
 * The view model of a printable document (template `layouts/sheet`). `back` is the URL of the page to return to. The
 * title is also used as the name of the downloaded file.
 */
export type DocumentPage = Page & {
  back: string
  /**
   * The title used if the document is marked confidential. It identifies the document by number without revealing its
   * subject.
   */
  secretTitle?: string
}

/**
 * Responds with a document as a print page, as a Word file (`?as=word`) or as JSON. `?digits=` chooses Thai or Arabic
 * numerals. All formats share one URL, so anyone who may open the page may also download the file.
 */
export async function showDocument<Model extends DocumentPage>(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: Model,
  notes: DocumentNote[] = [],
  imprint: DocumentVerificationMark | null = null,
) {
  await sendDocument(ctx, deps, view, model, {notes, imprint})
}

/**
 * Like `showDocument`, but for an unsigned document that is not archived. It is labelled as a draft, and the user can
 * request a copy without that label for signing.
 */
export async function showDraftDocument<Model extends DocumentPage>(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: Model,
  notes: DocumentNote[] = [],
) {
  await sendDocument(ctx, deps, view, model, {notes, isDraft: true})
}

/** Like `showDocument`, with the approval of a document that is not shown from the archive. */
export const showApprovedDocument = <Model extends DocumentPage>(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: Model,
  approval: DocumentApproval | null,
) => sendDocument(ctx, deps, view, model, {notes: [], approval})

/** A document before it is rendered. */
export type DocumentViewAndModel = {view: string; model: DocumentPage}

/** Like `showDocument` for the first sheet; the others follow it, each on a new page, and no page is numbered. */
export async function showCombinedDocuments(
  ctx: Ctx,
  deps: Deps,
  sheets: readonly [DocumentViewAndModel, ...DocumentViewAndModel[]],
  notes: DocumentNote[] = [],
) {
  const [{view, model}, ...following] = sheets
  await sendDocument(ctx, deps, view, model, {notes, following})
}

const secretTitle = 'เอกสารลับ'

type Extras = {
  /** The template of the web page in which the printable document is embedded. That page may add its own buttons. */
  view?: string
  /**
   * The document's issue date. If the archived document does not say whether to use Thai numerals, the office's setting
   * on this date decides.
   */
  issuedOn?: Day
  /** Whether to use Thai digits by default, as stored with the document. It overrides the office's setting. */
  thaiDigits?: boolean
  notes: DocumentNote[]
  imprint?: DocumentVerificationMark | null
  /** Links to the forms that this reader may use on the document. */
  actions?: {label: string; href: string}[]
}

type DraftExtras = Extras & {
  isDraft?: boolean
  /** Further documents, each of which starts a new page. */
  following?: readonly DocumentViewAndModel[]
  /** The title and back link of the whole file. The model's own title is printed as the first document's subject. */
  page?: Pick<DocumentPage, 'title' | 'back'>
  approval?: DocumentApproval | null
  /** Replaces `actions` where they depend on the letters in the rendered sheet. */
  listActions?(letters: LetterFields[]): NonNullable<Extras['actions']>
}

/**
 * Sends a document as a page, Word file or JSON model. A draft with a signature line gets a draft mark, unless its
 * clean copy is requested.
 */
export async function sendDocument(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: DocumentPage,
  {isDraft = false, following = [], page, approval, listActions, ...extras}: DraftExtras,
): Promise<void> {
  if (isDocumentJsonRequested(ctx)) return show(ctx, deps, view, model)
  const hasCleanCopy = !extras.notes.some(({withholdsCleanCopy}) => withholdsCleanCopy)
  const isClean = hasCleanCopy && isCleanCopyRequested(ctx)
  const copy: DocumentSource['copy'] = isDraft ? (isClean ? 'clean' : 'draft') : undefined
  const document = await layOutDocument({
    sheet: await renderWithStationery(deps, {view, model}),
    following: await Array.fromAsync(following, async (sheet) => {
      await yieldToEventLoop()
      return renderWithStationery(deps, sheet)
    }),
    notes: extras.notes,
    approval,
    copy,
  })
  const otherCopy = {
    label: translatorFor(ctx)(isClean ? 'print.draftCopy' : 'print.cleanCopy'),
    href: currentPathWithQuery(ctx, {copy: isClean ? null : 'clean'}),
  }
  const actions = [
    ...(isDraft && hasCleanCopy && document.hasSignatureLine ? [otherCopy] : []),
    ...(listActions?.(document.letters) ?? extras.actions ?? []),
  ]
  await sendPrintOrWordDocument(ctx, deps, document, {...model, ...page}, {...extras, view, actions})
}

/** Sends a rendered or archived document as a print page or a Word file. */
export async function sendPrintOrWordDocument(
  ctx: Ctx,
  deps: Deps,
  document: ComposedDocument,
  model: DocumentPage,
  {view = 'issued', notes, imprint = null, actions = [], issuedOn, thaiDigits}: Extras,
): Promise<void> {
  const {as, digits} = parseQueryParams(ctx)
  const thaiByDefault =
    thaiDigits ?? (await defaultsToThaiDigits(deps.db, document.digits, issuedOn ?? deps.clock.today()))
  const thai = digits === 'thai' || (thaiByDefault && digits !== 'arabic')
  const output = await loadDocumentOutput(deps, document, thai)
  // A confidential document gets a neutral title, because its real title may contain an accusation and would remain in
  // the browser history and downloads folder.
  const title = document.isSecret ? (model.secretTitle ?? secretTitle) : model.title
  if (as !== 'word') {
    const sheet = {
      ...blankStationery,
      ...buildToolbarLinks(ctx, thai, thaiByDefault),
      notes,
      actions,
      imprint,
      isFrameOnly: true,
      isLocal: deps.config.publicUrl === null,
    }
    const page = deps.render(view, {...model, title, layout: layoutModel(ctx, deps), sheet}, ctx.state.lang)
    ctx.body = replaceDocumentInPageHtml(page, await layOutDocumentPage(output))
    ctx.type = 'html'
    return
  }
  const file = await buildOfficeWordFile(deps, output, title, imprint)
  ctx.attachment(toSafeFileName(title), {fallback: 'paper.docx'})
  ctx.type = wordMediaType
  ctx.body = file
}

/** Builds a document's Word file outside a request, as its print page offers it. */
export async function buildDocumentWordFile(
  deps: Deps,
  sheet: DocumentViewAndModel,
  notes: DocumentNote[] = [],
): Promise<Buffer> {
  const document = await layOutDocument({sheet: await renderWithStationery(deps, sheet), notes})
  const thaiDigits = await defaultsToThaiDigits(deps.db, document.digits, deps.clock.today())
  return buildOfficeWordFile(deps, await loadDocumentOutput(deps, document, thaiDigits), sheet.model.title)
}

async function renderWithStationery(deps: Deps, {view, model}: DocumentViewAndModel) {
  const stationery = await readStationery(deps.db, deps.clock.today())
  await yieldToEventLoop()
  return renderSheet(deps, view, model, stationery)
}

/**
 * Builds the print page's toolbar links: one downloads the Word file, and one switches between Thai and Arabic
 * numerals.
 */
function buildToolbarLinks(ctx: Ctx, thai: boolean, thaiByDefault: boolean) {
  const t = translatorFor(ctx)
  const other = thai ? 'arabic' : 'thai'
  return {
    digits: {
      label: t(`print.digits.${other}`),
      href: currentPathWithQuery(ctx, {digits: thai === thaiByDefault ? other : null}),
    },
    word: currentPathWithQuery(ctx, {as: 'word'}),
  }
}

export function currentPathWithQuery({path, querystring}: Ctx, changes: Record<string, string | null>): string {
  const query = new URLSearchParams(querystring)
  for (const [name, value] of Object.entries(changes))
    if (value === null) query.delete(name)
    else query.set(name, value)
  return query.size > 0 ? `${path}?${query}` : path
}

const maxFileNameLength = 100

/** A file name without characters that file systems refuse. */
export const toSafeFileName = (title: string, extension = 'docx'): string =>
  `${title
    .replace(/[\\/:*?"<>|\p{Cc}]+/gu, '-')
    .slice(0, maxFileNameLength)
    .trim()}.${extension}`
