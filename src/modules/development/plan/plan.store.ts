import {
  type Ability,
  type Action,
  cached,
  cachedQuery,
  createRowPrecheck,
  type Reader,
  type SqlCondition,
  visible,
} from '#core'
import {selectCompetencyGaps, selectReleasedAppraisals, selectStatedDevelopmentNeeds} from '#modules/performance'
import {leftServiceStatus, provinceOfUnit, unitOnDaySql} from '#modules/personnel'
import {defineDisposalByDeletion, extractRowTexts, wipeDataAttachedToRecords} from '#services/disposal'
import {readSetting} from '#services/settings'
import {type Day, fiscalYearEnd} from '#thai'
import {maxUnfinishedWorkItems} from '#web'
import {officialNameColumns} from '../names.store.ts'
import {type IndividualPlan, individualPlanSubject, individualPlans} from './plan.ts'

export const findIndividualPlan = (db: Reader, officialId: string, fiscalYear: number) =>
  db
    .selectFrom('individualPlan')
    .selectAll()
    .where('officialId', '=', officialId)
    .where('fiscalYear', '=', fiscalYear)
    .executeTakeFirst()

export const listPlanActivities = (db: Reader, planId: string) =>
  db.selectFrom('planActivity').selectAll().where('planId', '=', planId).orderBy('id').execute()

/**
 * Finds a released appraisal, by its ID or as an official's latest, with the development needs that it identifies.
 * Returns null unless the user may read its result.
 */
export async function findAppraisalWithDevelopmentNeeds(
  db: Reader,
  ability: Ability,
  by: 'id' | 'officialId',
  id: string,
  today: Day,
) {
  const form = await selectReleasedAppraisals(db, ability)
    .select(['appraisal.id', 'appraisal.officialId'])
    .where(`appraisal.${by}`, '=', id)
    .orderBy('appraisalRound.endsOn', 'desc')
    .executeTakeFirst()
  if (!form) return null
  const one = selectReleasedAppraisals(db, ability).where('appraisal.id', '=', form.id)
  const [gaps, wishes] = await Promise.all([
    selectCompetencyGaps(one, await readSetting(db, 'development.gapBelow', today))
      .select('appraisalItem.name as need')
      .orderBy('appraisalItem.number')
      .execute(),
    selectStatedDevelopmentNeeds(one).select(['need', 'way', 'period']).orderBy('appraisalDevelopment.id').execute(),
  ])
  const written = wishes.map(({need, way, period}) => ({need, way: `${way} (${period})`}))
  const unwritten = gaps.filter(({need}) => !written.some((wish) => wish.need === need))
  return {...form, needs: [...unwritten.map(({need}) => ({need, way: null})), ...written]}
}

const selectPlansWithNames = (db: Reader) =>
  db
    .selectFrom('individualPlan')
    .innerJoin('official', 'official.id', 'individualPlan.officialId')
    .selectAll('individualPlan')
    .select(officialNameColumns)

export const listIndividualPlans = (
  db: Reader,
  ability: Ability,
  {fiscalYear, day}: {fiscalYear: number; day: Day},
  from: number,
  limit: number,
) =>
  selectPlansWithNames(db)
    // The plan's own `unitId` changes when the official moves.
    .select(unitOnDaySql(day).as('unitOnDay'))
    .where('fiscalYear', '=', fiscalYear)
    .where(visible(ability, 'read', individualPlanSubject, 'individualPlan'))
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .limit(limit)
    .offset(from)
    .execute()

/** The unfinished plans of earlier years, of officials who are still in service. */
export const listEarlierUnfinishedPlans = (db: Reader, ability: Ability, fiscalYear: number) =>
  selectPlansWithNames(db)
    .where('fiscalYear', '<', fiscalYear)
    .where('state', '!=', 'done')
    .where('official.status', '!=', leftServiceStatus)
    .where(visible(ability, 'read', individualPlanSubject, 'individualPlan'))
    .orderBy('individualPlan.id')
    .limit(maxUnfinishedWorkItems)
    .execute()

export const listOpenPlansBySuperior = (db: Reader, superiorId: string) =>
  selectPlansWithNames(db)
    .where('superiorId', '=', superiorId)
    .where('state', '!=', 'done')
    .where('official.status', '!=', leftServiceStatus)
    .orderBy('individualPlan.id')
    .execute()

const selectPlansOfServingOfficials = (db: Reader) =>
  selectPlansWithNames(db)
    .where('official.status', '!=', leftServiceStatus)
    .orderBy('fiscalYear')
    .orderBy('individualPlan.id')

const waitingPlans = cachedQuery((db: Reader, {accept, approve}: {accept: SqlCondition; approve: SqlCondition}) =>
  selectPlansOfServingOfficials(db)
    .where((is) =>
      is.or([
        is.and([accept, is('officialAgreedOn', 'is', null)]),
        is.and([approve, is('state', '=', 'proposed'), is('superiorAgreedOn', 'is', null)]),
      ]),
    )
    .limit(50),
)

const hasPlansToAgree = createRowPrecheck((db) =>
  db
    .selectFrom('individualPlan')
    .select(['officialId', 'superiorId', 'unitId'])
    .where((is) => is('officialAgreedOn', 'is', null).or('state', '=', 'proposed')),
)

/** Lists the plans that await the user's agreement. */
export async function listPlansAwaitingUser(db: Reader, ability: Ability) {
  const rules = [
    ...ability.rulesFor('accept', individualPlanSubject),
    ...ability.rulesFor('approve', individualPlanSubject),
  ]
  if (!(await hasPlansToAgree(db, rules))) return []
  const may = (action: Action<'IndividualPlan'>) => visible(ability, action, individualPlanSubject, 'individualPlan')
  return waitingPlans(db, {accept: may('accept'), approve: may('approve')})
}

/**
 * Lists the agreed plans with an unfinished activity that ends by `until`, without checking permissions. `dueOn` is the
 * earliest such end date.
 */
export const listPlansToFollowUp = cached((db: Reader, until: Day) => {
  const unfinished = db
    .selectFrom('planActivity')
    .select(({fn}) => ['planId', fn.min('endsOn').as('dueOn')])
    .where('progress', 'in', ['open', 'running'])
    .where('endsOn', '<=', until)
    .groupBy('planId')
  return selectPlansOfServingOfficials(db)
    .innerJoin(unfinished.as('unfinished'), 'unfinished.planId', 'individualPlan.id')
    .select('unfinished.dueOn')
    .where('state', '=', 'agreed')
    .$narrowType<{dueOn: Day}>()
    .execute()
})

/**
 * Lists the year's courses for which the plan's official is nominated, and the planned courses that cover one of
 * `needs`.
 */
export const listCoursesForPlan = (db: Reader, {officialId, fiscalYear}: IndividualPlan, needs: string[]) =>
  db
    .selectFrom('course')
    .leftJoin('courseParticipant', (join) => join.onRef('courseId', '=', 'course.id').on('officialId', '=', officialId))
    .select(['course.id', 'title', 'startsOn', 'endsOn', 'result'])
    .where('fiscalYear', '=', fiscalYear)
    .where('state', '!=', 'cancelled')
    .where((is) =>
      is.or([is('result', 'is not', null), is.and([is('state', '=', 'planned'), is('need', 'in', ['', ...needs])])]),
    )
    .orderBy('startsOn')
    .execute()

/** Lists the plans that are unfinished or whose year has not ended, each with its official's current unit. */
export const listActiveIndividualPlans = (db: Reader, fiscalYear: number) =>
  db
    .selectFrom('individualPlan')
    .innerJoin('official', 'official.id', 'individualPlan.officialId')
    .selectAll('individualPlan')
    .select('official.unitId as worksIn')
    .where((is) => is.or([is('state', '!=', 'done'), is('fiscalYear', '>=', fiscalYear)]))
    .execute()

/**
 * Disposal of individual plans. Retention runs from the end of a plan's fiscal year, even if it is unfinished, and its
 * activities are deleted with it.
 */
export const disposableIndividualPlans = defineDisposalByDeletion('individualPlan', {
  subject: individualPlanSubject,
  endedOn: ({fiscalYear}) => fiscalYearEnd(fiscalYear),
  words: async ({id}, db) => [
    ...(await individualPlans.names(db, [id], 'th')).values(),
    ...(await listPlanActivities(db, id)).flatMap(extractRowTexts),
  ],
  async clear(tx, {id, unitId, fiscalYear}) {
    await wipeDataAttachedToRecords(tx, {[individualPlanSubject]: [id]})
    await tx.db.deleteFrom('planActivity').where('planId', '=', id).execute()
    return {unitId: await provinceOfUnit(tx.db, unitId), fiscalYear}
  },
})
