// Counts the scores of a round in the database, for the charts.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, cached, canAccessAllMatchingRows, type Reader, visible} from '#core'
import {histogramColumnWidth, type ScoreCount} from './spread.ts'

/**
 * Builds the SQL condition for the appraisals whose scores the user may see: the whole round if `all` is true, or else
 * those of the user's offices.
 */
export const visibleScoresCondition = (ability: Ability, all: boolean): Expression<SqlBool> =>
  all ? sql<SqlBool>`1 = 1` : visible(ability, 'calibrate', 'Appraisal', 'appraisal')

type Cell = ScoreCount & {unitId: string}

const column = sql<number>`appraisal.score - appraisal.score % ${sql.lit(histogramColumnWidth)}`

const createScoreCounter = (by: 'unit' | 'assessor') =>
  cached(async (db: Reader, roundId: string): Promise<Cell[]> => {
    const rows = await db
      .selectFrom('appraisal')
      .select(({fn}) => ['unitId', 'grade', column.as('from'), fn.countAll().as('count'), fn.sum('score').as('sum')])
      .$if(by === 'assessor', (query) => query.select(['assessorId', 'assessorOffice']))
      .where('roundId', '=', roundId)
      .where('score', 'is not', null)
      .groupBy(['unitId', 'grade', column])
      .$if(by === 'assessor', (query) => query.groupBy(['assessorId', 'assessorOffice']))
      .execute()
    return rows.map(({assessorId = null, assessorOffice: office = null, ...row}) => ({
      unitId: row.unitId,
      who: by === 'unit' ? row.unitId : assessorId,
      office,
      grade: row.grade,
      from: Number(row.from),
      count: Number(row.count),
      sum: Number(row.sum),
    }))
  })

const cells = {unit: createScoreCounter('unit'), assessor: createScoreCounter('assessor')}

/**
 * Counts scored appraisals by rating and histogram column, for each unit or each appraiser. If `all` is true, the whole
 * round is counted; otherwise only the offices whose scores the user may see.
 */
export async function countAppraisalScores(
  db: Reader,
  ability: Ability,
  {roundId, by, all}: {roundId: string; by: 'unit' | 'assessor'; all: boolean},
): Promise<ScoreCount[]> {
  const counts = await cells[by](db, roundId)
  return all
    ? counts
    : counts.filter(({unitId}) => canAccessAllMatchingRows(ability, 'calibrate', 'Appraisal', {unitId}))
}

const formsByUnit = cached(async (db: Reader, roundId: string) => {
  const rows = await db
    .selectFrom('appraisal')
    .select(({fn}) => ['unitId', fn.countAll().as('count')])
    .where('roundId', '=', roundId)
    .groupBy('unitId')
    .execute()
  return rows.map(({unitId, count}) => ({unitId, count: Number(count)}))
})

/** Counts a round's appraisals within the user's scope, whether scored or not. */
export async function countRoundAppraisals(
  db: Reader,
  ability: Ability,
  {roundId, all}: {roundId: string; all: boolean},
): Promise<number> {
  const counts = await formsByUnit(db, roundId)
  return counts.reduce(
    (sum, {unitId, count}) =>
      sum + (all || canAccessAllMatchingRows(ability, 'calibrate', 'Appraisal', {unitId}) ? count : 0),
    0,
  )
}
