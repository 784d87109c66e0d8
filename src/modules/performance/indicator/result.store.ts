import {type Ability, lockRow, type Reader, visible, type Writer, withEvents} from '#core'
import {agreementSubject} from '../agreement/agreement.ts'
import {formatScore, formatValue} from '../decimal.ts'
import type {IndicatorResultTable} from '../tables.ts'
import {visibleIndicatorIds} from './indicator.store.ts'

export const results = withEvents('indicatorResult', {
  subject: agreementSubject,
  of: 'agreementId',
  event: 'performance.agreement',
  as: {value: 'result'},
  say: {
    value: formatValue,
    numerator: formatValue,
    denominator: formatValue,
    score: formatScore,
    assessedValue: formatValue,
    assessedScore: formatScore,
  },
  // the indicator is told by name, the note and HR's reason as the event's reason
  unlogged: ['indicatorId', 'note', 'assessmentReason'],
})

/** The results of all indicators of an agreement, period by period. */
export const resultsOf = (db: Reader, agreementId: string): Promise<IndicatorResultTable[]> =>
  db
    .selectFrom('indicatorResult')
    .selectAll()
    .where('agreementId', '=', agreementId)
    .orderBy('period')
    .orderBy('id')
    .execute()

export const resultsOfIndicator = (db: Reader, indicatorId: string): Promise<IndicatorResultTable[]> =>
  db.selectFrom('indicatorResult').selectAll().where('indicatorId', '=', indicatorId).orderBy('period').execute()

/** Lock the agreement first: a result that somebody else has just recorded is then seen. */
export const lockedResult = (
  db: Writer,
  indicatorId: string,
  period: number,
): Promise<IndicatorResultTable | undefined> =>
  lockRow(
    db,
    db.selectFrom('indicatorResult').selectAll().where('indicatorId', '=', indicatorId).where('period', '=', period),
  ).executeTakeFirst()

/** The results of sent reports that the reader may see, and drafts only where he may write them. */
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
