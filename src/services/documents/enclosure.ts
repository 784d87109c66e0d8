// Prepares documents for sending outside Mukda as files, such as email attachments.
import type {Deps, Reader} from '#core'
import type {Day} from '#thai'
import {loadEditionApprovals} from './edition-approval.ts'
import {parseArchivedDocumentViewModel} from './frozen-content.ts'
import {buildDocumentVerificationMark, type DocumentVerificationMark} from './imprint.ts'
import {listDocumentEditions, loadDocumentEdition} from './issued.store.ts'
import type {ComposedDocument} from './layout/compose.ts'
import {layOutDocument} from './layout/layout-thread.ts'
import type {LetterFieldChanges} from './layout/letter-fields.ts'
import {blankStationery, defaultsToThaiDigits, loadDocumentOutput, renderSheet} from './layout/stationery.ts'
import {findSignedOriginal} from './original/original.store.ts'
import {canOpenEditionScan} from './original/original.ts'
import {escapeDocumentHtmlText} from './sheet-html.ts'
import type {DocumentPage} from './show-document.ts'
import {loadDocumentTemplates} from './template.ts'
import {fillRestrictedPassages, listWithheldPassages, type RestrictedPassageTexts, redactPassages} from './withheld.ts'
import {buildOfficeWordFile} from './word/word-thread.ts'

export type Enclosure = {
  title: string
  /** A document with a place for a signature is marked as an unsigned copy. */
  document: ComposedDocument
  imprint?: DocumentVerificationMark | null
  issuedOn?: Day
  /** The document's registry number and urgency marking, as printed in its letterhead. */
  number?: string | undefined
  urgency?: string | undefined
  /** The addressee that a letter names. */
  to?: string | undefined
  /** A letter's subject, if its author changed the proposed one. */
  editedSubject?: string | undefined
  /** Some passages are withheld from this copy. */
  isRedacted?: boolean
  /**
   * Details of the signed paper original of an archived document. `scanId` is null if the scan is restricted
   * (`isPrivate`). Scans attached to an approval request are never used here, because they include the internal routing
   * slip.
   */
  original?: {scanId: string | null; isPrivate: boolean; isChanged: boolean}
}

/** Whether an enclosure has a confidentiality marking. */
export const isSecretEnclosure = ({document}: Enclosure): boolean => document.isSecret

/** Returns the number of a document's latest archived edition, or 0 if it has not been issued. */
export const findLastEditionNumber = async (db: Reader, kind: string, id: string): Promise<number> =>
  (await listDocumentEditions(db, kind, id)).at(-1)?.edition ?? 0

/** Loads the view model of a document's latest archived edition, or null if it has not been issued. */
export async function loadLastEditionModel<Model>(db: Reader, kind: string, id: string): Promise<Model | null> {
  const edition = await findLastEditionNumber(db, kind, id)
  return edition === 0
    ? null
    : (parseArchivedDocumentViewModel((await loadDocumentEdition(db, kind, id, edition)).model) as Model)
}

type EnclosureOptions = {
  may?: (what: string) => boolean
  fill?: RestrictedPassageTexts
  withholdsOnce?: boolean
  withSeal?: boolean
}

/**
 * Loads the latest edition of an issued document, to enclose it with another document. Restricted passages are hidden
 * by default. One is shown only if the `may` callback allows it or `fill` supplies its text.
 */
export async function loadIssuedEnclosure(
  deps: Deps,
  kind: string,
  id: string,
  {may = () => false, fill = {}, withholdsOnce, withSeal = false}: EnclosureOptions = {},
): Promise<Enclosure> {
  const row = await loadDocumentEdition(deps.db, kind, id, await findLastEditionNumber(deps.db, kind, id))
  const {title, letterChanges} = parseArchivedDocumentViewModel(row.model) as DocumentPage & {
    letterChanges?: LetterFieldChanges[]
  }
  const editedSubject = letterChanges?.[0]?.subject
  const sheet = fillRestrictedPassages(row.sheet, fill, escapeDocumentHtmlText)
  const original = await findSignedOriginal(deps.db, row.id)
  const redacted = redactPassages(sheet, may, withholdsOnce ? new Set() : undefined)
  const approval = (await loadEditionApprovals(deps, kind, id)).get(row.id)
  const document = await layOutDocument({sheet: {html: redacted, original}, approval, copy: 'unsigned'})
  const template = (await loadDocumentTemplates(deps)).find(({name}) => name === kind)
  const isPrivate = !template || !canOpenEditionScan(template, row, null)
  const imprint = await buildDocumentVerificationMark(deps, row, {
    site: deps.config.mail?.site,
    withSeal,
    isSecret: document.isSecret,
  })
  return {
    title: editedSubject ?? redactPassages(fillRestrictedPassages(title, fill), may),
    document,
    to: document.letters[0]?.to,
    editedSubject,
    imprint,
    issuedOn: row.issuedOn,
    number: document.registryNumber,
    urgency: document.urgency,
    isRedacted: listWithheldPassages(sheet).some(({name}) => !may(name)),
    original: {
      scanId: isPrivate ? null : (original?.fileId ?? null),
      isPrivate,
      isChanged: Boolean(original?.signerChanges),
    },
  }
}

/** Renders an enclosure from a view model, for a document that is stored with its record instead of in the archive. */
export const renderEnclosure = async (
  deps: Pick<Deps, 'render'>,
  view: string,
  model: DocumentPage,
): Promise<Enclosure> => ({
  title: model.title,
  document: await layOutDocument({sheet: renderSheet(deps, view, model, blankStationery), copy: 'unsigned'}),
})

/** Makes the Word file of an enclosure, with the emblem and the digits that its print page has by default. */
export async function convertEnclosureToWord(
  deps: Deps,
  {title, document, imprint, issuedOn}: Enclosure,
): Promise<Buffer> {
  const thaiDigits = await defaultsToThaiDigits(deps.db, document.digits, issuedOn ?? deps.clock.today())
  return buildOfficeWordFile(deps, await loadDocumentOutput(deps, document, thaiDigits), title, imprint)
}
