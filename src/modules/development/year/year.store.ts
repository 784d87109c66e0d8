// A year's development statistics: needs, courses, individual plans and the training hours in personnel files.

import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, cached, hasId, type Reader} from '#core'
import {idsOf, readJson, sum} from '#lib'
import type {Completion} from '#modules/duties'
import {gapsIn, hasDestroyedRound, toldAppraisals, wishesIn} from '#modules/performance'
import {leftService, postedOn} from '#modules/personnel'
import {deletedOfYear} from '#services/disposal'
import {readSetting} from '#services/settings'
import {bangkokDay, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {findDocument, readRequests} from '../document/document.store.ts'
import {planMatter} from '../document/document.ts'
import {planSubject} from '../plan/plan.ts'
import {reportingDay} from './year.ts'

export type Year = {unitId: string; fiscalYear: number}

const unitsOf = (db: Reader, {unitId}: Pick<Year, 'unitId'>) =>
  db.selectFrom('unit').select('id').where('provinceId', '=', unitId)

const staffOf = (db: Reader, year: Year) =>
  db.selectFrom('official').where('official.unitId', 'in', unitsOf(db, year)).where('status', '!=', leftService)

/** Returns the IDs of the officials who served in a province on a date, regardless of later arrivals and departures. */
export const staffOn = cached(async (db: Reader, unitId: string, day: Day) => {
  const units = idsOf(await unitsOf(db, {unitId}).execute())
  return new Set(idsOf(await postedOn(db, units, day)))
})

export const readPlanRequests = async (db: Reader, {unitId, fiscalYear}: Year) =>
  readRequests(db, await findDocument(db, {unitId, matter: planMatter, year: fiscalYear}))

export const yearPlanOf = (db: Reader, {unitId, fiscalYear}: Year) =>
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
export const plannedOn: Completion['dayOf'] = async (db, year, earlier) => {
  const plan = await yearPlanOf(db, year)
  const course = await db
    .selectFrom('course')
    .select('recordedAt')
    .where((where) => where.and(year))
    .where('state', '!=', 'cancelled')
    .orderBy('recordedAt')
    .limit(1)
    .executeTakeFirst()
  if (!plan || !course) return null
  const {approved} = await readPlanRequests(db, year)
  const [approvedOn] = [plan.approvedOn, approved.at(-1)?.closedOn].filter(Boolean).sort()
  return approvedOn ?? earlier ?? bangkokDay(plan.recordedAt > course.recordedAt ? plan.recordedAt : course.recordedAt)
}

/**
 * Counts a year's development needs from each person's last appraisal of the previous year, or of the same year if the
 * previous year has no appraisals. People who left before the year began are excluded, but later departures are not.
 * Nothing is counted once an appraisal round of the source year has been destroyed.
 */
export const needsOf = (db: Reader, ability: Ability | null, {unitId, fiscalYear}: Year, today: Day) =>
  needs(db, ability, unitId, fiscalYear, reportingDay(fiscalYear, today))

const needs = cached(async (db: Reader, ability: Ability | null, unitId: string, fiscalYear: number, today: Day) => {
  const year = {unitId, fiscalYear}
  const appraisalsIn = (fiscalYear: number) =>
    toldAppraisals(db, ability)
      .where('appraisalRound.fiscalYear', '=', fiscalYear)
      .where('appraisalRound.unitId', 'in', unitsOf(db, year))
  const hasEarlier = await appraisalsIn(year.fiscalYear - 1)
    .select('appraisal.id')
    .limit(1)
    .executeTakeFirst()
  const from = year.fiscalYear - (hasEarlier || (await hasDestroyedRound(db, year.fiscalYear - 1)) ? 1 : 0)
  const forms = appraisalsIn(from).where(({not, exists, selectFrom}) =>
    not(
      exists(
        selectFrom('appraisal as next')
          .innerJoin('appraisalRound as nextRound', 'nextRound.id', 'next.roundId')
          .select('next.id')
          .whereRef('next.officialId', '=', 'appraisal.officialId')
          .whereRef('nextRound.endsOn', '>', 'appraisalRound.endsOn')
          .where('nextRound.fiscalYear', '=', from)
          .where('next.state', 'in', ['told', 'acknowledged']),
      ),
    ),
  )
  const least = await readSetting(db, 'development.gapBelow', today)
  if (await hasDestroyedRound(db, from)) return {from, least, gone: true, appraised: 0, gaps: [], all: []}
  const [all, gaps, wishes] = await Promise.all([
    forms.select('appraisal.officialId').execute(),
    gapsIn(forms, least).select(['appraisalItem.name as need', 'appraisal.officialId']).execute(),
    wishesIn(forms).select(['appraisalDevelopment.need', 'appraisal.officialId']).execute(),
  ])
  const staff = from < fiscalYear ? await staffOn(db, unitId, fiscalYearStart(fiscalYear)) : null
  const hasServed = ({officialId}: {officialId: string}) => staff?.has(officialId) ?? true
  return {
    from,
    least,
    appraised: all.filter(hasServed).length,
    gaps: counted(gaps.filter(hasServed)),
    all: counted([...gaps, ...wishes].filter(hasServed)),
  }
})

const counted = (rows: {need: string; officialId: string}[]) =>
  [...Map.groupBy(rows, ({need}) => need)]
    .map(([need, of]) => ({need, people: new Set(of.map(({officialId}) => officialId)).size}))
    .sort((a, b) => b.people - a.people || a.need.localeCompare(b.need, 'th'))

/** Lists a year's courses with the numbers of people who were nominated, attended and passed. */
async function coursesOf(db: Reader, {unitId, fiscalYear}: Year) {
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
export async function hoursIn(db: Reader, fiscalYear: number, people: string[] | Expression<unknown>) {
  const isAmong = (column: string) =>
    Array.isArray(people) ? sql<SqlBool>`${sql.ref(column)} in (${sql.join(people)})` : hasId(people, sql.ref(column))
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

export async function measuresOn(db: Reader, day: Day) {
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
const staffHours = cached(async (db: Reader, unitId: string, fiscalYear: number, isOver: boolean) => {
  const year = {unitId, fiscalYear}
  const end = fiscalYearEnd(year.fiscalYear)
  if (isOver) {
    const served = await staffOn(db, unitId, end)
    const all = await hoursIn(db, year.fiscalYear, db.selectFrom('official').select('official.id'))
    return {hours: new Map([...all].filter(([id]) => served.has(id))), people: {count: served.size}}
  }
  const staff = staffOf(db, year).where((is) => is.or([is('enteredOn', 'is', null), is('enteredOn', '<=', end)]))
  const [hours, people] = await Promise.all([
    hoursIn(db, year.fiscalYear, staff.select('official.id')),
    staff.select(({fn}) => fn.countAll().as('count')).executeTakeFirstOrThrow(),
  ])
  return {hours, people}
})

/** Loads all statistics for a year's development page and printed documents. */
export const figuresOf = (db: Reader, {unitId, fiscalYear}: Year, today: Day) => figures(db, unitId, fiscalYear, today)

const figures = cached(async (db: Reader, unitId: string, fiscalYear: number, today: Day) => {
  const year = {unitId, fiscalYear}
  const end = fiscalYearEnd(year.fiscalYear)
  const [plan, courses, measures, {hours, people}, states, deleted] = await Promise.all([
    yearPlanOf(db, year),
    coursesOf(db, year),
    measuresOn(db, reportingDay(fiscalYear, today)),
    staffHours(db, unitId, fiscalYear, end < today),
    db
      .selectFrom('individualPlan')
      .select(({fn}) => ['state', fn.countAll().as('count')])
      .where('fiscalYear', '=', year.fiscalYear)
      .where('unitId', 'in', unitsOf(db, year))
      .groupBy('state')
      .execute(),
    deletedOfYear(db, planSubject, year.unitId, year.fiscalYear),
  ])
  const plans = (...wanted: string[]) =>
    states.reduce((sum, {state, count}) => sum + (wanted.includes(state) ? Number(count) : 0), 0)
  const live = courses.filter(({state}) => state !== 'cancelled')
  return {
    plan,
    courses,
    measures,
    staff: Number(people.count),
    /** The number of destroyed plans. These plans and their hours are missing from the other figures. */
    deleted,
    developed: hours.size,
    reached: [...hours.values()].filter((sum) => sum >= measures.days * measures.hoursPerDay).length,
    allotted: sum(live.map(({budget}) => budget)),
    spent: live.reduce((sum, {cost}) => sum + (cost ?? 0), 0),
    plans: {all: plans('draft', 'proposed', 'agreed', 'done'), agreed: plans('agreed', 'done'), done: plans('done')},
  }
})

export type Figures = Awaited<ReturnType<typeof figuresOf>>
