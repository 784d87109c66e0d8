import {sql} from 'kysely'
import {type Ability, type Action, cachedQuery, type Reader, type SqlCondition, visible, whoHas} from '#core'
import {gapsIn, toldAppraisals, wishesIn} from '#modules/performance'
import {leftService, provinceOfUnit} from '#modules/personnel'
import {deletedWhole, textsIn, wipe} from '#services/disposal'
import {readSetting} from '#services/settings'
import {type Day, fiscalYearEnd} from '#thai'
import {maxOpenItems} from '#web'
import {nameColumns} from '../names.store.ts'
import {type Plan, planSubject, plans} from './plan.ts'

export const planOfYear = (db: Reader, officialId: string, fiscalYear: number) =>
  db
    .selectFrom('individualPlan')
    .selectAll()
    .where('officialId', '=', officialId)
    .where('fiscalYear', '=', fiscalYear)
    .executeTakeFirst()

export const activitiesOf = (db: Reader, planId: string) =>
  db.selectFrom('planActivity').selectAll().where('planId', '=', planId).orderBy('id').execute()

/**
 * Finds a released appraisal, by its ID or as an official's latest, with the development needs that it identifies.
 * Returns null unless the user may read its result.
 */
export async function appraisalWithGaps(db: Reader, ability: Ability, by: 'id' | 'officialId', id: string, today: Day) {
  const form = await toldAppraisals(db, ability)
    .select(['appraisal.id', 'appraisal.officialId'])
    .where(`appraisal.${by}`, '=', id)
    .orderBy('appraisalRound.endsOn', 'desc')
    .executeTakeFirst()
  if (!form) return null
  const one = toldAppraisals(db, ability).where('appraisal.id', '=', form.id)
  const [gaps, wishes] = await Promise.all([
    gapsIn(one, await readSetting(db, 'development.gapBelow', today))
      .select('appraisalItem.name as need')
      .orderBy('appraisalItem.number')
      .execute(),
    wishesIn(one).select(['need', 'way', 'period']).orderBy('appraisalDevelopment.id').execute(),
  ])
  const written = wishes.map(({need, way, period}) => ({need, way: `${way} (${period})`}))
  const unwritten = gaps.filter(({need}) => !written.some((wish) => wish.need === need))
  return {...form, needs: [...unwritten.map(({need}) => ({need, way: null})), ...written]}
}

const withNames = (db: Reader) =>
  db
    .selectFrom('individualPlan')
    .innerJoin('official', 'official.id', 'individualPlan.officialId')
    .selectAll('individualPlan')
    .select(nameColumns)

export const plansOfYear = (db: Reader, ability: Ability, fiscalYear: number, from: number, most: number) =>
  withNames(db)
    .where('fiscalYear', '=', fiscalYear)
    .where(visible(ability, 'read', planSubject, 'individualPlan'))
    .orderBy('official.sortKey')
    .orderBy('official.id')
    .limit(most)
    .offset(from)
    .execute()

/** The unfinished plans of earlier years, of officials who are still in service. */
export const plansOpenBefore = (db: Reader, ability: Ability, fiscalYear: number) =>
  withNames(db)
    .where('fiscalYear', '<', fiscalYear)
    .where('state', '!=', 'done')
    .where('official.status', '!=', leftService)
    .where(visible(ability, 'read', planSubject, 'individualPlan'))
    .orderBy('individualPlan.id')
    .limit(maxOpenItems)
    .execute()

export const openPlansUnder = (db: Reader, superiorId: string) =>
  withNames(db)
    .where('superiorId', '=', superiorId)
    .where('state', '!=', 'done')
    .where('official.status', '!=', leftService)
    .orderBy('individualPlan.id')
    .execute()

const waitingPlans = cachedQuery(
  (db: Reader, {accept, approve, today}: {accept: SqlCondition; approve: SqlCondition; today: Day}) => {
    const overdue = db
      .selectFrom('planActivity')
      .select('planActivity.id')
      .where('planId', '=', sql.ref<string>('individualPlan.id'))
      .where('progress', 'in', ['open', 'running'])
      .where('endsOn', '<=', today)
    return withNames(db)
      .select(({selectFrom}) =>
        selectFrom('planActivity')
          .select(({fn}) => fn.min('endsOn').as('dueOn'))
          .whereRef('planId', '=', 'individualPlan.id')
          .where('progress', 'in', ['open', 'running'])
          .as('dueOn'),
      )
      .where('official.status', '!=', leftService)
      .where((is) =>
        is.or([
          is.and([accept, is('officialAgreedOn', 'is', null)]),
          is.and([approve, is('state', '=', 'proposed'), is('superiorAgreedOn', 'is', null)]),
          is.and([approve, is('state', '=', 'agreed'), is.exists(overdue)]),
        ]),
      )
      .orderBy('individualPlan.id')
      .limit(50)
  },
)

const hasPlans = whoHas((db) =>
  db
    .selectFrom('individualPlan')
    .select(['officialId', 'superiorId', 'unitId'])
    .where((is) => is('officialAgreedOn', 'is', null).or('state', 'in', ['proposed', 'agreed'])),
)

/**
 * Lists the plans that await the user's agreement or follow-up. `dueOn` is the earliest end date of a plan's unfinished
 * activities.
 */
export async function plansWaiting(db: Reader, ability: Ability, today: Day) {
  const rules = [...ability.rulesFor('accept', planSubject), ...ability.rulesFor('approve', planSubject)]
  if (!(await hasPlans(db, rules))) return []
  const may = (action: Action<'IndividualPlan'>) => visible(ability, action, planSubject, 'individualPlan')
  return waitingPlans(db, {accept: may('accept'), approve: may('approve'), today})
}

/**
 * Lists the year's courses for which the plan's official is nominated, and the planned courses that cover one of
 * `needs`.
 */
export const coursesFor = (db: Reader, {officialId, fiscalYear}: Plan, needs: string[]) =>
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
export const runningPlans = (db: Reader, fiscalYear: number) =>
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
export const disposablePlans = deletedWhole('individualPlan', {
  subject: planSubject,
  endedOn: ({fiscalYear}) => fiscalYearEnd(fiscalYear),
  words: async ({id}, db) => [
    ...(await plans.names(db, [id], 'th')).values(),
    ...(await activitiesOf(db, id)).flatMap(textsIn),
  ],
  async clear(tx, {id, unitId, fiscalYear}) {
    await wipe(tx, {[planSubject]: [id]})
    await tx.db.deleteFrom('planActivity').where('planId', '=', id).execute()
    return {unitId: await provinceOfUnit(tx.db, unitId), fiscalYear}
  },
})
