// What the forms that correct and withdraw a signature need to know about the paper that bears it.

import type {Reader, Translate, Tx} from '#core'
import type {Message, Problem} from '#lib'
import type {Day, Lang} from '#thai'
import type {Ctx, Fields, FormPageOptions, LabelledDerivedValue, Upload, Widget} from '#web'
import type {SigningPolicy} from './signer/policy.ts'
import type {StatedSigner} from './signer/signature-block.ts'
import type {PaperDocumentDetails, SignatureTable, SignatureTarget} from './tables.ts'

/** What a correction can state. A scan that is removed is named in `wrongScans`. */
export type SignatureInput = StatedSigner &
  Pick<SignatureTable, 'doneOn' | 'paperNumber' | 'signerChanges'> & {
    scans: readonly Upload[]
    wrongScans: readonly string[]
    reason: string | null
  }

export const isCorrecting = ({signature, isStatedInRecord}: SignatureEditor): boolean =>
  Boolean(signature || isStatedInRecord)

export type SignatureEditor = {
  /** The stored signature. It is missing if the form records the signature for the first time. */
  signature: SignatureTable | undefined
  /** Set if the record's own columns name the signer. The form then asks for a reason even without a `signature` row. */
  isStatedInRecord?: boolean
  /** The signature's type, and what it belongs to. */
  target: SignatureTarget
  version: number
  /** The page that shows the paper, to which the forms lead back. */
  href: string
  /** The form's own address, if the editor needs query parameters to be loaded again. */
  action?: string
  /** Returns the name of that page, and a phrase that says which signature is meant. */
  describe(t: Translate, lang: Lang): Promise<{name: string; about: string}>
  /** The current values. The form has only the fields that are named here. */
  values: Partial<Omit<SignatureInput, 'scans' | 'wrongScans' | 'reason'>> & Record<string, unknown>
  /** Fields that only this paper has, and stricter forms of the common ones. */
  fields?: Fields
  suggest?(ctx: Ctx): Promise<object>
  /** Who may sign. Without a policy, the signer stays as it is. */
  power?: SigningPolicy | undefined
  /** Builds the signer field's widget, if `power` alone does not give it. */
  buildSignerWidget?(): Promise<Partial<Widget>>
  /** The date on which the signer's authority is checked, if it is not the stated or stored date. */
  findSigningDay?(input: Partial<SignatureInput>): Day
  /** Lists the scans that the user may remove. It is missing if the paper takes no scan. */
  listScans?(t: Translate): {id: string; name: string}[]
  /** Set if the paper has one scan, which a new scan replaces. */
  hasSingleScan?: boolean
  /** Whether an upload takes the place of a stored scan, which needs a reason. */
  replacesScan?(input: Partial<SignatureInput>): boolean
  callout?(t: Translate): Promise<FormPageOptions['callout']>
  check?(input: Partial<SignatureInput>): Promise<Problem[]> | Problem[]
  questions?(input: SignatureInput): Promise<Message[]>
  follows?(db: Reader, t: Translate): Promise<LabelledDerivedValue[]>
  /** Writes a changed date, number or signer into the record, before the signer is checked against that record. */
  correctRecord?(tx: Tx, paper: PaperDocumentDetails & StatedSigner): Promise<void> | undefined
  /** Stores the checked `changes` and the scans, and brings the paper's record or archive into line. */
  save(tx: Tx, changes: Partial<SignatureTable>, input: SignatureInput): Promise<void>
  withdrawal?: {
    /** The message key of the text that says what the withdrawal does. */
    lead: string
    /** The page to go to afterwards, if it is not `href`. */
    next?: string
    /** Returns the key of the message that says why the signature can no longer be withdrawn, or null. */
    findProblem?(): Promise<string | null>
    run(tx: Tx, reason: string): Promise<void>
  }
}
