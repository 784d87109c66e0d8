import {type Ability, cachedQuery, can, type Reader, type SqlCondition, visible} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {decisionPath, findVisibleDecision, readDocumentApprovalRequests} from '#services/approvals'
import type {Day} from '#thai'
import type {AgreementTable} from '../tables.ts'
import {closingPath, closingSubject, newClosingPath, type YearEndClosingKey} from './closing.ts'

export type FinalScore = {agreementId: string; decisionId: string; score: number | null; closedOn: string | null}

export const findAgreementClosing = (db: Reader, key: YearEndClosingKey | {id: string}) =>
  db
    .selectFrom('agreementClosing')
    .selectAll()
    .where((where) => where.and(key))
    .executeTakeFirst()

/** Reads the approval requests of a closing sheet, latest first. */
export const listClosingApprovalRequests = (db: Reader, closingId: string) =>
  readDocumentApprovalRequests(db, closingSubject, closingId)

/**
 * Loads the final scores of the given performance agreements. They come from the most recently approved version of the
 * year-end score sheet.
 */
export async function readFinalScores(
  db: Reader,
  agreements: readonly Pick<AgreementTable, 'id' | 'level'>[],
): Promise<FinalScore[]> {
  const ids = agreements.flatMap(({id, level}) => (level === 'agency' ? id : []))
  if (ids.length === 0) return []
  return db
    .selectFrom('finalScore')
    .innerJoin('decision', 'decision.id', 'finalScore.decisionId')
    .select(['finalScore.agreementId', 'finalScore.decisionId', 'finalScore.score', 'decision.closedOn'])
    .where('finalScore.agreementId', 'in', ids)
    .where('decision.id', '=', ({selectFrom}) =>
      selectFrom('decision as edition')
        .select('edition.id')
        .where('edition.subject', '=', closingSubject)
        .whereRef('edition.subjectId', '=', 'decision.subjectId')
        .where('edition.state', '=', 'approved')
        .orderBy('edition.id', 'desc')
        .limit(1),
    )
    .execute()
}

export const listResultNoticeSnapshots = (db: Reader, decisionId: string) =>
  db.selectFrom('finalScore').selectAll().where('decisionId', '=', decisionId).orderBy('agreementId').execute()

const noticesSince = cachedQuery((db: Reader, {rows, since}: {rows: SqlCondition; since: Day}) =>
  db
    .selectFrom('finalScore')
    .innerJoin('decision', 'decision.id', 'finalScore.decisionId')
    .innerJoin('agreement', 'agreement.id', 'finalScore.agreementId')
    .select(['finalScore.agreementId', 'finalScore.decisionId', 'agreement.fiscalYear'])
    .where('decision.state', '=', 'approved')
    .where('decision.closedOn', '>=', since)
    .where(rows)
    .orderBy('finalScore.decisionId', 'desc'),
)

/**
 * Lists the final-score notices approved since a date, latest first, for the agreements whose results the user may
 * report.
 */
export const listRecentResultNotices = (db: Reader, ability: Ability, since: Day) =>
  noticesSince(db, {rows: visible(ability, 'report', 'Agreement', 'agreement'), since})

/**
 * Returns the URL of the sheet that closes a fiscal year's performance agreements, if the user may submit it for
 * approval. Other users get the URL of its approved request if they may read that, and otherwise null.
 */
export async function findAgreementClosingUrl(
  db: Reader,
  ability: Ability,
  fiscalYear: number,
): Promise<string | null> {
  const unitId = await findRootUnitId(db)
  if (unitId === null) return null
  const closing = await findAgreementClosing(db, {unitId, fiscalYear})
  if (can(ability, 'propose', closingSubject, {unitId}))
    return closing ? closingPath(closing.id) : newClosingPath(fiscalYear)
  const request = closing && (await listClosingApprovalRequests(db, closing.id)).approved[0]
  return request && (await findVisibleDecision(db, ability, request.id))?.readable ? decisionPath(request.id) : null
}
