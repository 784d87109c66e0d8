import {sql} from 'kysely'
import {type Ability, buildNameLookup, entity, insertOrRejectDuplicate, type Reader, visible} from '#core'
import {invalidField} from '#lib'
import type {EvidenceTable, ReviewNoteTable, SignOffTable, WorkingPaperTable} from '../engagement/tables.ts'
import {withAgencyResultsText} from './agency-results.ts'

/**
 * The working paper entity. Anyone who may read a working paper may also read its history and download its files. Each
 * download is recorded.
 */
export const workingPapers = entity('workingPaper', {
  subject: 'WorkingPaper',
  event: 'audit.working-paper',
  name: buildNameLookup('workingPaper', ({reference, title}) => `${reference} ${title}`),
  page: {label: 'paper.one', table: 'working_paper', href: (id) => `/audit/papers/${id}`, confidential: true},
  as: {title: 'paperTitle'},
  say: {
    agencyResults: (agencyResults) =>
      withAgencyResultsText({agencyResults: String(agencyResults), result: null}).result,
  },
  // These columns are not logged as field changes in the audit trail. Some are internal (ids and the sort key). Others,
  // such as the procedure and the sample, are logged separately as a name or summary. The status and signers are
  // already shown by each event's type, user and date.
  unlogged: [
    'engagementId',
    'referenceKey',
    'procedureId',
    'sample',
    'ledgerResults',
    'tickSheets',
    'addenda',
    'state',
    'preparerId',
    'reviewerId',
    'editedById',
    'hands',
    'preparedOn',
  ],
})

export type WorkingPaperRow = WorkingPaperTable & {preparerName: string | null; reviewerName: string | null}

export const visibleWorkingPaper = (
  db: Reader,
  ability: Ability,
  engagementId: string,
  id: string,
): Promise<WorkingPaperRow | undefined> =>
  db
    .selectFrom('workingPaper')
    .leftJoin('account as preparer', 'preparer.id', 'workingPaper.preparerId')
    .leftJoin('account as reviewer', 'reviewer.id', 'workingPaper.reviewerId')
    .selectAll('workingPaper')
    .select(['preparer.name as preparerName', 'reviewer.name as reviewerName'])
    .where('workingPaper.id', '=', id)
    .where('workingPaper.engagementId', '=', engagementId)
    .where(visible(ability, 'read', 'WorkingPaper', 'workingPaper'))
    .executeTakeFirst()

/**
 * Runs an insert or update of a working paper, and turns a duplicate reference into a form error.
 * @throws Refusal invalid at `reference`
 */
export const rejectDuplicateReference = <R>(execute: () => Promise<R>): Promise<R> =>
  insertOrRejectDuplicate({execute}, () => invalidField('reference', 'paper.problem.referenceTaken'))

/** Returns the highest working paper reference in an engagement, or null if it has no working papers. */
export async function lastWorkingPaperReference(db: Reader, engagementId: string): Promise<string | null> {
  const row = await db
    .selectFrom('workingPaper')
    .select('reference')
    .where('engagementId', '=', engagementId)
    .orderBy('referenceKey', 'desc')
    .limit(sql.lit(1))
    .executeTakeFirst()
  return row?.reference ?? null
}

/** The signatures of a paper, the oldest first. */
export const listWorkingPaperSignOffs = (db: Reader, paperId: string): Promise<SignOffTable[]> =>
  db
    .selectFrom('signOff')
    .selectAll()
    .where('subjectId', '=', paperId)
    .where('subject', '=', 'paper')
    .orderBy('id')
    .execute()

/** Lists all versions of a working paper's evidence files, in the order they were added. */
export const listWorkingPaperEvidence = (db: Reader, paperId: string): Promise<EvidenceTable[]> =>
  db.selectFrom('evidence').selectAll().where('paperId', '=', paperId).orderBy('id').execute()

export const listReviewNotes = (db: Reader, paperId: string): Promise<ReviewNoteTable[]> =>
  db.selectFrom('reviewNote').selectAll().where('paperId', '=', paperId).orderBy('id').execute()

/** Lists the procedures of an engagement's work programme, as options for the working paper form. */
export const listProcedureOptions = (db: Reader, engagementId: string) =>
  db
    .selectFrom('auditProcedure')
    .select(['id', 'position', 'subject', 'purpose', 'what', 'population', 'sample'])
    .where('engagementId', '=', engagementId)
    .orderBy('position')
    .orderBy('id')
    .execute()

export const findVisibleWorkingPaperById = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('workingPaper')
    .select(['id', 'engagementId'])
    .where('id', '=', id)
    .where(visible(ability, 'read', 'WorkingPaper', 'workingPaper'))
    .executeTakeFirst()
