// Defines a document that the governor approves once a year, such as the staff development plan or the year-end score
// sheet. Its record only identifies it. Its text, status, dates and signatures are stored in its approval requests. Any
// request after the first approval is an amendment.
import type {Ability, Reader, Tx} from '#core'
import type {DocumentAuthorGuard, DocumentTemplate} from '#services/documents'
import type {Day} from '#thai'
import {listRecordDecisions} from './decision.store.ts'
import type {DecisionTable} from './tables.ts'

export type YearlyRecord = {id: string; unitId: string}

/**
 * A step in the life of a yearly document. `returned` is any end of a request without approval, and `reopened` undoes
 * the end of a request. `corrected` and `withdrawn` concern an approval that was entered from paper.
 */
type YearlyDocumentChange = 'proposed' | 'approved' | 'returned' | 'reopened' | 'corrected' | 'withdrawn'

/** What a module declares about a yearly document. The actions and forms follow from it. */
export type YearlyDocument<Row extends YearlyRecord> = {
  /** The permission subject name of the record. */
  subject: string
  /** The key of the action that enters the document as already signed on paper. */
  paperAct: string
  /** Returns the type of the document's approval requests. */
  matterOf(row: Row): string
  find(db: Reader, id: string): Promise<Row | undefined>
  /** Locks the record. Before the change `proposed`, it also checks the user's permission. */
  lock(tx: Tx, id: string, change: YearlyDocumentChange): Promise<Row>
  /** Whether the user may correct or withdraw an approval that was entered from paper. */
  mayCorrect(db: Reader, ability: Ability, id: string): Promise<boolean>
  /** Records the change in the record's history, and updates whatever the record stores about its approval. */
  recordChange(
    tx: Tx,
    row: Row,
    change: YearlyDocumentChange,
    details: {decisionId?: string; reason?: string | null},
  ): Promise<void> | void
  /** @throws Refusal conflict if the document cannot be submitted now, for example because it is empty */
  assertReady(tx: Tx, row: Row): Promise<void>
  /** Returns the first date that the document may bear, with the key of the message that refuses an earlier one. */
  firstDay?(row: Row): {day: Day; problem: string} | null
  /** Set if an amendment begins as a draft, for which the reason is given. Otherwise the submission gives the reason. */
  hasAmendmentDraft?: boolean
  /** Stores what is frozen beside a new request. `approved` lists the earlier approvals, latest first. */
  afterSubmission?(tx: Tx, row: Row, decisionId: string, approved: DecisionTable[]): Promise<void>
  /** Returns the template under which the approved document is archived. */
  templateOf?(row: Row): DocumentTemplate
}

/** The methods of the `entity` of a table that has one row for each yearly document. */
type YearlyEntity<Row> = {
  one(db: Reader, ability: Ability, id: string): Promise<Row | undefined>
  require(db: Reader, ability: Ability, id: string, action: 'propose'): Promise<Row>
  locked(tx: Tx, id: string, version: null): Promise<Row>
  lockForUpdate(tx: Tx, id: string, action: 'propose', version: null): Promise<Row>
  tell(tx: Tx, row: Row, verb: string, more?: {reason?: string}): void
}

const eventVerbs: Record<YearlyDocumentChange, string> = {
  proposed: 'proposed',
  approved: 'approved',
  returned: 'returned',
  reopened: 'proposed',
  corrected: 'approved',
  withdrawn: 'returned',
}

/** Builds the part of a `YearlyDocument` that is the same for every document with a table of its own. */
export const storeYearlyDocumentIn = <Row extends YearlyRecord>(
  entity: YearlyEntity<Row>,
): Pick<YearlyDocument<Row>, 'lock' | 'mayCorrect' | 'recordChange'> => ({
  lock: (tx, id, change) =>
    change === 'proposed' ? entity.lockForUpdate(tx, id, 'propose', null) : entity.locked(tx, id, null),
  mayCorrect: async (db, ability, id) => Boolean(await entity.one(db, ability, id)),
  recordChange: (tx, row, change, {reason}) =>
    entity.tell(tx, row, eventVerbs[change], change === 'proposed' && reason ? {reason} : {}),
})

/**
 * Builds the check that a user may edit the wording of a document with a table of its own. The wording stays editable
 * after an approval, because it then applies to the next amendment.
 */
export const buildYearlyAuthorGuard =
  <Row extends YearlyRecord>(
    entity: YearlyEntity<Row>,
    subject: string,
    href: (id: string) => string,
  ): DocumentAuthorGuard =>
  async (_, db, {ability}, id) => {
    const {unitId} = await entity.require(db, ability, id, 'propose')
    return {record: {subject, subjectId: id, unitId}, href: href(id), stage: 'draft'}
  }

/**
 * Reads the approval requests of a document, latest first. A document that was not begun has no id and no requests.
 * @param matter the document's type of request, if the record has several documents
 */
export async function readDocumentApprovalRequests(
  db: Reader,
  subject: string,
  id: string | undefined,
  matter?: string,
) {
  const all = (id ? await listRecordDecisions(db, subject, id) : []).filter((each) => !matter || each.matter === matter)
  return {all, open: all.find(({state}) => state === 'open'), approved: all.filter(({state}) => state === 'approved')}
}

export const readYearlyRequests = <Row extends YearlyRecord>(db: Reader, document: YearlyDocument<Row>, row: Row) =>
  readDocumentApprovalRequests(db, document.subject, row.id, document.matterOf(row))
