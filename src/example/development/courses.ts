// Development in the example province: last year's courses with their results, this year's plan, and individual plans.

import {type Actor, type Deps, type Tx, transact} from '#core'
import {fixedInstantClock} from '#lib'
import {
  addCourseToDevelopmentPlan,
  nominateParticipants,
  recordCourseResults,
} from '#modules/development/course/course.actions.ts'
import {listCourseParticipants} from '#modules/development/course/course.store.ts'
import {loadOfficialSummaries} from '#modules/development/names.store.ts'
import {
  agreeToIndividualPlan,
  beginIndividualPlan,
  recordActivityProgress,
  savePlanActivity,
} from '#modules/development/plan/plan.actions.ts'
import {listPlanActivities} from '#modules/development/plan/plan.store.ts'
import {individualPlans} from '#modules/development/plan/plan.ts'
import {saveDevelopmentYear} from '#modules/development/year/year.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {loadActorByUsername} from '#services/accounts'
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {buildDemoCaller, capDateAtToday} from '../acting.ts'
import {seedDutyYears} from '../duties/years.ts'
import {coursesText as text} from './texts/index.ts'

const analysis = 'การคิดวิเคราะห์'

/** The example courses. `after` is the start date, in days from the start of the fiscal year. */
const courses = [
  {
    after: 60,
    title: text.titles.teamwork,
    need: 'การทำงานเป็นทีม',
    provider: 'own',
    budget: 48_000_00,
    cost: 45_200_00,
  },
  {
    after: 200,
    title: text.titles.dataAnalysis,
    need: analysis,
    provider: 'ocsc',
    budget: 24_000_00,
    cost: 21_600_00,
  },
] as const

export async function seedCoursesAndDevelopmentPlans(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const year = fiscalYearOf(today)
  const unitId = (await findUnitByName(deps.db, 'จ.มห'))?.id ?? ''
  const hr = await loadActorByUsername(deps, 'hr-officer')
  const people = await Promise.all(
    ['official', 'unit-contact', 'agency-clerk'].map((it) => loadActorByUsername(deps, it)),
  )
  const ids = people.map(({officialId}) => officialId ?? '')
  const names = [...(await loadOfficialSummaries(deps.db, ids)).values()].map(({name}) => name).sort()
  // The compliance rules use a development plan's creation timestamp as the date on which planning was done. In a test,
  // the clock may be ahead of the simulated today, so timestamps are capped at that date.
  const now = () => [deps.clock.now(), `${today}T03:00:00.000Z`].sort()[0] ?? ''
  const by = async <T>(actor: Actor, day: Day, act: (tx: Tx) => Promise<T>) =>
    transact(
      {...deps, clock: fixedInstantClock(capDateAtToday(deps, day), now())},
      await buildDemoCaller(deps, actor),
      act,
    )
  for (const fiscalYear of [year - 1, year]) {
    const start = fiscalYearStart(fiscalYear)
    const aims = text.aimsOfYear
    await by(hr, addDays(start, 30), (tx) =>
      saveDevelopmentYear(
        tx,
        {unitId, fiscalYear},
        {aims, budget: 180_000_00, approvedOn: null, staffBudget: 6_400_000_00},
        0,
      ),
    )
    for (const {after, cost, budget, ...course} of courses) {
      const startsOn = addDays(start, after)
      const endsOn = addDays(start, after + 2)
      const id = await by(hr, addDays(start, 35), async (tx) => {
        const session = {organiser: null, letter: null, trainingKind: 'course', startsOn, endsOn, hours: 18} as const
        const more = {venue: null, audience: text.audience, places: 20, budget, funds: null}
        const id = await addCourseToDevelopmentPlan(tx, unitId, {...course, ...session, ...more})
        if (endsOn < today) await nominateParticipants(tx, id, [], names.join('\n'))
        return id
      })
      const rows = (await listCourseParticipants(deps.db, id)).map(
        (it, at) => ({key: it.id, result: at === 1 ? 'absent' : 'passed', certificate: null}) as const,
      )
      if (endsOn < today)
        await by(hr, addDays(endsOn, 5), (tx) => recordCourseResults(tx, id, {rows, cost, reason: null, version: 1}))
    }
  }
  for (const [at, official] of people.entries()) {
    const day = addDays(fiscalYearStart(year), 45)
    const plan = await by(official, day, (tx) => createIndividualPlan(tx, year))
    if (at === 1) continue
    // Build an actor for the official's superior by hand, because most superiors in the example data have no account.
    const superior = plan.superiorId
      ? {...official, accountId: null, grants: [], officialId: plan.superiorId, name: plan.superiorName}
      : await loadActorByUsername(deps, 'governor')
    const agreedOn = addDays(day, 3)
    await by(superior, agreedOn, async (tx) =>
      agreeToIndividualPlan(tx, plan.id, await currentPlanVersion(tx, plan.id)),
    )
    const followedOn = addDays(today, -7)
    if (followedOn < agreedOn) continue
    await by(official, followedOn, async (tx) => {
      const [{id} = {id: ''}] = await listPlanActivities(tx.db, plan.id)
      const found = {progress: 'running', result: text.activities.progress, hours: null} as const
      await recordActivityProgress(tx, plan.id, id, found, await currentPlanVersion(tx, plan.id))
    })
  }
  await seedDutyYears(deps, 'development', 'hr-officer')
}

const currentPlanVersion = async (tx: Tx, id: string) => (await individualPlans.locked(tx, id, null)).version

/**
 * Creates the acting official's individual development plan, with an activity for each gap and one further need, and
 * records the official's agreement.
 */
async function createIndividualPlan(tx: Tx, year: number) {
  const id = await beginIndividualPlan(tx, null)
  const days = {startsOn: tx.today, endsOn: fiscalYearEnd(year)}
  const gaps = await listPlanActivities(tx.db, id)
  for (const {id: gap, need} of gaps)
    await savePlanActivity(
      tx,
      id,
      gap,
      {need, method: 'others', way: text.activities.coaching, ...days},
      await currentPlanVersion(tx, id),
    )
  const own = {
    need: analysis,
    method: 'course',
    way: text.activities.course,
  } as const
  if (!gaps.some(({need}) => need === analysis))
    await savePlanActivity(tx, id, null, {...own, ...days}, await currentPlanVersion(tx, id))
  await agreeToIndividualPlan(tx, id, await currentPlanVersion(tx, id))
  return individualPlans.locked(tx, id, null)
}
