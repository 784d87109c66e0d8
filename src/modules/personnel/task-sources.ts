import {anyOf, anyOfficial, type TaskSource, tasksFor, whoCan} from '#services/tasks'

export const taskSources: TaskSource[] = [
  tasksFor(
    anyOf(whoCan('import', 'Unit'), whoCan('apply', 'Import')),
    async () => (await import('./first-steps.ts')).firstSteps,
  ),
  tasksFor(whoCan('read', 'Official'), async () => (await import('./tasks.ts')).retiring),
  tasksFor(whoCan('correct', 'Official'), async () => (await import('./tasks.ts')).exitsToRecord),
  tasksFor(whoCan('draft', 'Order'), async () => (await import('./tasks.ts')).ordersToNumber),
  tasksFor(whoCan('draft', 'Order'), async () => (await import('./tasks.ts')).contractsEnding),
  tasksFor(whoCan('draft', 'Order'), async () => (await import('./probation/probation.tasks.ts')).probationTasks),
  tasksFor(whoCan('answer', 'CorrectionRequest'), async () => (await import('./tasks.ts')).requestsWaiting),
  tasksFor(whoCan('issue', 'Certificate'), async () => (await import('./tasks.ts')).certificatesWaiting),
  tasksFor(
    anyOf(whoCan('decide', 'OfficialLeave'), whoCan('record', 'OfficialLeave')),
    async () => (await import('./tasks.ts')).leaveWaiting,
  ),
  tasksFor(
    anyOf(whoCan('draft', 'Order'), whoCan('edit', 'Comparison')),
    async () => (await import('./liaison/tasks.ts')).keyingTasks,
  ),
  tasksFor(anyOfficial, async () => (await import('./tasks.ts')).ownNews),
  tasksFor(whoCan('edit', 'CommissionLetter'), async () => (await import('./liaison/tasks.ts')).letterTasks),
  tasksFor(
    anyOf(whoCan('create', 'Account'), whoCan('correct', 'Official')),
    async () => (await import('./official/forthcoming/index.ts')).lostRoleTasks,
  ),
  tasksFor(anyOfficial, async () => (await import('./tasks.ts')).leaveRefused),
  tasksFor(
    anyOf(anyOfficial, ({actor}) => actor.grants.length + actor.mandates.length > 0),
    async () => (await import('./handover/handover.tasks.ts')).handoverTasks,
  ),
]
