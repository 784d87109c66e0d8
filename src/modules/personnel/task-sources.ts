import {anyAudience, anyOfficial, defineTaskSource, type TaskSource, whoCan} from '#services/tasks'
import {initialImportTasks} from './first-steps.ts'
import {handoverTasks} from './handover/handover.tasks.ts'
import {commissionLetterTasks, externalEntryTasks} from './liaison/tasks.ts'
import {lostRoleTasks} from './official/forthcoming/index.ts'
import {probationTasks} from './probation/probation.tasks.ts'
import {
  certificateRequestTasks,
  correctionRequestTasks,
  expiringContractTasks,
  leaveBalanceLink,
  orderNumberingTasks,
  pendingLeaveTasks,
  rejectedLeaveTasks,
  retirementCountTasks,
  unreadHrAnswerTasks,
  unrecordedRetirementTasks,
} from './tasks.ts'

export const taskSources: TaskSource[] = [
  defineTaskSource(whoCan('apply', 'Import'), initialImportTasks),
  defineTaskSource(whoCan('read', 'Official'), retirementCountTasks),
  defineTaskSource(whoCan('correct', 'Official'), unrecordedRetirementTasks),
  defineTaskSource(whoCan('draft', 'Order'), orderNumberingTasks),
  defineTaskSource(whoCan('draft', 'Order'), expiringContractTasks),
  defineTaskSource(whoCan('draft', 'Order'), probationTasks),
  defineTaskSource(whoCan('answer', 'CorrectionRequest'), correctionRequestTasks),
  defineTaskSource(whoCan('issue', 'Certificate'), certificateRequestTasks),
  defineTaskSource(
    anyAudience(whoCan('decide', 'OfficialLeave'), whoCan('record', 'OfficialLeave')),
    pendingLeaveTasks,
  ),
  defineTaskSource(anyAudience(whoCan('draft', 'Order'), whoCan('edit', 'Comparison')), externalEntryTasks),
  defineTaskSource(anyOfficial, unreadHrAnswerTasks),
  defineTaskSource(whoCan('edit', 'CommissionLetter'), commissionLetterTasks),
  defineTaskSource(anyAudience(whoCan('create', 'Account'), whoCan('correct', 'Official')), lostRoleTasks),
  defineTaskSource(anyOfficial, rejectedLeaveTasks),
  defineTaskSource(whoCan('ask', 'OfficialLeave'), leaveBalanceLink),
  defineTaskSource(
    anyAudience(anyOfficial, ({actor}) => actor.grants.length + actor.mandates.length > 0),
    handoverTasks,
  ),
]
