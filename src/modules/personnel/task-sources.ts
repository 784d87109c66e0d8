import {anyOf, anyOfficial, type TaskSource, tasksFor, whoCan} from '#services/tasks'
import {firstSteps} from './first-steps.ts'
import {handoverTasks} from './handover/handover.tasks.ts'
import {keyingTasks, letterTasks} from './liaison/tasks.ts'
import {lostRoleTasks} from './official/forthcoming/index.ts'
import {probationTasks} from './probation/probation.tasks.ts'
import {
  certificatesWaiting,
  contractsEnding,
  exitsToRecord,
  leaveBalanceLink,
  leaveRefused,
  leaveWaiting,
  ordersToNumber,
  ownNews,
  requestsWaiting,
  retiring,
} from './tasks.ts'

export const taskSources: TaskSource[] = [
  tasksFor(whoCan('apply', 'Import'), firstSteps),
  tasksFor(whoCan('read', 'Official'), retiring),
  tasksFor(whoCan('correct', 'Official'), exitsToRecord),
  tasksFor(whoCan('draft', 'Order'), ordersToNumber),
  tasksFor(whoCan('draft', 'Order'), contractsEnding),
  tasksFor(whoCan('draft', 'Order'), probationTasks),
  tasksFor(whoCan('answer', 'CorrectionRequest'), requestsWaiting),
  tasksFor(whoCan('issue', 'Certificate'), certificatesWaiting),
  tasksFor(anyOf(whoCan('decide', 'OfficialLeave'), whoCan('record', 'OfficialLeave')), leaveWaiting),
  tasksFor(anyOf(whoCan('draft', 'Order'), whoCan('edit', 'Comparison')), keyingTasks),
  tasksFor(anyOfficial, ownNews),
  tasksFor(whoCan('edit', 'CommissionLetter'), letterTasks),
  tasksFor(anyOf(whoCan('create', 'Account'), whoCan('correct', 'Official')), lostRoleTasks),
  tasksFor(anyOfficial, leaveRefused),
  tasksFor(whoCan('ask', 'OfficialLeave'), leaveBalanceLink),
  tasksFor(
    anyOf(anyOfficial, ({actor}) => actor.grants.length + actor.mandates.length > 0),
    handoverTasks,
  ),
]
