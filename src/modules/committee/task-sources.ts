import {hasRole} from '#core'
import {anyOf, type TaskSource, tasksFor, whoCan} from '#services/tasks'

export const taskSources: TaskSource[] = [
  tasksFor(whoCan('read', 'Meeting'), async () => (await import('./meeting/meeting.tasks.ts')).meetingTasks),
  tasksFor(
    ({actor}) => hasRole(actor, 'committee-member'),
    async () => (await import('./agenda/agenda-change.ts')).changeTasks,
  ),
  tasksFor(whoCan('edit', 'Minutes'), async () => (await import('./minutes/minutes.tasks.ts')).remarksToAnswer),
  tasksFor(whoCan('comment', 'Minutes'), async () => (await import('./minutes/minutes.tasks.ts')).minutesToRead),
  tasksFor(
    whoCan('edit', 'Resolution'),
    async () => (await import('./resolution/resolution-letter.panel.ts')).letterTasks,
  ),
  tasksFor(whoCan('place', 'AgendaOffer'), async () => (await import('./offer/offer.panel.ts')).offerTasks),
  tasksFor(whoCan('edit', 'Committee'), async () => (await import('./committee/committee.tasks.ts')).committeeTasks),
  tasksFor(whoCan('edit', 'Resolution'), async () => (await import('./register/register.tasks.ts')).registerTasks),
  tasksFor(
    whoCan('read', 'OversightProject'),
    async () => (await import('./oversight/oversight.tasks.ts')).oversightTasks,
  ),
  tasksFor(
    anyOf(whoCan('edit', 'AgendaItem'), whoCan('answer', 'Meeting')),
    async () => (await import('./question/question.tasks.ts')).questionTasks,
  ),
  tasksFor(whoCan('read', 'MemberProposal'), async () => (await import('./offer/offer.panel.ts')).proposalTasks),
  tasksFor(whoCan('edit', 'Meeting'), async () => (await import('./meeting/leaver.mail.ts')).leaverTasks),
  tasksFor(
    anyOf(whoCan('answer', 'ResolutionTask'), whoCan('answer', 'OversightLetter'), whoCan('edit', 'OversightProject')),
    async () => (await import('./assignment/assignment.tasks.ts')).assignmentTasks,
  ),
]
