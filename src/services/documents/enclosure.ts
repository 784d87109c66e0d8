// Prepares documents for sending outside Mukda as files, such as email attachments.
import type {Deps, Reader} from '#core'
import type {Day} from '#thai'
import {type DocumentElement, elementsIn, hasClass, isMarked, textOf} from './elements.ts'
import {readArchivedModel} from './frozen-content.ts'
import {type Imprint, imprintOf} from './imprint.ts'
import {editionOf, editionsOf} from './issued.store.ts'
import {blankStationery, defaultsToThaiDigits, printableSheet, renderSheet} from './layout/stationery.ts'
import {originalOf} from './original/original.store.ts'
import {mayOpenScan, numbersIn, withOriginalFacts} from './original/original.ts'
import {readSheet, written} from './sheet-html.ts'
import {type DocumentPage, wordFile} from './show-document.ts'
import {documentTemplates} from './template.ts'
import {type Fill, filled, passagesIn, readBy} from './withheld.ts'

export type Enclosure = {
  title: string
  main: DocumentElement
  imprint?: Imprint | null
  issuedOn?: Day
  /** The registry's number and the mark of urgency, as the head shows them. */
  number?: string | undefined
  urgency?: string | undefined
  /** Some passages are withheld from this copy. */
  isRedacted?: boolean
  /**
   * The signed original of an archived document. A private original has no `scanId`. The scans of an approval request
   * are never used, because they include the internal routing slip.
   */
  original?: {scanId: string | null; isPrivate: boolean; isChanged: boolean}
}

const urgencyMarksIn = (node: DocumentElement): string[] =>
  hasClass(node, 'urgency') ? [textOf(node)] : elementsIn(node).flatMap(urgencyMarksIn)

/** Whether an enclosure has a confidentiality marking. */
export const isSecret = ({main}: Enclosure): boolean => isMarked(main)

/** Returns the number of a document's latest archived edition, or 0 if it has not been issued. */
export const lastEdition = async (db: Reader, kind: string, id: string): Promise<number> =>
  (await editionsOf(db, kind, id)).at(-1)?.edition ?? 0

/** Loads the view model of a document's latest archived edition, or null if it has not been issued. */
export async function lastModel<Model>(db: Reader, kind: string, id: string): Promise<Model | null> {
  const edition = await lastEdition(db, kind, id)
  return edition === 0 ? null : (readArchivedModel((await editionOf(db, kind, id, edition)).model) as Model)
}

type Reading = {may?: (what: string) => boolean; fill?: Fill; withSeal?: boolean}

/**
 * Loads the latest edition of an issued document as an enclosure. A withheld passage appears only if `may` allows it or
 * `fill` supplies its text.
 */
export async function issuedEnclosure(
  deps: Deps,
  kind: string,
  id: string,
  {may = () => false, fill = {}, withSeal = false}: Reading = {},
): Promise<Enclosure> {
  const row = await editionOf(deps.db, kind, id, await lastEdition(deps.db, kind, id))
  const {title} = readArchivedModel(row.model) as DocumentPage
  const sheet = filled(row.sheet, fill, written)
  const original = await originalOf(deps.db, row.id)
  const main = withOriginalFacts(readSheet(readBy(sheet, may)), original)
  const template = (await documentTemplates(deps)).find(({name}) => name === kind)
  const isPrivate = !template || !mayOpenScan(template, row, null)
  const imprint = await imprintOf(deps, row, main, {site: deps.config.mail?.site, withSeal})
  return {
    title: readBy(filled(title, fill), may),
    main,
    imprint,
    issuedOn: row.issuedOn,
    number: numbersIn(main)[0]?.trim(),
    urgency: urgencyMarksIn(main)[0],
    isRedacted: passagesIn(sheet).some(({name}) => !may(name)),
    original: {
      scanId: isPrivate ? null : (original?.fileId ?? null),
      isPrivate,
      isChanged: Boolean(original?.signerChanges),
    },
  }
}

/** Renders an enclosure from a view model, for a document that is stored with its record instead of in the archive. */
export const drawnEnclosure = (deps: Pick<Deps, 'render'>, view: string, model: DocumentPage): Enclosure => ({
  title: model.title,
  main: renderSheet(deps, view, model, blankStationery),
})

/** Makes the Word file of an enclosure, with the emblem and the digits that its print page has by default. */
export async function enclosureInWord(deps: Deps, {title, main, imprint, issuedOn}: Enclosure): Promise<Buffer> {
  const thaiDigits = await defaultsToThaiDigits(deps.db, main, issuedOn ?? deps.clock.today())
  return wordFile(deps, await printableSheet(deps, main, thaiDigits), title, imprint)
}
