import {type Ability, can, canSome, type Reader} from '#core'
import {provinceUnit} from '#modules/compliance'
import {readDocumentRequests} from '#services/approvals'
import type {AgreementTable} from '../tables.ts'
import {type ClosingKey, closingPath, closingSubject, newClosingPath} from './closing.ts'

export type FinalScore = {agreementId: string; decisionId: string; score: number | null; closedOn: string | null}

export const findClosing = (db: Reader, key: ClosingKey | {id: string}) =>
  db
    .selectFrom('agreementClosing')
    .selectAll()
    .where((where) => where.and(key))
    .executeTakeFirst()

/** Reads the approval requests of a closing sheet, latest first. */
export const readRequests = (db: Reader, closingId: string) => readDocumentRequests(db, closingSubject, closingId)

/** Reads the scores of these agreements from the latest approved edition of their year's closing sheet. */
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

export const readFrozenNotices = (db: Reader, decisionId: string) =>
  db.selectFrom('finalScore').selectAll().where('decisionId', '=', decisionId).orderBy('agreementId').execute()

/** Returns the address of a year's closing sheet, or null if the reader may not propose the sheet. */
export async function findClosingLink(db: Reader, ability: Ability, fiscalYear: number): Promise<string | null> {
  const unitId = canSome(ability, 'propose', closingSubject) ? await provinceUnit(db) : null
  if (unitId === null || !can(ability, 'propose', closingSubject, {unitId})) return null
  const closing = await findClosing(db, {unitId, fiscalYear})
  return closing ? closingPath(closing.id) : newClosingPath(fiscalYear)
}
