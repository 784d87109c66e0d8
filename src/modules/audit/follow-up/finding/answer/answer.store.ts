import {type ExpressionBuilder, sql} from 'kysely'
import {type Ability, type Database, type Reader, readInBatches, visible} from '#core'
import type {Day} from '#thai'
import type {FindingResponseTable} from '../tables.ts'

/** Builds a subquery for the latest confirmed response to the outer query's finding. */
export const latestResponseSubquery = (select: ExpressionBuilder<Database, 'finding'>) =>
  select
    .selectFrom('findingResponse')
    .whereRef('findingResponse.findingId', '=', 'finding.id')
    .where('findingResponse.confirmedOn', 'is not', null)
    .orderBy('findingResponse.id', 'desc')
    .limit(sql.lit(1))

/** Builds the subqueries that add the columns of `FindingResponseSummary` to a query of findings. */
export const responseSummaryColumns = (select: ExpressionBuilder<Database, 'finding'>) => [
  latestResponseSubquery(select).select('findingResponse.stance').as('stance'),
  latestResponseSubquery(select).select('findingResponse.repliedOn').as('repliedOn'),
  select
    .selectFrom('findingEdition')
    .select('findingEdition.id')
    .whereRef('findingEdition.findingId', '=', 'finding.id')
    .where('findingEdition.state', 'in', ['proposed', 'with-governor'])
    .limit(sql.lit(1))
    .as('proposed'),
]

/** The confirmed answers to the findings of an engagement that are not withdrawn, the oldest first. */
export const listConfirmedResponses = (db: Reader, engagementId: string): Promise<FindingResponseTable[]> =>
  db
    .selectFrom('findingResponse')
    .innerJoin('finding', 'finding.id', 'findingResponse.findingId')
    .selectAll('findingResponse')
    .where('finding.engagementId', '=', engagementId)
    .where('finding.state', '<>', 'withdrawn')
    .where('findingResponse.confirmedOn', 'is not', null)
    .orderBy('findingResponse.id')
    .execute()

/** Builds a subquery for the ids of the agency responses whose attached files the user may open. */
export const selectReadableResponseIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('findingResponse')
    .innerJoin('finding', 'finding.id', 'findingResponse.findingId')
    .select('findingResponse.id')
    .where((where) =>
      where.or([
        visible(ability, 'answer', 'Finding', 'finding'),
        where.and([
          visible(ability, 'inspect', 'Finding', 'finding'),
          where('findingResponse.confirmedOn', 'is not', null),
        ]),
      ]),
    )

/** Maps each finding to the last response that its agency had confirmed by `day`. */
export async function loadResponsesAsOf(db: Reader, findingIds: readonly string[], day: Day) {
  const rows = await readInBatches(findingIds, (some) =>
    db
      .selectFrom('findingResponse')
      .select(['id', 'findingId', 'stance', 'reasons', 'action', 'confirmedOn'])
      .where('findingId', 'in', some)
      .where('confirmedOn', '<=', day)
      .$narrowType<{confirmedOn: Day}>()
      .orderBy('id'),
  )
  return new Map(rows.map((row) => [row.findingId, row]))
}
