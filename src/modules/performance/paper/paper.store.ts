import {type Reader, rowById} from '#core'
import type {AgreementReportTable, AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'

/** An agreement with its indicators in order. */
export async function loadAgreementWithIndicators(
  db: Reader,
  id: string,
): Promise<{agreement: AgreementTable; indicators: IndicatorTable[]} | null> {
  const agreement = await rowById(db, 'agreement', id)
  if (!agreement) return null
  const indicators = await db
    .selectFrom('indicator')
    .selectAll()
    .where('agreementId', '=', id)
    .where('weight', '>', 0)
    .orderBy('number')
    .orderBy('id')
    .execute()
  return {agreement, indicators}
}

export const agreementReportById = (db: Reader, id: string) => rowById(db, 'agreementReport', id)

/** The results of a period, and the report on it if one was written. */
export async function loadPeriodReportAndResults(
  db: Reader,
  agreementId: string,
  period: number,
): Promise<{results: IndicatorResultTable[]; report: AgreementReportTable | undefined}> {
  const results = await db
    .selectFrom('indicatorResult')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .where('period', '=', period)
    .execute()
  const report = await db
    .selectFrom('agreementReport')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .where('period', '=', period)
    .executeTakeFirst()
  return {results, report}
}

/**
 * Finds who signed an agreement's report or amendment on paper. `partId` identifies that report or amendment. An
 * amendment also records the signature of the party responsible for the agreement; set `side` to 'maker' to get that
 * name.
 */
export async function findAgreementPaperSigner(db: Reader, agreementId: string, partId: string, side?: 'maker') {
  const entry = await db
    .selectFrom('signature')
    .select('signer')
    .where('subjectId', '=', agreementId)
    .where('partId', '=', partId)
    .where('act', side ? '=' : '<>', 'agreement-made')
    .where('withdrawnOn', 'is', null)
    .executeTakeFirst()
  return entry?.signer
}
