// The retention module: how long records are kept, and how they are destroyed through approved disposal lists.
import {can, canSome, type Module} from '#core'
import {findUnreviewedRestore} from '#services/backup'
import {audienceWithPermission, defineTaskSource, type TaskLoader} from '#services/tasks'
import {destroyListedRecords} from './disposal.actions.ts'
import {disposals, legalHolds, listApprovedDisposals, retentionPeriods} from './retention.store.ts'
import {
  disposalPath,
  disposalSubject,
  disposalsAfterRestorePath,
  disposalsRepeatedEventType,
  formatDisposalNumber,
  recordDestructionJobName,
  retentionPath,
  retentionPeriodSubject,
} from './retention.ts'

const disposalTasks: TaskLoader = async ({db}, {ability}) => {
  const lists = await listApprovedDisposals(db, ability)
  return lists
    .filter((list) => can(ability, 'edit', disposalSubject, list))
    .map((list) => ({
      label: {key: 'disposal.destroy.title'},
      about: {key: 'disposal.title', values: {number: formatDisposalNumber(list)}},
      href: disposalPath(list.id),
      ...(list.approvedOn && {cameOn: list.approvedOn}),
    }))
}

const restoreTasks: TaskLoader = async ({db}) => {
  const restore = await findUnreviewedRestore(db, disposalsRepeatedEventType)
  if (!restore) return []
  const about = {key: 'backup.restoredAsOf', values: {madeAt: restore.backedUpAt}}
  return [{label: {key: 'retention.restored.title'}, about, href: disposalsAfterRestorePath, kind: 'request'}]
}

export const retention: Module = {
  name: 'retention',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  records: {...retentionPeriods.record, ...disposals.record, ...legalHolds.record},
  documents: {
    'disposal-list': {approval: async () => (await import('./disposal.paper.ts')).disposalApprovalKind},
  },
  jobs: {[recordDestructionJobName]: destroyListedRecords},
  nav: [
    {
      label: 'retention.many',
      href: retentionPath,
      group: 'governance',
      order: 5,
      shows: (ability) => canSome(ability, 'edit', disposalSubject) || canSome(ability, 'edit', retentionPeriodSubject),
    },
  ],
  tasks: [
    {concerns: audienceWithPermission('edit', 'Disposal'), read: disposalTasks},
    defineTaskSource(audienceWithPermission('edit', retentionPeriodSubject), restoreTasks),
  ],
}
