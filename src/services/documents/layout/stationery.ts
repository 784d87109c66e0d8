// Applies the office's address, telephone, emblem and digits to its documents.

import type {Deps, Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {DocumentBody} from '../body.ts'
import type {DocumentElement} from '../elements.ts'
import {currentEmblemId, loadEmblemDataUrl} from '../emblem/emblem.store.ts'
import {type ComposedDocument, layOutRenderedSheet, type RenderedSheet} from './compose.ts'
import type {LetterFieldChanges} from './letter-fields.ts'
import type {DocumentOutput} from './output.ts'

/** Empty layout values, for rendering a sheet outside a request, as when it is archived. */
export const emptyLayoutModel = {
  layout: {lang: 'th', product: '', saved: false, formPage: null, maxTextMegabytes: 1, clockLeap: null},
  sheet: {
    word: '',
    digits: {label: '', href: ''},
    notes: [],
    actions: [],
    imprint: null,
    address: '',
    phone: '',
  },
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
export const defaultsToThaiDigits = async (db: Reader, stored: string | undefined, day: Day): Promise<boolean> =>
  stored ? stored === 'thai' : usesThaiDigits(db, day)

type EditedModel = {document?: Partial<DocumentBody> | null; letterChanges?: LetterFieldChanges[]}

/** Renders a document's template. A document is Thai, whatever its reader's language. */
export function renderSheet(
  {render}: Pick<Deps, 'render'>,
  view: string,
  model: object,
  stationery: Stationery,
): RenderedSheet {
  const html = render(view, {...model, ...emptyLayoutModel, sheet: {...emptyLayoutModel.sheet, ...stationery}}, 'th')
  const {document, letterChanges = []} = model as EditedModel
  return {html, letterChanges, head: {...stationery, urgency: document?.urgency}}
}

/** Renders a document in the form in which it is archived. */
export const renderDocumentForArchive = (...input: Parameters<typeof renderSheet>): DocumentElement =>
  layOutRenderedSheet(renderSheet(...input))

/** Loads the emblem that a composed document refers to. */
export async function loadDocumentOutput(
  deps: Deps,
  {json, emblemId}: ComposedDocument,
  thaiDigits: boolean,
): Promise<DocumentOutput> {
  return {json, emblem: (emblemId && (await loadEmblemDataUrl(deps, emblemId))) || null, thaiDigits}
}
