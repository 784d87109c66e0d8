// Development in the example province: last year's courses with their results, this year's plan, and individual plans.

import {type Actor, type Deps, type Tx, transact} from '#core'
import {clockAt} from '#lib'
import {namePeople, planCourse, recordResults} from '#modules/development/course/course.actions.ts'
import {participantsOf} from '#modules/development/course/course.store.ts'
import {officialsOf} from '#modules/development/names.store.ts'
import {agreePlan, beginPlan, followActivity, writeActivity} from '#modules/development/plan/plan.actions.ts'
import {activitiesOf} from '#modules/development/plan/plan.store.ts'
import {plans} from '#modules/development/plan/plan.ts'
import {planYear} from '#modules/development/year/year.actions.ts'
import {unitNamed} from '#modules/personnel'
import {actorNamed} from '#services/accounts'
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {callerOf, todayAtLatest} from '../acting.ts'
import {exampleYears} from '../duties/years.ts'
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

export async function developmentDemo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const year = fiscalYearOf(today)
  const unitId = (await unitNamed(deps.db, 'จ.มห'))?.id ?? ''
  const hr = await actorNamed(deps, 'hr-officer')
  const people = await Promise.all(['official', 'unit-contact', 'agency-clerk'].map((it) => actorNamed(deps, it)))
  const ids = people.map(({officialId}) => officialId ?? '')
  const names = [...(await officialsOf(deps.db, ids)).values()].map(({name}) => name).sort()
  // Timestamps are capped at the demo's today, because the duty to plan counts as done when the plan is recorded, and
  // the real clock may be later.
  const now = () => [deps.clock.now(), `${today}T03:00:00.000Z`].sort()[0] ?? ''
  const by = async <T>(actor: Actor, day: Day, act: (tx: Tx) => Promise<T>) =>
    transact({...deps, clock: clockAt(todayAtLatest(deps, day), now())}, await callerOf(deps, actor), act)
  for (const fiscalYear of [year - 1, year]) {
    const start = fiscalYearStart(fiscalYear)
    const aims = text.aimsOfYear
    await by(hr, addDays(start, 30), (tx) =>
      planYear(tx, {unitId, fiscalYear}, {aims, budget: 180_000_00, approvedOn: null, staffBudget: 6_400_000_00}, 0),
    )
    for (const {after, cost, budget, ...course} of courses) {
      const startsOn = addDays(start, after)
      const endsOn = addDays(start, after + 2)
      const id = await by(hr, addDays(start, 35), async (tx) => {
        const session = {organiser: null, letter: null, trainingKind: 'course', startsOn, endsOn, hours: 18} as const
        const more = {venue: null, audience: text.audience, places: 20, budget, funds: null}
        const id = await planCourse(tx, unitId, {...course, ...session, ...more})
        if (endsOn < today) await namePeople(tx, id, [], names.join('\n'))
        return id
      })
      const rows = (await participantsOf(deps.db, id)).map(
        (it, at) => ({key: it.id, result: at === 1 ? 'absent' : 'passed', certificate: null}) as const,
      )
      if (endsOn < today)
        await by(hr, addDays(endsOn, 5), (tx) => recordResults(tx, id, {rows, cost, reason: null, version: 1}))
    }
  }
  for (const [at, official] of people.entries()) {
    const day = addDays(fiscalYearStart(year), 45)
    const plan = await by(official, day, (tx) => written(tx, year))
    if (at === 1) continue
    // most superiors of the example have no account
    const superior = plan.superiorId
      ? {...official, accountId: null, grants: [], officialId: plan.superiorId, name: plan.superiorName}
      : await actorNamed(deps, 'governor')
    const agreedOn = addDays(day, 3)
    await by(superior, agreedOn, async (tx) => agreePlan(tx, plan.id, await seen(tx, plan.id)))
    const followedOn = addDays(today, -7)
    if (followedOn < agreedOn) continue
    await by(official, followedOn, async (tx) => {
      const [{id} = {id: ''}] = await activitiesOf(tx.db, plan.id)
      const found = {progress: 'running', result: text.activities.progress, hours: null} as const
      await followActivity(tx, plan.id, id, found, await seen(tx, plan.id))
    })
  }
  await exampleYears(deps, 'development', 'hr-officer')
}

const seen = async (tx: Tx, id: string) => (await plans.locked(tx, id, null)).version

/**
 * Creates the acting official's individual development plan, with an activity for each gap and one further need, and
 * records the official's agreement.
 */
async function written(tx: Tx, year: number) {
  const id = await beginPlan(tx, null)
  const days = {startsOn: tx.today, endsOn: fiscalYearEnd(year)}
  const gaps = await activitiesOf(tx.db, id)
  for (const {id: gap, need} of gaps)
    await writeActivity(
      tx,
      id,
      gap,
      {need, method: 'others', way: text.activities.coaching, ...days},
      await seen(tx, id),
    )
  const own = {
    need: analysis,
    method: 'course',
    way: text.activities.course,
  } as const
  if (!gaps.some(({need}) => need === analysis))
    await writeActivity(tx, id, null, {...own, ...days}, await seen(tx, id))
  await agreePlan(tx, id, await seen(tx, id))
  return plans.locked(tx, id, null)
}
