import type {WayBack} from './way-back.ts'

export const developmentWaysBack: Record<string, WayBack> = {
  development_year: ['/duties/development/edit'],
  individual_plan: ['/duties/development/plans/:id/withdrawal'],
  plan_activity: [
    '/duties/development/plans/:id/activities/:activity',
    '/duties/development/plans/:id/activities/:activity/follow-up',
    '/duties/development/plans/:id/activities/:activity/removal',
  ],
  course: [
    '/duties/development/courses/:id/edit',
    '/duties/development/courses/:id/cancellation',
    '/duties/development/courses/:id/reopening',
  ],
  course_participant: [
    '/duties/development/courses/:id/results',
    '/duties/development/courses/:id/participants/:participant/removal',
  ],
  decoration_proposal: ['/duties/decorations'],
}
