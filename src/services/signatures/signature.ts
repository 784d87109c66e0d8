// The handler with which a module describes one type of signature.

import {
  type Ability,
  type Caller,
  type Deps,
  listDeclaredDocuments,
  type Module,
  type Reader,
  type Translate,
  type Tx,
} from '#core'
import {type Message, readJson} from '#lib'
import type {LabelledDerivedValue, Upload} from '#web'
import type {SignatureEditor} from './signature-editor.ts'
import type {SignerCheckContext, SigningPolicy} from './signer/policy.ts'
import type {StatedSigner} from './signer/signature-block.ts'
import type {DatedSignature, PaperDocumentDetails, SignatureTable} from './tables.ts'

declare module '#core' {
  interface Permissions {
    /**
     * Permissions on actions that were done on paper and entered later. `inspect` lets a user see the entry delay even
     * for secret records. `compare` lets a user check someone else's entry against its scan.
     */
    PaperRecord: 'list' | 'inspect' | 'compare'
  }
  interface DocumentDeclaration {
    /**
     * The handlers for the document's signatures that can be copied from paper. The keys, such as
     * `agreement-signed`, are stored in the database.
     */
    paper?: Record<string, () => Promise<SignatureHandler>>
  }
}

export type ScannedPaper = PaperDocumentDetails & {scans: readonly Upload[]}

/** The record that a signature belongs to. `partId` identifies a row within the record, such as an edition of a plan. */
export type PaperEntryTarget = Pick<SignatureTable, 'subjectId' | 'unitId'> & {partId?: string | null}

/** Describes one type of signature. A module declares it with its document. */
export type SignatureHandler = {
  /** The message key that describes the act, such as 'Signed by both sides'. */
  label: string
  /**
   * The type of record that the paper document concerns, as named in permissions. Anyone who may read that record can
   * also see the document's entry and scans.
   */
  subject: string
  /** Returns a more specific `label` for one record. The label must not reveal the record's content. */
  labelOf?(deps: Pick<SignerCheckContext, 'db' | 'modules'>, subjectId: string): Promise<string | undefined>
  /**
   * Returns the document's title for the monthly list of paper documents, so that the signer can recognise it. Note
   * that the user who prints the list may have no access to the record.
   */
  titleOf?(deps: Deps, entry: DatedSignature, t: Translate): Promise<string | undefined>
  /**
   * Returns the signing policy: who may sign the paper document, and who has a personal interest in it. Every action
   * with a signer needs a policy, either declared here or passed in when the action is recorded.
   */
  power?(typing: SignerCheckContext, on: PaperEntryTarget): Promise<SigningPolicy>
  /**
   * When a second user verifies a paper entry against its scan, the check belongs to the record in
   * `SigningPolicy.about`. This returns whether the caller may read that record. Implement it only for unregistered
   * record types, which have no standard access check.
   */
  readsAbout?(deps: Deps, caller: Caller, id: string): Promise<boolean>
  /**
   * Returns whether the user maintains the record and so may correct or withdraw this entry. Omitted if the module has
   * its own forms for that.
   */
  mayKeep?(db: Reader, ability: Ability, entry: DatedSignature): Promise<boolean>
  /** Returns the questions that the user must confirm before the corrected details are saved. */
  questions?(db: Reader, entry: DatedSignature, facts: PaperDocumentDetails): Promise<Message[]>
  /** Locks the record and writes the corrected facts into it. @throws Refusal invalid at `doneOn`; conflict */
  correct?(tx: Tx, entry: DatedSignature, facts: PaperDocumentDetails & StatedSigner, deps: Deps): Promise<void>
  /**
   * Undoes an action that was entered from a signed paper, such as an approval. Locks the affected record and restores
   * its earlier state.
   * @throws Refusal conflict, saying what to undo first
   */
  withdraw?(tx: Tx, entry: DatedSignature, reason: string, deps: Deps): Promise<void>
  /** The parts of the signed text, each with the form that corrects a copying error in it. */
  parts?(db: Reader, entry: DatedSignature, t: Translate): Promise<{label: string; href: string}[]>
  /**
   * Lists the values that are derived from this paper entry. Before a correction or withdrawal is saved, the user is
   * shown which of these values would change.
   */
  follows?(db: Reader, entry: DatedSignature, t: Translate): Promise<LabelledDerivedValue[]>
  /**
   * Describes how a stored signature is corrected and withdrawn, in place of `mayKeep` and the hooks after it. It is needed
   * for a signature that is not of the source `entry`.
   * @throws Refusal not-found, forbidden
   */
  loadEditor?(deps: Deps, caller: Caller, signature: SignatureTable): Promise<SignatureEditor> | undefined
}

export const findSignatureHandler = (modules: readonly Module[], act: string): Promise<SignatureHandler> | undefined =>
  listDeclaredDocuments(modules)
    .find(({paper}) => paper?.[act])
    ?.paper?.[act]?.()

export async function loadSignatureHandler(modules: readonly Module[], act: string): Promise<SignatureHandler> {
  const handler = await findSignatureHandler(modules, act)
  if (!handler) throw new Error(`no module declares the act ${act}`)
  return handler
}

export async function loadPaperEntryLabel(
  deps: Pick<SignerCheckContext, 'db' | 'modules'>,
  {act, subjectId}: Pick<SignatureTable, 'act' | 'subjectId'>,
) {
  const {label, labelOf} = await loadSignatureHandler(deps.modules, act)
  return (await labelOf?.(deps, subjectId)) ?? label
}

export const buildSignatureEvent = (
  verb: string,
  {subject, subjectId, unitId}: Pick<SignatureTable, 'subject' | 'subjectId' | 'unitId'>,
) => ({type: `paper.record.${verb}`, subject, subjectId, unitId})

export const parseScanIds = (signature: Pick<SignatureTable, 'scans'> | undefined): string[] =>
  signature ? readJson(signature.scans) : []

export const signaturePath = (id: string): string => `/signatures/${id}`
