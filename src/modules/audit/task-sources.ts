import {type TaskSource, tasksFor, whoCan} from '#services/tasks'

export const taskSources: TaskSource[] = [
  tasksFor(
    whoCan('issue', 'Finding'),
    async () => (await import('./follow-up/finding/urgent/urgent.tasks.ts')).urgentTasks,
  ),
  tasksFor(whoCan('read', 'AuditNotice'), async () => (await import('./follow-up/auditee/tasks.ts')).agencyCountTasks),
  tasksFor(
    whoCan('inspect', 'Finding'),
    async () => (await import('./follow-up/finding/board/board.tasks.ts')).followUpTasks,
  ),
  tasksFor(whoCan('review', 'Engagement'), async () => (await import('./fieldwork/paper/review.tasks.ts')).reviewTasks),
  tasksFor(
    whoCan('work', 'Engagement'),
    async () => (await import('./planning/schedule/schedule.tasks.ts')).scheduleTasks,
  ),
  tasksFor(whoCan('work', 'Engagement'), async () => (await import('./tasks/tasks.ts')).auditorTasks),
  tasksFor(whoCan('read', 'AuditNotice'), async () => (await import('./follow-up/auditee/tasks.ts')).agencyTasks),
]
