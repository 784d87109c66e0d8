// Defines how a module declares a type of document, and how the document is built from that declaration.

import {z} from 'zod'
import type {Caller, Deps, Reader, Tx} from '#core'
import {frozenJsonReader, type Message, Refusal} from '#lib'
import type {Day} from '#thai'
import {toDocumentView} from './body.ts'
import {listDocumentEditions, type UnarchivedDocument} from './issued.store.ts'
import type {DocumentPeriod} from './period.ts'
import type {DocumentPage} from './show-document.ts'
import type {ClosingBalance} from './tables.ts'
import type {PassageValues} from './withheld.ts'
import {rewordedBody} from './wording/current-wording.ts'
import type {Wording} from './wording/wording.ts'

/** A person or unit that a document names. `kind` is the record's permission subject name. */
const namedSchema = z.object({kind: z.string(), id: z.string(), name: z.string()})
export type NamedEntity = z.infer<typeof namedSchema>

export const readNamedRecords = frozenJsonReader('named records', z.array(namedSchema))

export type BuiltDocument<Model extends DocumentPage = DocumentPage> = {
  model: Model
  named: NamedEntity[]
  /** Makes the body editable. The office's wording then replaces `document` in the model. */
  wording?: Wording | undefined
  /** The approval request that has frozen the wording, if there is one. */
  requestId?: string | null | undefined
}

/** An author's current rights and restrictions on a document. */
export type Authorship = {
  /** The record whose history shows changes to the document. */
  record: {subject: string; subjectId: string; unitId: string | null}
  /** The page that shows the document. */
  href: string
  /**
   * A `draft` can be reworded. An `unsigned` document was archived when its record was made; until it has a number or a
   * scan, rewording it makes a further edition. A `frozen` document is proposed or signed.
   */
  stage: 'draft' | 'unsigned' | 'frozen'
  /** Whether the author may read a withheld passage. By default the author may read none. */
  may?: (passage: string) => boolean
  fill?: PassageValues
  /** Further rules for a typed wording and for the signer's changes, such as that neither names a petitioner. */
  checkText?: (text: string, asDefault?: boolean) => Message[]
  /**
   * The message key that explains why this author cannot open the scan or read the signer's changes now. It is null
   * while the author can, and is left out for a document that has no such restriction.
   */
  scanRefusal?: string | null
  /** Runs in the transaction that has saved a wording, for a record that keeps a copy of its text. */
  afterRewording?(tx: Tx): Promise<void>
  /**
   * Set for a document of a confidential case. If an author saves its wording as the default, only that case's history
   * shows who did so.
   */
  secretCase?: {
    /** Returns the names and phrases of the case that a default with this text must not contain. */
    privateValues(text: string): string[]
    /** Logs that the editor has shown the document. */
    recordView(): Promise<unknown>
  }
}

/**
 * Checks that the caller is an author of the document, and returns the author's rights.
 * @throws Refusal not-found or forbidden otherwise
 */
export type RequireAuthor = (deps: Deps, db: Reader, caller: Caller, subjectId: string) => Promise<Authorship>

/** A kind of document that is issued. */
export type DocumentTemplate = {
  /** The name under which documents of this type are archived. */
  name: string
  view: string
  /**
   * Builds the document from the current record, or returns null if the record does not exist. Restricted passages must
   * be wrapped with `markWithheld`.
   * @param on the date whose names to use, for a document that was issued then but not archived
   */
  draw(deps: Deps, db: Reader, subjectId: string, on?: Day): Promise<BuiltDocument | null>
  /** Lists the documents that were issued but not archived, ordered by id and starting after the id `after`. */
  unkept(db: Reader, after: string, limit: number): Promise<UnarchivedDocument[]>
  /** The document is always drawn from today's records. Its signed copies are listed beside it. */
  isNeverArchived?: boolean
  /**
   * The `kind` of a recurring document's wording. Recording a signed copy resets the document's custom wording to the
   * unit's default.
   */
  recurringKind?: string | undefined
  /** Returns this report's template for a reporting period, so that the wording editor previews the same period. */
  forPeriod?(period: DocumentPeriod, caller: Caller): DocumentTemplate
  /** For a report that carries a balance forward: proposes the closing balance that a signed copy records. */
  readClosingBalance?(db: Reader, subjectId: string, day: Day): Promise<ClosingBalance>
  /** Lets the document's authors reword it and record its signed original. */
  requireAuthor?: RequireAuthor
  /** Stores number and date in the record and archives the document again. Without this, the archive stores them. */
  recordNumber?(tx: Tx, deps: Deps, subjectId: string, numbered: {letter: string; signedOn: Day}): Promise<void>
  /** Mukda numbers the document unless a number is typed. The registry's number can replace it through `recordNumber`. */
  hasReplaceableNumber?: boolean
  /** The signed paper shows more than the archived copy, such as a sealed name, so only authors may open its scan. */
  hasPrivateScan?: boolean
}

declare module '#core' {
  interface Module {
    /** The templates of the documents that the module issues and archives. */
    issuedDocuments?(): Promise<DocumentTemplate[]>
  }
}

export const documentTemplates = async ({modules}: Pick<Deps, 'modules'>): Promise<DocumentTemplate[]> =>
  (await Promise.all(modules.map((module) => module.issuedDocuments?.() ?? []))).flat()

/**
 * A `catch` handler that turns a `Refusal` into null and rethrows other errors. Use it after `requireAuthor` for a
 * caller who may not be an author.
 */
export function nullIfRefused(error: unknown): null {
  if (error instanceof Refusal) return null
  throw error
}

/** Puts the office's wording into a drawn document. `name` is that of its template. */
export async function applyWording<D extends BuiltDocument>(
  db: Reader,
  name: string,
  subjectId: string,
  drawn: D,
): Promise<D> {
  const {wording, requestId, model} = drawn
  if (!wording) return drawn
  const [first] = await listDocumentEditions(db, name, subjectId)
  const body = await rewordedBody(db, wording, subjectId, {requestId, firstEditionId: first?.id})
  if (!body) return drawn
  // Some models repeat the opening and closing paragraphs outside `document` for API clients, so those copies are
  // updated too.
  const copies = {
    ...('opening' in model && {opening: body.opening}),
    ...('closing' in model && {closing: body.closing}),
  }
  return {...drawn, model: {...model, ...copies, document: toDocumentView(body)}}
}
