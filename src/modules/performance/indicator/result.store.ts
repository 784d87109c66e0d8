import {type Ability, lockRow, type Reader, visible, type Writer, withEvents} from '#core'
import {agreementSubject} from '../agreement/agreement.ts'
import {formatIndicatorNumber, formatScore} from '../decimal.ts'
import type {IndicatorResultTable} from '../tables.ts'
import {visibleIndicatorIds} from './indicator.store.ts'

export const indicatorResultWriter = withEvents('indicatorResult', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement',
  as: {value: 'result'},
  say: {
    value: formatIndicatorNumber,
    numerator: formatIndicatorNumber,
    denominator: formatIndicatorNumber,
    score: formatScore,
    assessedValue: formatIndicatorNumber,
    assessedScore: formatScore,
  },
  // These columns are not logged. The event records the indicator's name, and stores the note or HR's reason as its own
  // reason.
  unlogged: ['indicatorId', 'note', 'assessmentReason'],
})

/** The results of all indicators of an agreement, period by period. */
export const listAgreementResults = (db: Reader, agreementId: string): Promise<IndicatorResultTable[]> =>
  db
    .selectFrom('indicatorResult')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .orderBy('period')
    .orderBy('id')
    .execute()

export const listResultsOfIndicator = (db: Reader, indicatorId: string): Promise<IndicatorResultTable[]> =>
  db.selectFrom('indicatorResult').selectAll().where('indicatorId', '=', indicatorId).orderBy('period').execute()

/**
 * Locks and returns an indicator's result for a period. Lock the agreement first, so that a result inserted
 * concurrently is found.
 */
export const lockIndicatorResult = (
  db: Writer,
  indicatorId: string,
  period: number,
): Promise<IndicatorResultTable | undefined> =>
  lockRow(
    db,
    db.selectFrom('indicatorResult').selectAll().where('indicatorId', '=', indicatorId).where('period', '=', period),
  ).executeTakeFirst()

/**
 * Builds the query for the IDs of the results that the user may see: those in submitted reports, and drafts only if the
 * user may edit them.
 */
export const visibleResultIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('indicatorResult')
    .innerJoin('indicator', 'indicator.id', 'indicatorResult.indicatorId')
    .innerJoin('agreement', 'agreement.id', 'indicatorResult.agreementId')
    .leftJoin('agreementReport as report', (join) =>
      join.onRef('report.agreementId', '=', 'agreement.id').onRef('report.period', '=', 'indicatorResult.period'),
    )
    .select('indicatorResult.id')
    .where('indicatorResult.indicatorId', 'in', visibleIndicatorIds(db, ability))
    .where((where) =>
      where.or([
        where('report.sentOn', 'is not', null),
        visible(ability, 'report', 'Agreement', 'agreement') as never,
        visible(ability, 'report', 'Indicator', 'indicator') as never,
      ]),
    )
