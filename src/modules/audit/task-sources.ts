import {audienceWithPermission, defineTaskSource, type TaskSource} from '#services/tasks'
import {reviewTasks} from './fieldwork/paper/review.tasks.ts'
import {agencyTasks} from './follow-up/auditee/tasks.ts'
import {followUpTasks} from './follow-up/finding/board/board.tasks.ts'
import {urgentReportTasks} from './follow-up/finding/urgent/urgent.tasks.ts'
import {loadAuditScheduleTasks} from './planning/schedule/schedule.tasks.ts'
import {auditorTasks} from './tasks/tasks.ts'

export const taskSources: TaskSource[] = [
  defineTaskSource(audienceWithPermission('issue', 'Finding'), urgentReportTasks),
  defineTaskSource(audienceWithPermission('read', 'AuditNotice'), agencyTasks),
  defineTaskSource(audienceWithPermission('inspect', 'Finding'), followUpTasks),
  defineTaskSource(audienceWithPermission('review', 'Engagement'), reviewTasks),
  defineTaskSource(audienceWithPermission('work', 'Engagement'), loadAuditScheduleTasks),
  defineTaskSource(audienceWithPermission('work', 'Engagement'), auditorTasks),
]
