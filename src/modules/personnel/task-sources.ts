import {
  allOfficialsAudience,
  audienceWithPermission,
  combineTaskAudiences,
  defineTaskSource,
  type TaskSource,
} from '#services/tasks'
import {initialImportTasks} from './first-steps.ts'
import {handoverTasks} from './handover/handover.tasks.ts'
import {commissionLetterDeadlines, externalEntryTasks} from './liaison/tasks.ts'
import {wronglyRevokedRoleTasks} from './official/forthcoming/index.ts'
import {firstEvaluationDeadlines, unstartedProbationTasks} from './probation/probation.tasks.ts'
import {
  certificateRequestTasks,
  correctionRequestTasks,
  expiringContractTasks,
  heldOrderTasks,
  leaveBalanceShortcutTasks,
  missingContractTasks,
  orderNumberingTasks,
  pendingLeaveTasks,
  rejectedLeaveTasks,
  retirementDeadlines,
  unreadHrAnswerTasks,
} from './tasks.ts'

export const taskSources: TaskSource[] = [
  defineTaskSource(audienceWithPermission('apply', 'Import'), initialImportTasks),
  retirementDeadlines,
  defineTaskSource(audienceWithPermission('draft', 'Order'), orderNumberingTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), heldOrderTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), missingContractTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), expiringContractTasks),
  firstEvaluationDeadlines,
  defineTaskSource(audienceWithPermission('draft', 'Order'), unstartedProbationTasks),
  defineTaskSource(audienceWithPermission('answer', 'CorrectionRequest'), correctionRequestTasks),
  defineTaskSource(audienceWithPermission('issue', 'Certificate'), certificateRequestTasks),
  defineTaskSource(
    combineTaskAudiences(
      audienceWithPermission('decide', 'OfficialLeave'),
      audienceWithPermission('record', 'OfficialLeave'),
    ),
    pendingLeaveTasks,
  ),
  defineTaskSource(
    combineTaskAudiences(audienceWithPermission('draft', 'Order'), audienceWithPermission('edit', 'Comparison')),
    externalEntryTasks,
  ),
  defineTaskSource(allOfficialsAudience, unreadHrAnswerTasks),
  commissionLetterDeadlines,
  defineTaskSource(
    combineTaskAudiences(audienceWithPermission('create', 'Account'), audienceWithPermission('correct', 'Official')),
    wronglyRevokedRoleTasks,
  ),
  defineTaskSource(allOfficialsAudience, rejectedLeaveTasks),
  defineTaskSource(audienceWithPermission('ask', 'OfficialLeave'), leaveBalanceShortcutTasks),
  defineTaskSource(
    combineTaskAudiences(allOfficialsAudience, ({actor}) => actor.grants.length + actor.mandates.length > 0),
    handoverTasks,
  ),
]
