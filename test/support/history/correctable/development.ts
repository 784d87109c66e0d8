import type {TableCorrectionMethod} from './corrected-by.ts'

export const developmentCorrections: Record<string, TableCorrectionMethod> = {
  development_year: ['/duties/development/edit'],
  development_document: {derived: 'It only identifies the plan or list of a year, whose requests hold the text.'},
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
