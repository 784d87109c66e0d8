// Types for actions that are entered in Mukda after they happened, usually from a paper document: the handler that a
// module declares, and the stored entry.
//
// To add an action that is recorded from paper (see `modules/performance/agreement/from-paper.actions.ts`):
// - Declare every date on which something was done with `field.actDay()`, so that a past date is listed for the
//   auditors. An import, or a form with `handle`, must call `logBackdatedActionForAuditors` itself.
// - Build the form with `commonPaperRecordFields` and `recordActionDoneOnPaper`. A document that has an approval route
//   uses `paperApprovalFields`, and `submitForApproval` with `earlier`.
// - Declare a `PaperActionHandler` in the document's `paper`. `signer.ts` explains its `power`.
// - Implement `mayKeep`, `correct` and `withdraw`, for which this service provides the forms. To allow the correction
//   of transcription errors, declare the draft's forms through `withTextCorrection` and list them in `parts`.
// - Render `loadRecordPanels` on the record's page.
import {
  type Ability,
  type Caller,
  type Deps,
  listDeclaredDocuments,
  type Module,
  type Office,
  type Reader,
  type Translate,
  type Tx,
} from '#core'
import {type Json, type Message, readJson} from '#lib'
import type {Day} from '#thai'
import type {LabelledDerivedValue, Upload} from '#web'
import type {SignerCheckContext, SigningPolicy} from './signer.ts'

/**
 * The database row for an action that was done on paper or entered after its date.
 * - `act` is the type of action: a key of a document's `paper` or of `lateActs`, or the event type of an ordinary form.
 * - `scans` holds file ids as JSON.
 * - `fromPaper` is 0 for an entry that appears in lists but not on its record's page.
 * - `signerId` is the signer's account id or official id.
 * - `unverified` is null if an earlier release did not check the signer.
 */
export type PaperRecordTable = {
  id: string
  act: string
  subject: string
  subjectId: string
  partId: string | null
  unitId: string | null
  fromPaper: number
  doneOn: Day
  paperNumber: string | null
  signer: string | null
  signerId: string | null
  signerOffice: Office | null
  unverified: number | null
  comparedByName: string | null
  scans: Json<string[]>
  recordedOn: Day
  recordedAt: string
  recordedByName: string
  withdrawnOn: Day | null
  version: number
}

declare module '#core' {
  interface Database {
    paperRecord: PaperRecordTable
  }
  interface Permissions {
    /**
     * Permissions on actions that were done on paper and entered later. `inspect` lets a user see the entry delay even
     * for secret records. `compare` lets a user check someone else's entry against its scan.
     */
    PaperRecord: 'list' | 'inspect' | 'compare'
  }
  interface DocumentDeclaration {
    /**
     * The handlers for the document's actions that can be done on paper and entered later. The keys, such as
     * `agreement-signed`, are stored in the database.
     */
    paper?: Record<string, () => Promise<PaperActionHandler>>
  }
  interface Module {
    /** The actions without a document whose past dates `logBackdatedActionForAuditors` lists. The keys are stored. */
    lateActs?: Record<string, Pick<PaperActionHandler, 'label' | 'subject'>>
  }
}

/** The date, number and signer written on a document. */
export type PaperDocumentDetails = Pick<PaperRecordTable, 'doneOn' | 'paperNumber' | 'signer'>

export type ScannedPaper = PaperDocumentDetails & {scans: readonly Upload[]}

/**
 * The record to which an action done on paper belongs. `partId` identifies a row within the record, such as one step of
 * an approval request.
 */
export type PaperEntryTarget = Pick<PaperRecordTable, 'subjectId' | 'unitId'> & {partId?: string | null}

export type PaperActionHandler = {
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
  titleOf?(deps: Deps, entry: PaperRecordTable, t: Translate): Promise<string | undefined>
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
  mayKeep?(db: Reader, ability: Ability, entry: PaperRecordTable): Promise<boolean>
  /** Returns the questions that the user must confirm before the corrected details are saved. */
  questions?(db: Reader, entry: PaperRecordTable, facts: PaperDocumentDetails): Promise<Message[]>
  /** Locks the record and writes the corrected facts into it. @throws Refusal invalid at `doneOn`; conflict */
  correct?(tx: Tx, entry: PaperRecordTable, facts: PaperDocumentDetails, deps: Deps): Promise<void>
  /**
   * Undoes an action that was entered from a signed paper, such as an approval. Locks the affected record and restores
   * its earlier state.
   * @throws Refusal conflict, saying what to undo first
   */
  withdraw?(tx: Tx, entry: PaperRecordTable, reason: string, deps: Deps): Promise<void>
  /** The parts of the signed text, each with the form that corrects a copying error in it. */
  parts?(db: Reader, entry: PaperRecordTable, t: Translate): Promise<{label: string; href: string}[]>
  /**
   * Lists the values that are derived from this paper entry. Before a correction or withdrawal is saved, the user is
   * shown which of these values would change.
   */
  follows?(db: Reader, entry: PaperRecordTable, t: Translate): Promise<LabelledDerivedValue[]>
}

export const findPaperActionHandler = async (
  modules: readonly Module[],
  name: string,
): Promise<PaperActionHandler | undefined> =>
  listDeclaredDocuments(modules)
    .find(({paper}) => paper?.[name])
    ?.paper?.[name]?.() ?? modules.find(({lateActs}) => lateActs?.[name])?.lateActs?.[name]

export async function loadPaperActionHandler(modules: readonly Module[], name: string): Promise<PaperActionHandler> {
  const handler = await findPaperActionHandler(modules, name)
  if (!handler) throw new Error(`no module declares the act ${name}`)
  return handler
}

export async function loadPaperEntryLabel(
  deps: Pick<SignerCheckContext, 'db' | 'modules'>,
  {act, subjectId}: PaperRecordTable,
) {
  const {label, labelOf} = await loadPaperActionHandler(deps.modules, act)
  return (await labelOf?.(deps, subjectId)) ?? label
}

export const buildPaperEntryAuditEvent = (verb: string, {subject, subjectId, unitId}: PaperRecordTable) => ({
  type: `paper.record.${verb}`,
  subject,
  subjectId,
  unitId,
})

export const parseScanIds = ({scans}: PaperRecordTable): string[] => readJson(scans)

export const lateEntriesPath = '/recorded-later'
export const entriesSignedByMePath = `${lateEntriesPath}/mine`
export const monthlySignatureSheetPath = `${lateEntriesPath}/print`
export const paperEntryPath = (id: string): string => `${lateEntriesPath}/${id}`
