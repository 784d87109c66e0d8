import {sql} from 'kysely'
import {lockRow, type Reader, type Writer, withEvents} from '#core'
import {readJson} from '#lib'
import {formatWeight} from '../../decimal.ts'
import {roundSubject} from '../../round/round.ts'
import type {TopRatingsAnnouncementTable} from '../tables.ts'
import {publishedGrades} from './honours.ts'

export const topRatingsAnnouncements = withEvents('appraisalHonours', {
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

export const findTopRatingsAnnouncement = (
  db: Reader,
  roundId: string,
): Promise<TopRatingsAnnouncementTable | undefined> =>
  db.selectFrom('appraisalHonours').selectAll().where('roundId', '=', roundId).executeTakeFirst()

export const lockTopRatingsAnnouncement = (
  db: Writer,
  roundId: string,
): Promise<TopRatingsAnnouncementTable | undefined> =>
  lockRow(db, db.selectFrom('appraisalHonours').selectAll().where('roundId', '=', roundId)).executeTakeFirst()

export type TopRatedQuery = {
  roundId: string
  grade: string
  after: {sortKey: string; id: string} | null
  limit: number | null
}

/** Lists the officials with a given top rating, sorted by name. Only their name, position and unit are selected. */
export const listTopRatedOfficials = (db: Reader, {roundId, grade, after, limit}: TopRatedQuery) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select([
      'appraisal.id',
      'appraisal.officialId',
      'appraisal.unitId',
      'appraisal.positionTitle',
      'appraisal.positionLevel',
    ])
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

export type TopRatedOfficialRow = Awaited<ReturnType<typeof listTopRatedOfficials>>[number]

/** Finds the pagination cursor (sort key and ID) of an appraisal in the list of top ratings. */
export const findTopRatedListCursor = (db: Reader, roundId: string, appraisalId: string) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .select(['appraisal.id', 'official.sortKey'])
    .where('appraisal.id', '=', appraisalId)
    .where('appraisal.roundId', '=', roundId)
    .executeTakeFirst()

/** How many officials reached each published grade. */
export async function countTopRatedByGrade(db: Reader, roundId: string): Promise<Map<string, number>> {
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

/** Counts the round's appraisals whose results are not released, and therefore cannot be listed yet. */
export async function countUnreleasedAppraisals(db: Reader, roundId: string): Promise<number> {
  const unreleased = db
    .selectFrom('appraisal')
    .where('roundId', '=', roundId)
    .where('state', 'not in', ['told', 'acknowledged'])
  return Number((await unreleased.select(({fn}) => fn.countAll().as('count')).executeTakeFirstOrThrow()).count)
}
