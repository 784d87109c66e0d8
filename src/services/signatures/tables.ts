import type {Office} from '#core'
import type {Json} from '#lib'
import type {Day} from '#thai'
import type {SigningCapacity} from './signer/signing-authority.ts'

declare module '#core' {
  interface Database {
    signature: SignatureTable
  }
}

/**
 * How a signature reached Mukda.
 * - `screen`: a record, or a step of an approval request, was signed on the page.
 * - `paper`: it was copied from paper, and its record or request shows it.
 * - `entry`: its record was entered from the signed paper. A panel on the record's page shows it.
 * - `original`: it is on a document that Mukda printed and archived.
 */
type SignatureSource = 'screen' | 'paper' | 'entry' | 'original'

/**
 * The closing balance of a signed periodic report, which the next report carries forward: its date, item count and
 * amount in satang.
 */
export type ClosingBalance = {closingOn: Day | null; closingCount: number | null; closingAmount: number | null}

/** One signature on one paper, or on one step of an approval request. */
export type SignatureTable = ClosingBalance & {
  id: string
  /** The type of signature, by which its handler is found. */
  act: string
  /** What was signed: an archived edition (`IssuedPaper`), an approval request (`Decision`) or a module's record. */
  subject: string
  subjectId: string
  partId: string | null
  unitId: string | null
  source: SignatureSource
  /** The date on the paper. Only an `original` can lack it, and then bears the date that was printed. */
  doneOn: Day | null
  paperNumber: string | null
  /** 1 if the number and date came after the edition was archived, and so are written into its blank when it is shown. */
  fillsBlank: number
  /** The signer's name. It is null for a paper whose signer does not matter, or whose name was written in by hand. */
  signer: string | null
  /** The signer's account ID or official ID. It is null, like `signerOffice`, if the signer is unverified. */
  signerId: string | null
  signerOffice: Office | null
  capacity: SigningCapacity | null
  mandateId: string | null
  /** The lines under the signature, starting with the name in brackets. */
  lines: Json<string[]> | null
  /** Null if the signer was not checked. */
  unverified: number | null
  comparedByName: string | null
  /** The IDs of the scans. Who may open a scan depends on the record that owns its file. */
  scans: Json<string[]>
  /** What the signer changed by hand, if anything. */
  signerChanges: string | null
  recordedOn: Day
  recordedAt: string
  recordedByName: string
  withdrawnOn: Day | null
  version: number
}

/** A signature that is known to have a date, as all have that are not of the source `original`. */
export type DatedSignature = SignatureTable & {doneOn: Day}

/** The date, number and signer written on a document. */
export type PaperDocumentDetails = Pick<DatedSignature, 'doneOn' | 'paperNumber' | 'signer'>

export type SignatureTarget = Pick<SignatureTable, 'act' | 'subject' | 'subjectId' | 'partId' | 'unitId'>
