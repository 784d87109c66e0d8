// The development tasks: individual plans that await agreement or follow-up, and courses that await results.
import {type Caller, canSome, type Deps} from '#core'
import type {Task} from '#services/tasks'
import {fullName} from '#thai'
import {listCoursesAwaitingResults} from './course/course.store.ts'
import {coursePath, courseSubject} from './course/course.ts'
import {listPlansAwaitingUser} from './plan/plan.store.ts'
import {individualPlanPath, individualPlanSubject} from './plan/plan.ts'

export async function developmentTasks({db, clock}: Deps, {ability}: Caller): Promise<Task[]> {
  const [plans, courses] = await Promise.all([
    canSome(ability, 'approve', individualPlanSubject) ? listPlansAwaitingUser(db, ability, clock.today()) : [],
    canSome(ability, 'edit', courseSubject) ? listCoursesAwaitingResults(db, ability, clock.today()) : [],
  ])
  return [
    ...plans.map((plan) => ({
      label: {key: `individualPlan.task.${plan.state}`},
      about: {key: 'individualPlan.about', values: {name: fullName(plan), year: plan.fiscalYear}},
      href: individualPlanPath(plan.id),
      dueOn: plan.state === 'agreed' ? (plan.dueOn as string | null) : null,
      ...(plan.state !== 'agreed' && {notice: 'decide' as const, kind: 'request' as const}),
    })),
    ...courses.map(({id, title, endsOn}) => ({
      label: {key: 'course.task'},
      about: {key: 'course.about', values: {title}},
      href: `${coursePath(id)}/results`,
      cameOn: endsOn,
    })),
  ]
}
