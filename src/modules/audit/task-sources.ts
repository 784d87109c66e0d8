import {type TaskSource, tasksFor, whoCan} from '#services/tasks'

export const taskSources: TaskSource[] = [
  tasksFor(whoCan('issue', 'Finding'), async () => (await import('./finding/urgent/urgent.tasks.ts')).urgentTasks),
  tasksFor(whoCan('read', 'AuditNotice'), async () => (await import('./auditee/tasks.ts')).agencyCountTasks),
  tasksFor(whoCan('inspect', 'Finding'), async () => (await import('./finding/board/board.tasks.ts')).followUpTasks),
  tasksFor(whoCan('review', 'Engagement'), async () => (await import('./paper/review.tasks.ts')).reviewTasks),
  tasksFor(whoCan('work', 'Engagement'), async () => (await import('./schedule/schedule.tasks.ts')).scheduleTasks),
  tasksFor(whoCan('work', 'Engagement'), async () => (await import('./tasks/tasks.ts')).auditorTasks),
  tasksFor(whoCan('read', 'AuditNotice'), async () => (await import('./auditee/tasks.ts')).agencyTasks),
]
