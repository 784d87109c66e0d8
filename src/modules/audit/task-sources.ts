import {defineTaskSource, type TaskSource, whoCan} from '#services/tasks'
import {reviewTasks} from './fieldwork/paper/review.tasks.ts'
import {agencyTasks} from './follow-up/auditee/tasks.ts'
import {followUpTasks} from './follow-up/finding/board/board.tasks.ts'
import {urgentReportTasks} from './follow-up/finding/urgent/urgent.tasks.ts'
import {scheduleTasks} from './planning/schedule/schedule.tasks.ts'
import {auditorTasks} from './tasks/tasks.ts'

export const taskSources: TaskSource[] = [
  defineTaskSource(whoCan('issue', 'Finding'), urgentReportTasks),
  defineTaskSource(whoCan('read', 'AuditNotice'), agencyTasks),
  defineTaskSource(whoCan('inspect', 'Finding'), followUpTasks),
  defineTaskSource(whoCan('review', 'Engagement'), reviewTasks),
  defineTaskSource(whoCan('work', 'Engagement'), scheduleTasks),
  defineTaskSource(whoCan('work', 'Engagement'), auditorTasks),
]
