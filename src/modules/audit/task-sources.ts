import {type TaskSource, tasksFor, whoCan} from '#services/tasks'
import {reviewTasks} from './fieldwork/paper/review.tasks.ts'
import {agencyTasks} from './follow-up/auditee/tasks.ts'
import {followUpTasks} from './follow-up/finding/board/board.tasks.ts'
import {urgentTasks} from './follow-up/finding/urgent/urgent.tasks.ts'
import {scheduleTasks} from './planning/schedule/schedule.tasks.ts'
import {auditorTasks} from './tasks/tasks.ts'

export const taskSources: TaskSource[] = [
  tasksFor(whoCan('issue', 'Finding'), urgentTasks),
  tasksFor(whoCan('read', 'AuditNotice'), agencyTasks),
  tasksFor(whoCan('inspect', 'Finding'), followUpTasks),
  tasksFor(whoCan('review', 'Engagement'), reviewTasks),
  tasksFor(whoCan('work', 'Engagement'), scheduleTasks),
  tasksFor(whoCan('work', 'Engagement'), auditorTasks),
]
