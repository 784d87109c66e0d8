import {
  allOfficialsAudience,
  audienceWithPermission,
  combineTaskAudiences,
  defineTaskSource,
  type TaskSource,
} from '#services/tasks'
import {initialImportTasks} from './first-steps.ts'
import {handoverTasks} from './handover/handover.tasks.ts'
import {commissionLetterTasks, externalEntryTasks} from './liaison/tasks.ts'
import {wronglyRevokedRoleTasks} from './official/forthcoming/index.ts'
import {probationTasks} from './probation/probation.tasks.ts'
import {
  certificateRequestTasks,
  correctionRequestTasks,
  expiringContractTasks,
  leaveBalanceShortcutTasks,
  orderNumberingTasks,
  pendingLeaveTasks,
  rejectedLeaveTasks,
  retirementCountTasks,
  unreadHrAnswerTasks,
  unrecordedRetirementTasks,
} from './tasks.ts'

export const taskSources: TaskSource[] = [
  defineTaskSource(audienceWithPermission('apply', 'Import'), initialImportTasks),
  defineTaskSource(audienceWithPermission('read', 'Official'), retirementCountTasks),
  defineTaskSource(audienceWithPermission('correct', 'Official'), unrecordedRetirementTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), orderNumberingTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), expiringContractTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), probationTasks),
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
  defineTaskSource(audienceWithPermission('edit', 'CommissionLetter'), commissionLetterTasks),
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
