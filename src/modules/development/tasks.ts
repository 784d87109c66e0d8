// The development tasks: individual plans that await agreement or follow-up, and courses that await results.
import {type Caller, can, canSome, type Deps} from '#core'
import {audienceWithPermission, defineDeadlineSource, summariseAsOneLine, type Task} from '#services/tasks'
import {addDays, fullName} from '#thai'
import {listCoursesAwaitingResults} from './course/course.store.ts'
import {coursePath, courseSubject} from './course/course.ts'
import {listPlansAwaitingUser, listPlansToFollowUp} from './plan/plan.store.ts'
import {individualPlanPath, individualPlanSubject, individualPlansPath} from './plan/plan.ts'

/** The superior is reminded this many days before an activity ends. */
const followUpReminderDays = 7

const buildPlanTask = (plan: Awaited<ReturnType<typeof listPlansAwaitingUser>>[number]): Task => ({
  label: {key: `individualPlan.task.${plan.state}`},
  about: {key: 'individualPlan.about', values: {name: fullName(plan), year: plan.fiscalYear}},
  href: individualPlanPath(plan.id),
})

export const planFollowUpDeadlines = defineDeadlineSource(audienceWithPermission('approve', individualPlanSubject), {
  list: ({db, clock}) => listPlansToFollowUp(db, addDays(clock.today(), followUpReminderDays)),
  toTasks: (_, {ability}, open) =>
    open
      .filter((plan) => can(ability, 'approve', individualPlanSubject, plan))
      .map((plan) => ({...buildPlanTask(plan), dueOn: plan.dueOn})),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseAsOneLine(
      'individualPlan.overdue',
      individualPlansPath,
      overdue.filter((plan) => can(ability, 'read', individualPlanSubject, plan)).length,
    ),
})

export async function developmentTasks({db, clock}: Deps, {ability}: Caller): Promise<Task[]> {
  const [plans, courses] = await Promise.all([
    canSome(ability, 'approve', individualPlanSubject) ? listPlansAwaitingUser(db, ability) : [],
    canSome(ability, 'edit', courseSubject) ? listCoursesAwaitingResults(db, ability, clock.today()) : [],
  ])
  return [
    ...plans.map((plan): Task => ({...buildPlanTask(plan), notice: 'decide', kind: 'request'})),
    ...courses.map(({id, title, endsOn}) => ({
      label: {key: 'course.task'},
      about: {key: 'course.about', values: {title}},
      href: `${coursePath(id)}/results`,
      cameOn: endsOn,
    })),
  ]
}
