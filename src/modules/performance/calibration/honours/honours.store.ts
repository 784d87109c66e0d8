import {sql} from 'kysely'
import {lockRow, type Reader, type Writer, withEvents} from '#core'
import {readJson} from '#lib'
import {formatWeight} from '../../decimal.ts'
import {roundSubject} from '../../round/round.ts'
import type {AppraisalHonoursTable} from '../tables.ts'
import {publishedGrades} from './honours.ts'

export const honours = withEvents('appraisalHonours', {
  subject: roundSubject,
  of: 'roundId',
  event: 'performance.appraisal-round',
  as: {number: 'announcementNumber'},
  say: {
    percents: (percents) =>
      readJson(percents)
        .map(({grade, percent}) => `${grade} ${formatWeight(percent)}%`)
        .join(', '),
  },
})

export const honoursOf = (db: Reader, roundId: string): Promise<AppraisalHonoursTable | undefined> =>
  db.selectFrom('appraisalHonours').selectAll().where('roundId', '=', roundId).executeTakeFirst()

export const lockHonours = (db: Writer, roundId: string): Promise<AppraisalHonoursTable | undefined> =>
  lockRow(db, db.selectFrom('appraisalHonours').selectAll().where('roundId', '=', roundId)).executeTakeFirst()

export type NamesQuery = {
  roundId: string
  grade: string
  after: {sortKey: string; id: string} | null
  limit: number | null
}

/** Officials with a published grade, in the order of their names. Only their post and office go with the name. */
export const honouredNames = (db: Reader, {roundId, grade, after, limit}: NamesQuery) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['appraisal.id', 'appraisal.unitId', 'appraisal.positionTitle', 'appraisal.positionLevel'])
    .select(['official.title', 'official.firstName', 'official.surname', 'official.sortKey'])
    .where('appraisal.roundId', '=', roundId)
    .where('appraisal.state', 'in', ['told', 'acknowledged'])
    .where('appraisal.grade', '=', publishedGrades.find((each) => each === grade) ?? '')
    .$if(after !== null, (query) =>
      query
        .where('official.sortKey', '>=', after?.sortKey ?? '')
        .where((where) =>
          where.or([where('official.sortKey', '>', after?.sortKey ?? ''), where('appraisal.id', '>', after?.id ?? '')]),
        ),
    )
    .orderBy('official.sortKey')
    .orderBy('appraisal.id')
    .$if(limit !== null, (query) => query.limit(sql.lit(limit ?? 0)))
    .execute()

export type HonouredRow = Awaited<ReturnType<typeof honouredNames>>[number]

/** The name after which the next page begins, found by the id of its form. */
export const placeOfName = (db: Reader, roundId: string, appraisalId: string) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['appraisal.id', 'official.sortKey'])
    .where('appraisal.id', '=', appraisalId)
    .where('appraisal.roundId', '=', roundId)
    .executeTakeFirst()

/** How many officials reached each published grade. */
export async function honouredCounts(db: Reader, roundId: string): Promise<Map<string, number>> {
  const rows = await db
    .selectFrom('appraisal')
    .select(({fn}) => ['grade', fn.countAll().as('count')])
    .where('roundId', '=', roundId)
    .where('state', 'in', ['told', 'acknowledged'])
    .where('grade', 'in', [...publishedGrades])
    .groupBy('grade')
    .execute()
  return new Map(rows.map(({grade, count}) => [grade ?? '', Number(count)]))
}

/** How many forms of the round cannot be on the list yet. */
export async function countUntold(db: Reader, roundId: string): Promise<number> {
  const untold = db
    .selectFrom('appraisal')
    .where('roundId', '=', roundId)
    .where('state', 'not in', ['told', 'acknowledged'])
  return Number((await untold.select(({fn}) => fn.countAll().as('count')).executeTakeFirstOrThrow()).count)
}
