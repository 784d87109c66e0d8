// Applies the office's address, telephone, emblem and digits to its documents.

import {type Deps, type Reader, yieldToEventLoop} from '#core'
import {readSetting} from '#services/settings'
import {type Day, replaceUnprintableCharacters} from '#thai'
import type {DocumentBody} from '../body.ts'
import {withThaiDigits} from '../digits.ts'
import {childElements, type DocumentElement, hasClass, replaceElements} from '../elements.ts'
import {currentEmblemId, loadEmblemDataUrl} from '../emblem/emblem.store.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import {completeDocumentHead} from './head.ts'
import {formatLetterFooterAndDates} from './letter.ts'
import {
  applyLetterFieldChanges,
  type LetterFieldChanges,
  numberReferencesAndEnclosures,
  withHangingIndent,
} from './letter-fields.ts'
import {withUnbrokenCapacity} from './signature-lines.ts'

/** Empty layout values, for rendering a sheet outside a request, as when it is archived. */
export const emptyLayoutModel = {
  layout: {lang: 'th', product: '', saved: false, formPage: null, maxTextMegabytes: 1, clockLeap: null, nextTask: null},
  sheet: {word: '', digits: {label: '', href: ''}, notes: [], actions: [], imprint: null, address: '', phone: ''},
}

type Stationery = {address: string; phone: string; emblemId: string | null}

export const blankStationery: Stationery = {address: '', phone: '', emblemId: null}

export const readStationery = async (db: Reader, today: Day): Promise<Stationery> => ({
  address: await readSetting(db, 'office.address', today),
  phone: await readSetting(db, 'office.phone', today),
  emblemId: await currentEmblemId(db),
})

export const usesThaiDigits = async (db: Reader, day: Day): Promise<boolean> =>
  (await readSetting(db, 'office.thaiDigits', day)) === 'on'

/**
 * Records in a document being archived whether it shows Thai or Arabic numerals by default. The text itself is not
 * converted, so readers can still switch between the two.
 */
export const withDefaultNumeralStyle = (main: DocumentElement, thaiDigits: boolean): DocumentElement => ({
  ...main,
  attributes: {...main.attributes, 'data-digits': thaiDigits ? 'thai' : 'arabic'},
})

/**
 * Whether a document is printed with Thai digits by default. Drafts, and documents archived by older Mukda versions, do
 * not store this choice. They use the setting that applied on `day`.
 */
export async function defaultsToThaiDigits(db: Reader, main: DocumentElement, day: Day): Promise<boolean> {
  const stored = main.attributes['data-digits']
  return stored ? stored === 'thai' : usesThaiDigits(db, day)
}

type EditedModel = {document?: Partial<DocumentBody> | null; letterChanges?: LetterFieldChanges[]}

/** Renders a document's template, and lists the steps that complete its layout. */
function startRendering({render}: Pick<Deps, 'render'>, view: string, model: object, stationery: Stationery) {
  const page = render(view, {...model, ...emptyLayoutModel, sheet: {...emptyLayoutModel.sheet, ...stationery}}, 'th')
  const {document, letterChanges = []} = model as EditedModel
  const steps: ((main: DocumentElement) => DocumentElement)[] = [
    (main) => applyLetterFieldChanges(main, letterChanges),
    numberReferencesAndEnclosures,
    formatLetterFooterAndDates,
    (main) => completeDocumentHead(main, {...stationery, urgency: document?.urgency}),
  ]
  return {page, steps}
}

/** Renders a document in the form in which it is archived. A document is Thai, whatever its reader's language. */
export function renderDocumentForArchive(...input: Parameters<typeof startRendering>): DocumentElement {
  const {page, steps} = startRendering(...input)
  return steps.reduce((main, step) => step(main), parseDocumentHtml(page))
}

/** Like `renderDocumentForArchive`, but lets other requests run between the steps, because a document can be long. */
export async function renderDocumentInSteps(...input: Parameters<typeof startRendering>): Promise<DocumentElement> {
  const {page, steps} = startRendering(...input)
  await yieldToEventLoop()
  let main = parseDocumentHtml(page)
  for (const step of steps) {
    await yieldToEventLoop()
    main = step(main)
  }
  await yieldToEventLoop()
  return main
}

const findEmblemId = (node: DocumentElement): string | undefined =>
  node.attributes['data-file'] ?? childElements(node).map(findEmblemId).find(Boolean)

/** Prepares a rendered or archived document for output: loads its emblem, repairs glyphs, and sets indents and digits. */
export async function prepareDocumentForOutput(
  deps: Deps,
  main: DocumentElement,
  thaiDigits: boolean,
): Promise<DocumentElement> {
  const emblemId = findEmblemId(main)
  const src = emblemId && (await loadEmblemDataUrl(deps, emblemId))
  const {'data-digits': _, ...attributes} = main.attributes
  const printable = replaceElements({...main, attributes}, (node) => {
    if (hasClass(node, 'emblem')) return src ? [{...node, attributes: {...node.attributes, src}}] : []
    if (hasClass(node, 'sign-line')) return [withUnbrokenCapacity(node)]
    // Drop empty paragraphs. At a page break, the last lines of text should move to the new page with the signature. An
    // empty paragraph would be moved in their place.
    if (hasClass(node, 'paper-text') && node.children.length === 0) return []
    const children = node.children.map((each) => (typeof each === 'string' ? replaceUnprintableCharacters(each) : each))
    return [withHangingIndent({...node, children})]
  })
  return thaiDigits ? withThaiDigits(printable) : printable
}
