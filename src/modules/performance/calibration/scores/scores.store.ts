// The scores of a round, the highest first, read page by page along an index.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'

export type ScoresQuery = {
  roundId: string
  units: string[] | null
  grade: string | null
  after: {score: number; id: string} | null
  /** The user's own official ID. The user's own score is omitted until it has been released. */
  officialId: string | null
  limit: number
}

export const listAppraisalScores = (db: Reader, within: Expression<SqlBool>, query: ScoresQuery) => {
  const {roundId, units, grade, after, officialId, limit} = query
  return (
    db
      .selectFrom('appraisal')
      .innerJoin('official', 'official.id', 'appraisal.officialId')
      .select([
        'appraisal.id',
        'appraisal.roundId',
        'appraisal.officialId',
        'appraisal.unitId',
        'appraisal.positionTitle',
        'appraisal.positionLevel',
      ])
      .select([
        'appraisal.resultsScore',
        'appraisal.behaviourScore',
        'appraisal.score',
        'appraisal.grade',
        'appraisal.state',
      ])
      // An appraisal stores only the level, so its type is that of the official's post with the same title and level.
      .select(({fn, selectFrom}) =>
        fn
          .coalesce(
            selectFrom('officialPosting as posting')
              .select(({fn}) => fn.max('posting.positionType').as('positionType'))
              .whereRef('posting.officialId', '=', 'appraisal.officialId')
              .whereRef('posting.positionTitle', '=', 'appraisal.positionTitle')
              .whereRef('posting.positionLevel', '=', 'appraisal.positionLevel')
              .where('posting.supersededAt', 'is', null),
            'official.positionType',
          )
          .as('positionType'),
      )
      .select(['official.title', 'official.firstName', 'official.surname'])
      .where('appraisal.roundId', '=', roundId)
      .where('appraisal.score', 'is not', null)
      .where(within)
      .$if(officialId !== null, (query) =>
        query.where((where) =>
          where.or([
            where('appraisal.officialId', '<>', officialId ?? ''),
            where('appraisal.state', 'in', ['told', 'acknowledged']),
          ]),
        ),
      )
      .$if(units !== null, (query) => query.where('appraisal.unitId', 'in', units ?? []))
      .$if(grade !== null, (query) => query.where('appraisal.grade', '=', grade))
      .$if(after !== null, (query) =>
        query
          .where('appraisal.score', '<=', after?.score ?? 0)
          .where((where) =>
            where.or([where('appraisal.score', '<', after?.score ?? 0), where('appraisal.id', '<', after?.id ?? '')]),
          ),
      )
      .orderBy('appraisal.score', 'desc')
      .orderBy('appraisal.id', 'desc')
      .limit(sql.lit(limit))
      .execute()
  )
}

export type AppraisalScoreRow = Awaited<ReturnType<typeof listAppraisalScores>>[number]

/** Returns those of the given appraisal IDs that the user may open. */
export async function findReadableAppraisalIds(db: Reader, ability: Ability, ids: string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const rows = await db
    .selectFrom('appraisal')
    .select('id')
    .where('id', 'in', ids)
    .where(visible(ability, 'read', 'Appraisal', 'appraisal'))
    .execute()
  return new Set(rows.map(({id}) => id))
}
