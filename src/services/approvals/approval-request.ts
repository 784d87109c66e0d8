// An approval request: what a module provides for it, and the document format that all requests share.
//
// To add a type of approval request, declare an `ApprovalKind` as a document's `approval`, and grant
// `approvalSubmitterPermissions` by document type and unit. Signers are checked with ordinary ability rules, even if
// they sign by delegation or have no account. A document that is approved once a year declares a `YearlyDocument`, from
// which its submission, amendment and approval on paper follow.
//
// If the record's files can show more than a reader may see, define `hidesFiles` of the `RecordKind`. If a rule can
// report that the proposed document is not yet signed, list the rule in the document's `awaitedBy`, so that the signer
// is not warned of it.

import type {Ability, Caller, Deps, Office, Reader, Translate, Tx} from '#core'
import type {Message} from '#lib'
import type {
  DocumentAuthorGuard,
  DocumentBlock,
  DocumentBody,
  DocumentCell,
  DocumentNote,
  DocumentTemplate,
  DocumentViewAndModel,
  PendingDocument,
  SignatureBlock,
  Wording,
} from '#services/documents'
import type {DocumentInterestedParties, SignerCheckContext} from '#services/signatures'
import {type Day, type Lang, parseTextIntoBlocks} from '#thai'
import type {Fact, LabelledDerivedValue} from '#web'
import type {RequestFacts} from './facts.ts'
import type {RecordNumbering} from './record-numbering.ts'

export {type DocumentBlock, type DocumentBody, toBlockViews, toDocumentView} from '#services/documents'

export type ApprovalRequest = {
  /** The unit that the request belongs to; it determines who may decide. */
  unitId: string
  unitName: string
  /** The document's subject line (เรื่อง). */
  title: string
  /**
   * The amount in satang, or null if the request is not about money. A delegate may decide only up to their amount
   * limit.
   */
  amount: number | null
  document: DocumentBody
  /** The wording template that makes `document` editable before it is submitted. `buildBodyFromStandardWording` returns both fields. */
  wording?: Wording | undefined
  /**
   * The values that the title and the text state, which are stored at submission and compared with the records. Each
   * placeholder of `wording` that is a phrase counts without being listed. Set a placeholder that holds Mukda's own
   * words to undefined, or to a `codedFact`.
   */
  facts: RequestFacts
  /** The text that today's records give, if `document` is a copy that the record saved at submission. */
  redrawn?: DocumentBody
  /** The action requested of the final approver. If omitted, the request asks for approval. */
  asks?: 'information' | 'orders'
  /** The names of people and units in the document, by id. Left out where none of these names can change. */
  names?: Readonly<Record<string, string>>
  /**
   * The name of the text to be approved, such as "draft announcement". If set, that text is printed between a standard
   * opening and closing that ask for approval. This overrides `ApprovalKind.covers`, for types in which only some
   * requests need that layout.
   */
  covers?: string
}

/**
 * Creates a lookup that keeps the names of people and units as they were when a document was submitted, so that a later
 * renaming does not count as a change to the document. `say(id, currentName)` returns the name stored at submission, or
 * else the current name. `usedNames` collects the returned names for storing.
 */
export function createSubmittedNameLookup(frozen: ApprovalRequest['names'] = {}) {
  const usedNames: Record<string, string> = {}
  const frozenName = (id: string, nameNow: string): string => {
    // Only one name is stored per id, so a unit that appears twice in a document has the same name in both places.
    const name = frozen[id] ?? usedNames[id] ?? nameNow
    usedNames[id] = name
    return name
  }
  return {say: frozenName, usedNames}
}

/**
 * One step of an approval route. The kind `signature` is one party's signature on a document that all parties sign,
 * such as an agreement.
 */
export type RouteStep = {office: Office; kind: 'opinion' | 'signature' | 'decision'}

/**
 * An approval route, lowest office first. The last step gives the decision or the final signature. `label` is a message
 * key.
 */
export type ApprovalRouteTemplate = {id: string; label: string; steps: RouteStep[]}

/**
 * The action requested of an approver. The final approver normally decides, but for a report either takes note
 * (`information`) or gives the proposed orders (`orders`).
 */
export type RequestedApproverAction = RouteStep['kind'] | NonNullable<ApprovalRequest['asks']>

export type ApprovalEndState = 'approved' | 'noted' | 'ordered' | 'rejected' | 'returned' | 'recalled'

/**
 * The result of an approval request. `on` is the date of the final signature. `office` is the position that decided,
 * such as governor, even if a deputy signed on its behalf.
 */
export type ApprovalResult = {
  decisionId: string
  state: ApprovalEndState
  on: Day
  office: Office | null
  words: string | null
  /** The signature of the last person who signed the request. It is missing if the request was recalled. */
  signatureId?: string | null
  /**
   * The document's number in the correspondence register, if the user entered it while recording a signature made on
   * paper.
   */
  letter?: string | null | undefined
}

/** A corrected signer of an approved request. `on` is the date of the signature. */
export type SignerCorrection = {decisionId: string; on: Day; from: SignatureBlock; to: SignatureBlock; reason: string}

type FrozenText = {document: DocumentBody; names: ApprovalRequest['names']}
type SubmittedRequest = FrozenText & {subjectId: string; proposedOn: Day}
/**
 * `mask` hides protected names, such as a complainant's, in approvers' comments. `mayRead` says whether the user may
 * read the masked comments, and is true only for users allowed to see those names. Anyone else could confirm a guessed
 * name by writing it in a comment and seeing it masked.
 */
type RemarkFilter = {mask(text: string): string; mayRead: boolean}

/** The submitter's choice of route, note and date. Without `proposedOn`, the request is dated today. */
export type ApprovalSubmissionInput = {route: string | null; note: string | null; proposedOn?: Day | null | undefined}

/**
 * Defines one type of approval request, such as the annual audit plan. Modules register their types in
 * `Module.documents`.
 */
export type ApprovalKind = {
  /** The message key of the request type's name. */
  label: string
  /** The permission subject name of the record that the request is about. */
  subject: string
  /**
   * The key of the action that records this document as signed on paper. Set it if one record has several documents to
   * sign. The approval request then omits the 'recorded from paper' notices of the other documents.
   */
  paperAct?: string
  /** The available approval routes. The first is the default. */
  routes: [ApprovalRouteTemplate, ...ApprovalRouteTemplate[]]
  href(subjectId: string): string
  /**
   * Builds the request's document from the record's current data. `names` holds the names of people and units as they
   * were at submission. `isCopy` means that the document was signed on paper earlier and is only now being entered, so
   * it must not describe today's situation. Returns null if the record does not exist.
   */
  draw(
    db: Reader,
    subjectId: string,
    names?: ApprovalRequest['names'],
    isCopy?: boolean,
  ): Promise<ApprovalRequest | null>
  /**
   * Lists the record's calculated figures that are out of date because their source records have changed. Comparing the
   * document's facts with the submitted facts would not reveal these. A request type that implements this hook must
   * itself track any amendments that become necessary.
   */
  outdated?(deps: Deps, db: Reader, subjectId: string): Promise<Message[]>
  /**
   * Lists the changes since submission that `facts` cannot show, because finding them needs `deps` or the signature
   * date `on`. Everyone who can read the request sees the list.
   */
  drifted?(deps: Deps, db: Reader, request: SubmittedRequest, on: Day): Promise<Message[]>
  /**
   * Submits the record with the module's own checks. An outdated request is updated by recalling it and then calling
   * this.
   * @returns the new request's id
   */
  propose?(tx: Tx, deps: Deps, subjectId: string, input: ApprovalSubmissionInput): Promise<string>
  /**
   * An outdated approval request is normally updated by recalling it and calling `propose`. Implement this to replace
   * both steps if the record must be recalculated first.
   * @returns the path to redirect to
   */
  proposeAnew?(tx: Tx, deps: Deps, subjectId: string, input: ApprovalSubmissionInput): Promise<string>
  /**
   * Returns the earliest date that the request may bear. This is the latest date that its document reports on, such as
   * the date of its figures.
   */
  earliestDay?(db: Reader, subjectId: string): Promise<Day | null | undefined>
  /** Updates a record that stores the date of its proposal, after that date was corrected. */
  redate?(tx: Tx, subjectId: string, proposedOn: Day): Promise<void>
  /**
   * Checks that the user may submit the record. If this is defined, such users can edit the document's wording, except
   * while a request is awaiting approval.
   */
  requireAuthor?: DocumentAuthorGuard
  /**
   * If true, the memorandum is from the head of the request's unit. Otherwise it shows the submitter's own position and
   * unit.
   */
  isFromUnitHead?: boolean
  /**
   * The name of the submitted document, such as 'ร่างประกาศ' (draft announcement). Set it if the document contains no
   * request for approval. The printed memorandum then makes that request in a standard opening and closing.
   */
  covers?: string
  /** The classification printed at the top and bottom of every page, such as 'ลับ' (confidential). */
  secrecy?: string
  /** Whether this record is confidential, for a request type in which only some records are. */
  isSecret?(db: Reader, subjectId: string): Promise<boolean>
  /** Returns the request's text without the parts that the user may not see, or null if nothing has to be hidden. */
  redacted?(db: Reader, ability: Ability, subjectId: string, frozen: FrozenText): Promise<DocumentBody | null>
  /**
   * Restricts the scans of a document that may show a protected name, such as a complainant's. Returns the IDs of the
   * accounts that may currently open the scans, or 'all' if no restriction applies to this user.
   */
  scanReaders?(deps: {db: Reader; clock: Deps['clock']}, ability: Ability, subjectId: string): Promise<string[] | 'all'>
  /**
   * Set if the record has protected names, such as a complainant's, that must be masked in approvers' comments and
   * reasons. `help` is the message key of the comment field's help text.
   */
  remarks?: {
    help: string
    filter(deps: {db: Reader; keys: Deps['keys']}, ability: Ability, subjectId: string): Promise<RemarkFilter>
  }
  /**
   * Returns extra details to print after the memorandum's opening. They are loaded on each use instead of being stored
   * with the request, because they may have to be withheld later.
   */
  particulars?(db: Reader, ability: Ability, request: {id: string; subjectId: string}): Promise<DocumentBlock[]>
  /**
   * Summarises a pending approval request for users of the English interface. Everyone who can read the document sees
   * the summary, so it must not reveal anything that the document does not.
   */
  summarise?(db: Reader, subjectId: string, t: Translate): Promise<Fact[]>
  /** The template of the document that is archived when the request is approved or noted. */
  printed?: DocumentTemplate
  /** Lists the documents that are signed with the request but archived later, such as orders that await a number. */
  archivedLater?(db: Reader, subjectId: string): Promise<PendingDocument[]>
  /**
   * Returns the record's own document number, if the record itself is the memorandum being approved. That number is
   * printed unless another was entered for the approval request.
   */
  memorandumNumber?(db: Reader, subjectId: string): Promise<string | null>
  /**
   * Returns whether the signer made handwritten changes to the order; this is recorded when the order is numbered. If
   * so, the printed approval request mentions them. Used only by request types that have no `printed` template.
   */
  isChangedBySigner?(db: Reader, subjectId: string): Promise<boolean>
  /** Set if the module numbers the approved document in a step of its own, which the paper form then includes. */
  numbering?: RecordNumbering
  /**
   * Returns a request's text for printing, with its signers' names where the text speaks for them. The stored text does
   * not change. `signatures` holds the lines under each step's signature, made or expected.
   */
  nameSigners?(
    db: Reader,
    request: {subjectId: string; state: string; names: string | null},
    text: DocumentBody,
    signatures: string[][],
  ): Promise<DocumentBody>
  /**
   * Builds the final order or letter for the approver to sign, with `signature` as the lines of its signature block.
   * While the approval request is pending, this document is printed after the request's own pages.
   */
  toSign?(
    db: Reader,
    subjectId: string,
    signature: string[],
    caller: Caller,
    deps: Deps,
  ): Promise<DocumentViewAndModel | DocumentViewAndModel[] | null>
  /**
   * Returns a link to an attachment that has its own page instead of being included in the approval request. Returns
   * null if the user may not open it. `label` is a message key.
   */
  separateAnnex?(ability: Ability, subjectId: string): {label: string; href: string} | null
  /**
   * Lists the parent records of the record being approved. The signer is warned about their compliance problems too.
   */
  parents?(db: Reader, subjectId: string): Promise<{subject: string; id: string}[]>
  /**
   * Returns a note on any doubt about the request's legal basis. It is shown beside the open request and on its routing
   * slip.
   */
  doubt?(db: Reader, subjectId: string, t: Translate): Promise<string | undefined>
  /** Warnings for the signer that do not prevent the signature. Every reader of the request gets them. */
  warnings?(deps: Deps, subjectId: string, lang: Lang): Promise<string[]>
  /**
   * Returns notes on how the record has changed since its request was approved or acknowledged. They are shown beside
   * the approved document.
   */
  since?(db: Reader, subjectId: string, t: Translate): Promise<DocumentNote[]>
  /**
   * For a province-level request, lists the units that it affects. A person whose delegated authority covers all of
   * these units may sign the request on paper.
   */
  concernedUnits?(db: Reader, subjectId: string): Promise<string[]>
  /** Whether only the holder of the office, or somebody who acts for the holder, is proposed to approve the request. */
  barsDelegates?(db: Reader, subjectId: string): Promise<boolean>
  /**
   * Returns the people who have a personal interest in the request. This is used to check for conflicts of interest
   * when a user records that the request was signed on paper.
   */
  stake?(typing: SignerCheckContext, subjectId: string): Promise<DocumentInterestedParties>
  /**
   * Updates the record when its approval request ends, for example by marking a plan as approved or returning it to
   * draft.
   */
  ended(tx: Tx, subjectId: string, ended: ApprovalResult, deps: Deps): Promise<void>
  /**
   * Undoes `ended` after a signature was wrongly recorded from paper. If this is not implemented, a decided request
   * cannot be reopened.
   * @throws Refusal conflict if a later action cannot be undone
   */
  reopen?(tx: Tx, subjectId: string): Promise<void>
  /** Returns a message key if the record has reached a step that cannot be undone. No withdrawal is then offered. */
  findReopeningProblem?(db: Reader, subjectId: string): Promise<string | null>
  /** Lets the submitting office correct the date of an approval on paper, for a record that cannot be reopened. */
  signatureDate?: {
    /** @throws Refusal invalid at `doneOn` */
    correct(tx: Tx, subjectId: string, correction: {on: Day; reason: string}, deps: Deps): Promise<void>
    /** Lists the values that are derived from the date. */
    follows(db: Reader, subjectId: string, t: Translate): Promise<LabelledDerivedValue[]>
  }
  /**
   * Follows a corrected signer of an approved request. Implement this if `ended` checks or copies the signer, or if the
   * signature is archived in a document other than `printed`.
   * @throws Refusal if `ended` would have refused this signer
   */
  correctSigner?(tx: Tx, subjectId: string, correction: SignerCorrection, deps: Deps): Promise<void>
}

/** Adds the number of an amendment to a document's title. The original has the number 0. */
export const appendAmendmentNumberToTitle = (title: string, number = '0'): string =>
  number === '0' ? title : `${title} (ฉบับแก้ไข ครั้งที่ ${number})`

export const headingBlock = (text: string): DocumentBlock => ({kind: 'heading', text})
export const textBlock = (text: string): DocumentBlock => ({kind: 'text', text})

/** Converts multi-line text to one text block per line. Empty text gives no blocks. */
export const linesToBlocks = (typed: string | null): DocumentBlock[] =>
  (typed ?? '')
    .split(/\n+/)
    .filter(Boolean)
    .map((line) => textBlock(line.trim()))

/** Converts entered text to document blocks that start with a bold label. Empty text gives no blocks. */
export function buildLabelledDocumentBlocks(label: string, typed: string | null): DocumentBlock[] {
  const [first, ...rest] = parseTextIntoBlocks(typed)
  if (!first) return []
  return first.kind === 'text'
    ? [{kind: 'labelled', label, text: first.text}, ...rest]
    : [{kind: 'labelled', label, text: ''}, first, ...rest]
}

export const documentCell = (text: string): DocumentCell => ({text, number: false})
export const numericCell = (text: string): DocumentCell => ({text, number: true})

declare module '#core' {
  interface DocumentDeclaration {
    /** Set if the document is submitted for approval. The document's name is the `matter` of its requests. */
    approval?(): Promise<ApprovalKind>
  }
}
