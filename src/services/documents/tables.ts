import type {Day} from '#thai'
import type {Urgency} from './body.ts'

declare module '#core' {
  interface Database {
    issuedPaper: IssuedDocumentTable
    documentWording: WordingTable
    signedOriginal: SignedOriginalTable & ClosingBalance
  }
}

/** A document as it was issued. A corrected one is a further `edition`, with its reason. */
export type IssuedDocumentTable = {
  id: string
  /** The name of its `DocumentTemplate`. */
  kind: string
  subjectId: string
  edition: number
  issuedOn: Day
  reason: string | null
  /** 1 when it was issued before the program archived documents, and was rebuilt from the records of its day. */
  afterwards: number
  /** The view model, as programs read it. */
  model: string
  /** The elements of the sheet, from which the page and the Word file are made, and the hash of this text. */
  sheet: string
  hash: string
  /** `Named[]` */
  named: string
  recordedAt: string
  recordedByName: string
}

/** One version of a wording. Rows are only added. */
export type WordingTable = {
  id: string
  /** The `kind` of its `Wording`. */
  kind: string
  unitId: string
  /** The record whose document has this wording, or null for the unit's default. */
  subjectId: string | null
  /** Null restores the shipped wording for a unit, and the unit's wording for a document. */
  wording: string | null
  urgency: Urgency | null
  recordedAt: string
  recordedByName: string
}

/** What is known of the paper that was signed. `id` is that of the archived edition, or of an approval request. */
export type SignedOriginalTable = {
  id: string
  /** The number and date, for an edition that was archived before the registry numbered it. */
  letter: string | null
  signedOn: Day | null
  /** What the signer changed by hand, if anything. */
  signerChanges: string | null
  fileId: string | null
  version: number
}

/** What the signed copy of a periodic report carries forward. The amount is in satang. */
export type ClosingBalance = {closingOn: Day | null; closingCount: number | null; closingAmount: number | null}
