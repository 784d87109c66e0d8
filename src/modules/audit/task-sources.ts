import {
  audienceWithPermission,
  combineTaskAudiences,
  defineDeadlineSource,
  defineTaskSource,
  type TaskSource,
} from '#services/tasks'
import {reviewTasks} from './fieldwork/paper/review.tasks.ts'
import {documentRequestDeadlines} from './fieldwork/request/document-request.tasks.ts'
import {agencyConfirmationTasks} from './follow-up/auditee/tasks.ts'
import {findingDecisionTasks} from './follow-up/finding/board/board.tasks.ts'
import {findingSteps} from './follow-up/finding/step/step.tasks.ts'
import {followUpRoundTasks} from './follow-up/round/round.tasks.ts'
import {tortWork} from './follow-up/tort/tort.tasks.ts'
import {lateStartTasks} from './planning/schedule/schedule.tasks.ts'
import {procedureWork, reportDeadlines} from './tasks/engagement-deadlines.ts'
import {defineOpenWorkSources} from './tasks/open-work.ts'
import {scheduledDates} from './tasks/scheduled-dates.ts'
import {auditorTasks} from './tasks/tasks.ts'
import {unopenedAudits} from './tasks/unopened-audits.ts'

const auditors = audienceWithPermission('work', 'Engagement')
const auditorsAndAgencies = combineTaskAudiences(auditors, audienceWithPermission('read', 'AuditNotice'))

export const taskSources: TaskSource[] = [
  ...defineOpenWorkSources(auditorsAndAgencies, findingSteps),
  ...defineOpenWorkSources(auditors, tortWork),
  defineDeadlineSource(auditors, reportDeadlines),
  defineDeadlineSource(auditorsAndAgencies, documentRequestDeadlines),
  ...defineOpenWorkSources(auditors, procedureWork),
  defineTaskSource(audienceWithPermission('confirm', 'Finding'), agencyConfirmationTasks),
  defineTaskSource(audienceWithPermission('follow-up', 'Finding'), findingDecisionTasks),
  defineTaskSource(auditorsAndAgencies, followUpRoundTasks),
  defineTaskSource(audienceWithPermission('review', 'Engagement'), reviewTasks),
  defineDeadlineSource(audienceWithPermission('lead', 'Engagement'), unopenedAudits),
  lateStartTasks,
  ...defineOpenWorkSources(auditors, scheduledDates),
  defineTaskSource(auditors, auditorTasks),
]
