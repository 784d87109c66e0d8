// A year's development statistics: needs, courses, individual plans and the training hours in personnel files.

import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, cached, type Reader, subqueryHasId} from '#core'
import {pluckIds, readJson, sumCounts} from '#lib'
import type {AutoCompletionRule} from '#modules/duties'
import {
  hasDestroyedRound,
  selectCompetencyGaps,
  selectReleasedAppraisals,
  selectStatedDevelopmentNeeds,
} from '#modules/performance'
import {inServiceCondition, listUnitStaff} from '#modules/personnel'
import {countDeletedInYear} from '#services/disposal'
import {readSetting} from '#services/settings'
import {bangkokDay, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {findDevelopmentDocument, readDevelopmentApprovals} from '../document/document.store.ts'
import {developmentPlanDocumentType} from '../document/document.ts'
import {individualPlanSubject} from '../plan/plan.ts'
import {getFiscalYearReferenceDate} from './year.ts'

export type DevelopmentYearKey = {unitId: string; fiscalYear: number}

const selectProvinceUnitIds = (db: Reader, {unitId}: Pick<DevelopmentYearKey, 'unitId'>) =>
  db.selectFrom('unit').select('id').where('provinceId', '=', unitId)

/** Returns the IDs of the officials who served in a province on a date, regardless of later arrivals and departures. */
export const loadStaffIdsOnDate = cached(async (db: Reader, unitId: string, day: Day) => {
  const units = pluckIds(await selectProvinceUnitIds(db, {unitId}).execute())
  return new Set(pluckIds(await listUnitStaff(db, units, day)))
})

export const readDevelopmentPlanApprovals = async (db: Reader, {unitId, fiscalYear}: DevelopmentYearKey) =>
  readDevelopmentApprovals(
    db,
    await findDevelopmentDocument(db, {unitId, matter: developmentPlanDocumentType, year: fiscalYear}),
  )

export const findDevelopmentYear = (db: Reader, {unitId, fiscalYear}: DevelopmentYearKey) =>
  db
    .selectFrom('developmentYear')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', fiscalYear)
    .executeTakeFirst()

/**
 * Returns the date on which the year's plan counts as complete: its first approval or, without one, the date from which
 * it had both aims and an uncancelled course.
 */
export const findPlanCompletionDate: AutoCompletionRule['dayOf'] = async (db, year, earlier) => {
  const plan = await findDevelopmentYear(db, year)
  const course = await db
    .selectFrom('course')
    .select('recordedAt')
    .where((where) => where.and(year))
    .where('state', '!=', 'cancelled')
    .orderBy('recordedAt')
    .limit(1)
    .executeTakeFirst()
  if (!plan || !course) return null
  const {approved} = await readDevelopmentPlanApprovals(db, year)
  const [approvedOn] = [plan.approvedOn, approved.at(-1)?.closedOn].filter(Boolean).sort()
  return approvedOn ?? earlier ?? bangkokDay(plan.recordedAt > course.recordedAt ? plan.recordedAt : course.recordedAt)
}

/**
 * Counts a year's staff development needs, using each person's last appraisal of the previous year. If that year has no
 * appraisals, the year's own are used. People are left out only if they left before the year began. If any appraisal
 * round of the year used has been destroyed, nothing is counted.
 */
export const countDevelopmentNeeds = (
  db: Reader,
  ability: Ability | null,
  {unitId, fiscalYear}: DevelopmentYearKey,
  today: Day,
) => cachedNeeds(db, ability, unitId, fiscalYear, getFiscalYearReferenceDate(fiscalYear, today))

const cachedNeeds = cached(
  async (db: Reader, ability: Ability | null, unitId: string, fiscalYear: number, today: Day) => {
    const year = {unitId, fiscalYear}
    const appraisalsIn = (fiscalYear: number) =>
      selectReleasedAppraisals(db, ability)
        .where('appraisalRound.fiscalYear', '=', fiscalYear)
        .where('appraisalRound.unitId', 'in', selectProvinceUnitIds(db, year))
    const hasEarlier = await appraisalsIn(year.fiscalYear - 1)
      .select('appraisal.id')
      .limit(1)
      .executeTakeFirst()
    const from = year.fiscalYear - (hasEarlier || (await hasDestroyedRound(db, year.fiscalYear - 1)) ? 1 : 0)
    const forms = appraisalsIn(from).where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('appraisal as next')
            .select('next.id')
            .whereRef('next.officialId', '=', 'appraisal.officialId')
            .where('next.roundId', 'in', (next) =>
              next
                .selectFrom('appraisalRound as nextRound')
                .select('nextRound.id')
                .whereRef('nextRound.endsOn', '>', 'appraisalRound.endsOn')
                .where('nextRound.fiscalYear', '=', from),
            )
            .where('next.state', 'in', ['told', 'acknowledged']),
        ),
      ),
    )
    const least = await readSetting(db, 'development.gapBelow', today)
    if (await hasDestroyedRound(db, from)) return {from, least, gone: true, appraised: 0, gaps: [], all: []}
    const [all, gaps, wishes] = await Promise.all([
      forms.select('appraisal.officialId').execute(),
      selectCompetencyGaps(forms, least).select(['appraisalItem.name as need', 'appraisal.officialId']).execute(),
      selectStatedDevelopmentNeeds(forms).select(['appraisalDevelopment.need', 'appraisal.officialId']).execute(),
    ])
    const staff = from < fiscalYear ? await loadStaffIdsOnDate(db, unitId, fiscalYearStart(fiscalYear)) : null
    const hasServed = ({officialId}: {officialId: string}) => staff?.has(officialId) ?? true
    return {
      from,
      least,
      appraised: all.filter(hasServed).length,
      gaps: countPeopleByNeed(gaps.filter(hasServed)),
      all: countPeopleByNeed([...gaps, ...wishes].filter(hasServed)),
    }
  },
)

const countPeopleByNeed = (rows: {need: string; officialId: string}[]) =>
  [...Map.groupBy(rows, ({need}) => need)]
    .map(([need, of]) => ({need, people: new Set(of.map(({officialId}) => officialId)).size}))
    .sort((a, b) => b.people - a.people || a.need.localeCompare(b.need, 'th'))

/** Lists a year's courses with the numbers of people who were nominated, attended and passed. */
async function listCoursesWithCounts(db: Reader, {unitId, fiscalYear}: DevelopmentYearKey) {
  const ofYear = db.selectFrom('course').where('course.unitId', '=', unitId).where('fiscalYear', '=', fiscalYear)
  const [all, counts] = await Promise.all([
    ofYear.selectAll().orderBy('startsOn').orderBy('id').execute(),
    ofYear
      .innerJoin('courseParticipant', 'courseParticipant.courseId', 'course.id')
      .select(({fn}) => ['courseId', 'result', fn.countAll().as('count')])
      .groupBy(['courseId', 'result'])
      .execute(),
  ])
  const byCourse = Map.groupBy(counts, ({courseId}) => courseId)
  return all.map((course) => {
    const having = (result: string) => Number(byCourse.get(course.id)?.find((of) => of.result === result)?.count ?? 0)
    const went = having('passed') + having('failed')
    return {...course, named: went + having('named') + having('absent'), went, passed: having('passed')}
  })
}

/**
 * Sums each official's development hours in a year, from the training entries in the personnel file and completed plan
 * activities other than courses.
 */
export async function sumDevelopmentHours(db: Reader, fiscalYear: number, people: string[] | Expression<unknown>) {
  const isAmong = (column: string) =>
    Array.isArray(people)
      ? sql<SqlBool>`${sql.ref(column)} in (${sql.join(people)})`
      : subqueryHasId(people, sql.ref(column))
  const [trainings, activities] = await Promise.all([
    db
      .selectFrom('officialEntry')
      .select(['officialId', 'details'])
      .where(isAmong('officialEntry.officialId'))
      .where('kind', '=', 'training')
      .where('supersededAt', 'is', null)
      .where('validFrom', '>=', fiscalYearStart(fiscalYear))
      .where('validFrom', '<=', fiscalYearEnd(fiscalYear))
      .execute(),
    db
      .selectFrom('planActivity')
      .innerJoin('individualPlan', 'individualPlan.id', 'planActivity.planId')
      .select(['officialId', 'hours'])
      .where(isAmong('individualPlan.officialId'))
      .where('fiscalYear', '=', fiscalYear)
      .where('progress', '=', 'done')
      .where((is) => is.or([is('method', 'is', null), is('method', '!=', 'course')]))
      .execute(),
  ])
  const sums = new Map<string, number>()
  const trained = trainings.map(({officialId, details}) => ({
    officialId,
    hours: readJson<{hours?: unknown}>(details).hours,
  }))
  for (const {officialId, hours} of [...trained, ...activities])
    sums.set(officialId, (sums.get(officialId) ?? 0) + Number(hours ?? 0))
  return sums
}

export async function readDevelopmentTargets(db: Reader, day: Day) {
  const [days, hoursPerDay, percent] = await Promise.all([
    readSetting(db, 'development.daysPerPerson', day),
    readSetting(db, 'development.hoursPerDay', day),
    readSetting(db, 'development.budgetPercent', day),
  ])
  return {days, hoursPerDay, percent}
}

/**
 * Returns a province's headcount for a year and the development hours per official. It is cached because it reads every
 * personnel file.
 */
const staffHours = cached(async (db: Reader, unitId: string, fiscalYear: number, today: Day) => {
  const end = fiscalYearEnd(fiscalYear)
  if (end < today) {
    const served = await loadStaffIdsOnDate(db, unitId, end)
    const all = await sumDevelopmentHours(db, fiscalYear, db.selectFrom('official').select('official.id'))
    return {hours: new Map([...all].filter(([id]) => served.has(id))), people: {count: served.size}}
  }
  const staff = db
    .selectFrom('official')
    .where('official.unitId', 'in', selectProvinceUnitIds(db, {unitId}))
    .where(inServiceCondition(today))
  const [hours, people] = await Promise.all([
    sumDevelopmentHours(db, fiscalYear, staff.select('official.id')),
    staff.select(({fn}) => fn.countAll().as('count')).executeTakeFirstOrThrow(),
  ])
  return {hours, people}
})

/** Loads all statistics for a year's development page and printed documents. */
export const loadDevelopmentFigures = (db: Reader, {unitId, fiscalYear}: DevelopmentYearKey, today: Day) =>
  cachedFigures(db, unitId, fiscalYear, today)

const cachedFigures = cached(async (db: Reader, unitId: string, fiscalYear: number, today: Day) => {
  const year = {unitId, fiscalYear}
  const [plan, courses, measures, {hours, people}, states, deleted] = await Promise.all([
    findDevelopmentYear(db, year),
    listCoursesWithCounts(db, year),
    readDevelopmentTargets(db, getFiscalYearReferenceDate(fiscalYear, today)),
    staffHours(db, unitId, fiscalYear, today),
    db
      .selectFrom('individualPlan')
      .select(({fn}) => ['state', fn.countAll().as('count')])
      .where('fiscalYear', '=', year.fiscalYear)
      .where('unitId', 'in', selectProvinceUnitIds(db, year))
      .groupBy('state')
      .execute(),
    countDeletedInYear(db, individualPlanSubject, year.unitId, year.fiscalYear),
  ])
  const plans = (...wanted: string[]) =>
    states.reduce((sum, {state, count}) => sum + (wanted.includes(state) ? Number(count) : 0), 0)
  const live = courses.filter(({state}) => state !== 'cancelled')
  return {
    plan,
    courses,
    measures,
    staff: Number(people.count),
    /**
     * The number of individual development plans that were deleted after their retention period. The other figures
     * include neither those plans nor their training hours.
     */
    deleted,
    developed: hours.size,
    reached: [...hours.values()].filter((sum) => sum >= measures.days * measures.hoursPerDay).length,
    allotted: sumCounts(live.map(({budget}) => budget)),
    spent: live.reduce((sum, {cost}) => sum + (cost ?? 0), 0),
    plans: {all: plans('draft', 'proposed', 'agreed', 'done'), agreed: plans('agreed', 'done'), done: plans('done')},
  }
})

export type DevelopmentFigures = Awaited<ReturnType<typeof loadDevelopmentFigures>>
