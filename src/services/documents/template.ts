// Defines how a module declares a type of document, and how the document is built from that declaration.

import {z} from 'zod'
import {type Caller, type Deps, listDeclaredDocuments, type Reader, type Tx} from '#core'
import {createImmutableJsonReader, type Message, Refusal} from '#lib'
import type {ClosingBalance} from '#services/signatures'
import type {Day} from '#thai'
import type {DocumentSigning} from './draft/signing.ts'
import type {UnarchivedDocument} from './issued.store.ts'
import type {LetterFieldName} from './layout/letter-fields.ts'
import type {DocumentPeriod} from './period.ts'
import type {DocumentPage} from './show-document.ts'
import type {RestrictedPassageTexts} from './withheld.ts'
import type {Wording} from './wording/wording.ts'

/** A person or unit that a document names. `kind` is the record's permission subject name. */
const namedSchema = z.object({kind: z.string(), id: z.string(), name: z.string()})
export type NamedEntity = z.infer<typeof namedSchema>

export const readNamedRecords = createImmutableJsonReader('named records', z.array(namedSchema))

export type BuiltDocument<Model extends DocumentPage = DocumentPage> = {
  model: Model
  named: NamedEntity[]
  /**
   * Set this to let the office edit the document's body text. The edited text then replaces the view model's
   * `document`.
   */
  wording?: Wording | undefined
  /**
   * The ID of the approval request with which the document was submitted, if any. The wording as of that submission is
   * then used.
   */
  requestId?: string | null | undefined
  /** Set this if the document is signed in the name of an office. The view model must contain its `model`. */
  signing?: DocumentSigning | undefined
  /**
   * The content that goes on changing while the paper waits for its signature. It is kept with the copy for signing, and
   * the template reads it back with `findPrintedContent`.
   */
  changing?: object | undefined
}

/** An author's current rights and restrictions on a document. */
export type DocumentAuthorAccess = {
  /** The record whose history shows changes to the document. */
  record: {subject: string; subjectId: string; unitId: string | null}
  /** The page that shows the document. */
  href: string
  /** The form that records the signature of the printed draft. Without it, the draft's `back` page is offered. */
  signatureForm?: string | undefined
  /**
   * Whether the document's wording can be edited.
   * - `draft`: it can be edited freely.
   * - `unsigned`: the document is already archived, so an edit creates a new edition. Editing ends once it has a
   * registry number or a scan.
   * - `frozen`: it cannot be edited, because the document has been submitted or signed.
   */
  stage: 'draft' | 'unsigned' | 'frozen'
  /**
   * Returns whether the user who edits the document may read the given restricted passage. If omitted, the user may
   * read none of them.
   */
  may?: (passage: string) => boolean
  fill?: RestrictedPassageTexts
  /**
   * Overrides which lines of a letter's head the editor offers. False suits a line that the record's own form sets. True
   * suits a line whose restricted passage is only a placeholder, so that its text is no secret.
   */
  editableLetterFields?: Partial<Record<LetterFieldName, boolean>>
  /**
   * Extra validation for text that a user enters as the document's wording or as the signer's handwritten changes. For
   * example, it can reject text that names a petitioner. Returns the error messages.
   */
  checkText?: (text: string, asDefault?: boolean) => Message[]
  /** Returns what the user must confirm before a wording or a letter's head with this text is saved. */
  listWordingQuestions?: (text: string) => Message[]
  /**
   * The key of a message that explains why this author cannot currently see the scan or the signer's handwritten
   * changes. Null if the author can see them. Omitted if the document is never restricted in this way.
   */
  scanRefusal?: string | null
  /**
   * Called after the document's wording is saved, in the same transaction. Define it if the record keeps its own copy
   * of the text, which must be updated.
   */
  afterRewording?(tx: Tx): Promise<void>
  /**
   * Set if the document belongs to a confidential case. An author may save its wording as the default for other
   * documents. The author's name then appears only in that case's history.
   */
  secretCase?: {
    /**
     * Returns the confidential case's names and phrases that must not appear in `text` if it is saved as the default
     * wording for other documents.
     */
    privateValues(text: string): string[]
    /** Logs that the editor has shown the document. */
    recordView(): Promise<unknown>
  }
}

/**
 * Checks that the caller is an author of the document, and returns the author's rights.
 * @throws Refusal not-found or forbidden otherwise
 */
export type DocumentAuthorGuard = (
  deps: Deps,
  db: Reader,
  caller: Caller,
  subjectId: string,
) => Promise<DocumentAuthorAccess>

/** A kind of document that is issued. */
export type DocumentTemplate = {
  /** The name under which documents of this type are archived. */
  name: string
  view: string
  /**
   * Builds the document from the current record, or returns null if the record does not exist. Restricted passages must
   * be wrapped with `markRestrictedPassage`.
   * @param on the date whose names to use, for a document that was issued then but not archived
   */
  draw(deps: Deps, db: Reader, subjectId: string, on?: Day): Promise<BuiltDocument | null>
  /** Lists the documents that were issued but not archived, ordered by id and starting after the id `after`. */
  unkept(db: Reader, after: string, limit: number): Promise<UnarchivedDocument[]>
  /**
   * Set if the document is always rendered from current records and never archived. Signed copies that users record are
   * listed next to it.
   */
  isNeverArchived?: boolean
  /**
   * For a document that is issued repeatedly, the key under which its custom wording is stored. Recording a signed copy
   * resets that wording to the unit's default.
   */
  recurringKind?: string | undefined
  /** Returns this report's template for a reporting period, so that the wording editor previews the same period. */
  forPeriod?(period: DocumentPeriod, caller: Caller): DocumentTemplate
  /**
   * For a report whose closing balance becomes the next report's opening balance. Returns the balance on `day`, as the
   * suggested value when the user records the signed copy.
   */
  readClosingBalance?(db: Reader, subjectId: string, day: Day): Promise<ClosingBalance>
  /**
   * Checks that the user is one of the document's authors. Defining this hook lets those users edit the document's
   * wording and record its signed paper original.
   */
  requireAuthor?: DocumentAuthorGuard
  /**
   * Saves the registry number and date in the module's own record, and archives a new edition that shows them. If this
   * hook is omitted, they are stored beside the existing archived edition.
   */
  recordNumber?(
    tx: Tx,
    deps: Deps,
    subjectId: string,
    numbered: {letter: string; secondLetter?: string | null; signedOn: Day},
  ): Promise<void>
  /** Set if the record has its own form for correcting a number or date. `recordNumber` then only fills a blank number. */
  hasOwnNumberCorrection?: boolean
  /** Set if the document is a pair of letters, each with its own number. `recordNumber` then receives both. */
  hasSecondLetter?: boolean
  /**
   * Set if Mukda generates the document's number when the user enters none. `recordNumber` can later replace it with
   * the official registry number.
   */
  hasReplaceableNumber?: boolean
  /**
   * Set if the signed paper shows information that the archived copy hides, such as a complainant's protected name.
   * Only the document's authors may then open the scan.
   */
  hasPrivateScan?: boolean
}

declare module '#core' {
  interface DocumentDeclaration {
    /** Set if Mukda prints the document, and archives it when it is issued. */
    template?(): Promise<DocumentTemplate>
  }
}

export const loadDocumentTemplates = ({modules}: Pick<Deps, 'modules'>): Promise<DocumentTemplate[]> =>
  Promise.all(listDeclaredDocuments(modules).flatMap(({template}) => template?.() ?? []))

/**
 * A `catch` handler that turns a `Refusal` into null and rethrows other errors. Use it after `requireAuthor` for a
 * caller who may not be an author.
 */
export function nullIfRefused(error: unknown): null {
  if (error instanceof Refusal) return null
  throw error
}
