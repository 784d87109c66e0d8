import type {Json} from '#lib'
import type {Day} from '#thai'
import type {Urgency} from './body.ts'
import type {LetterFieldChanges} from './layout/letter-fields.ts'

declare module '#core' {
  interface Database {
    issuedPaper: IssuedDocumentTable
    documentWording: WordingTable
    documentDraft: DocumentDraftTable
  }
}

/**
 * The archived copy of an issued document. Correcting the document adds a row with the next `edition` number and the
 * `reason` for the correction.
 */
export type IssuedDocumentTable = {
  id: string
  /** The name of its `DocumentTemplate`. */
  kind: string
  subjectId: string
  edition: number
  issuedOn: Day
  reason: string | null
  /**
   * 1 if the document was issued before Mukda had an archive, and was reconstructed from the records as of its date.
   */
  afterwards: number
  /** The view model as JSON. Modules read from it what the issued document said. */
  model: string
  /** `sheet` is the document's HTML, from which the page and the Word file are made. `hash` is its SHA-256. */
  sheet: string
  hash: string
  /** The people and units that the document names, as a JSON array of `NamedEntity`. */
  named: string
  recordedAt: string
  recordedByName: string
}

/**
 * One saved version of a document's custom text, or of a unit's default text for a document type. Each edit adds a row;
 * rows are never updated.
 */
export type WordingTable = {
  id: string
  /** The type of document that this text is for, matching `Wording.kind`. */
  kind: string
  unitId: string
  /** The record whose document has this wording, or null for the unit's default. */
  subjectId: string | null
  /**
   * The wording's text. Null resets a unit's default to the wording shipped with Mukda, or a document to its unit's
   * default.
   */
  wording: string | null
  urgency: Urgency | null
  recordedAt: string
  recordedByName: string
}

/**
 * What was chosen for one document beside its wording, and how its draft was printed. `chosenId` and `printedId` are new
 * IDs that serve as timestamps, so that they can be compared with the IDs of editions and wording versions.
 */
export type DocumentDraftTable = {
  id: string
  /** The name of the document's template. */
  kind: string
  subjectId: string
  unitId: string
  /** The ID of the `DocumentSigner` whom a person chose. */
  signerId: string | null
  chosenId: string | null
  /** The changes to the head and foot of each letter on the sheet. */
  letters: Json<LetterFieldChanges[]> | null
  /** The `Wording.kind` of the printed draft. */
  wordingKind: string | null
  printedId: string | null
  /** The signer whom the latest printout named, until that draft is archived. */
  printedSignerId: string | null
  /** The `hashDocumentText` of the latest copy for signing, until that draft is archived. */
  printedHash: string | null
  /** The hash and the `BuiltDocument.changing` of each day's last copy for signing, until that draft is archived. */
  printedContent: Json<Record<Day, {hash: string; content: object}>> | null
  /** When the draft was last printed for signing. It is out for signature while it has a `printedHash`. */
  copyPrintedAt: string | null
  copyPrintedOn: Day | null
}
