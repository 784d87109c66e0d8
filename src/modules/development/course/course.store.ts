import {
  type Ability,
  type Action,
  cached,
  cachedQuery,
  type Reader,
  readInBatches,
  type SqlCondition,
  visible,
} from '#core'
import {leftServiceStatus, unitNameOn} from '#modules/personnel'
import type {Day} from '#thai'
import {officialNameColumns} from '../names.store.ts'
import {individualPlanSubject} from '../plan/plan.ts'
import {type Course, courseSubject, occupiesCoursePlace, participantSubject} from './course.ts'

/**
 * Lists all participants of a course without checking permissions, for counting places and updating personnel files.
 */
export const listCourseParticipants = (db: Reader, courseId: string) =>
  db.selectFrom('courseParticipant').selectAll().where('courseId', '=', courseId).orderBy('id').execute()

export const listVisibleParticipants = (
  db: Reader,
  ability: Ability,
  action: Action<'CourseParticipant'>,
  courseId: string,
) =>
  db
    .selectFrom('courseParticipant')
    .innerJoin('official', 'official.id', 'courseParticipant.officialId')
    .innerJoin('unit', 'unit.id', 'courseParticipant.unitId')
    .innerJoin('course', 'course.id', 'courseParticipant.courseId')
    .selectAll('courseParticipant')
    .select(({ref}) => [...officialNameColumns, unitNameOn('unit', ref('course.startsOn')).as('unitName')])
    .where('courseId', '=', courseId)
    .where(visible(ability, action, participantSubject, 'courseParticipant'))
    .orderBy('official.sortKey')
    .execute()

/**
 * Lists the officials who are not yet nominated and whose agreed individual plan includes the need that the course
 * covers. Only plans that the user may read are considered.
 */
export const listCourseCandidates = (db: Reader, ability: Ability, {id, need, fiscalYear}: Course) =>
  db
    .selectFrom('individualPlan')
    .innerJoin('official', 'official.id', 'individualPlan.officialId')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.unitId', ...officialNameColumns, 'unit.name as unitName'])
    .where('fiscalYear', '=', fiscalYear)
    .where('individualPlan.state', '=', 'agreed')
    .where('official.status', '!=', leftServiceStatus)
    .where(visible(ability, 'read', individualPlanSubject, 'individualPlan'))
    .where('individualPlan.id', 'in', (of) =>
      of
        .selectFrom('planActivity')
        .select('planId')
        .where('need', '=', need ?? '')
        .where('progress', 'in', ['open', 'running']),
    )
    .where('official.id', 'not in', db.selectFrom('courseParticipant').select('officialId').where('courseId', '=', id))
    .orderBy('official.sortKey')
    .limit(300)
    .execute()

const awaitingResultsQuery = cachedQuery(
  (db: Reader, {rows, judged, today}: {rows: SqlCondition; judged: SqlCondition; today: Day}) =>
    db
      .selectFrom('course')
      .select(['id', 'title', 'endsOn'])
      .where('state', '!=', 'cancelled')
      .where('endsOn', '<', today)
      .where(rows)
      .where('id', 'in', (of) =>
        of.selectFrom('courseParticipant').select('courseId').where('result', '=', 'named').where(judged),
      ),
)

/** Lists the finished courses that lack a result which the user may record. */
export const listCoursesAwaitingResults = (db: Reader, ability: Ability, today: Day) =>
  awaitingResultsQuery(db, {
    rows: visible(ability, 'edit', courseSubject, 'course'),
    judged: visible(ability, 'judge', participantSubject, 'courseParticipant'),
    today,
  })

/**
 * Lists the unfinished training courses from before `fiscalYear`. A course is unfinished if it is still planned, or if
 * a participant has no result yet. Cancelled courses are excluded.
 */
export const listEarlierOpenCourses = cached(async (db: Reader, unitId: string, fiscalYear: number) => {
  const withoutResult = db.selectFrom('courseParticipant').select('courseId').where('result', '=', 'named')
  return db
    .selectFrom('course')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '<', fiscalYear)
    .where('state', '!=', 'cancelled')
    .where((is) => is.or([is('state', '=', 'planned'), is('id', 'in', withoutResult)]))
    .orderBy('endsOn')
    .orderBy('id')
    .execute()
})

export const listCourseIdsOfParticipants = async (db: Reader, ids: Iterable<string>): Promise<string[]> =>
  (
    await readInBatches(ids, (batch) => db.selectFrom('courseParticipant').select('courseId').where('id', 'in', batch))
  ).map(({courseId}) => courseId)

/** Loads courses, each with the number of participants who occupy a place in `named`. */
export async function loadCoursesWithOccupiedPlaces(db: Reader, ids: string[]) {
  const rows = await db.selectFrom('course').selectAll().where('id', 'in', ids).execute()
  const people = await db
    .selectFrom('courseParticipant')
    .select(['courseId', 'result'])
    .where('courseId', 'in', ids)
    .execute()
  const byCourse = Map.groupBy(people.filter(occupiesCoursePlace), ({courseId}) => courseId)
  return rows.map((course) => ({...course, named: byCourse.get(course.id)?.length ?? 0}))
}

/** Lists the courses that the user may read, the latest first, each with the number of those who attended in `went`. */
export async function listCoursesWithAttendance(db: Reader, ability: Ability) {
  const rows = await db
    .selectFrom('course')
    .selectAll()
    .select(({selectFrom}) =>
      selectFrom('courseParticipant')
        .select(({fn}) => fn.countAll().as('count'))
        .whereRef('courseId', '=', 'course.id')
        .where('result', 'in', ['passed', 'failed'])
        .as('went'),
    )
    .where(visible(ability, 'read', courseSubject, 'course'))
    .orderBy('startsOn', 'desc')
    .orderBy('id', 'desc')
    .execute()
  return rows.map((row) => ({...row, went: Number(row.went)}))
}
