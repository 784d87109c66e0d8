// Reads the audit trail: its pages, and a record's timeline.
import type {Module} from '#core'

declare module '#core' {
  interface Permissions {
    Reading: 'read'
  }
}

export {describeChangedFields} from './changes.ts'
export {
  applyDisclosureRules,
  findReadableRecordIds,
  loadDisclosedNames,
  type RowWithAccessLevel,
} from './disclosure.store.ts'
export {buildDraftCondition, listDraftFileIds, precedesRelease, type TrailReader} from './drafts.store.ts'
export {filesEncryptedAfterEventCondition} from './file-names.store.ts'
export {parseBeforeCursor, toEventFilter} from './filter.ts'
export {loadReadableRecordSets, selectReadableIds} from './readable-records.store.ts'
export {
  describeEventType,
  findTrailFieldLabel,
  formatAuditFieldValue,
  getReferencedRecordType,
  type RecordNameLookup,
} from './text.ts'
export {loadRemovedRecordTimeline, loadTimeline, type RecordTimeline, toHistoryViewModel} from './timeline.ts'
export {findReadableEventSubjects, listReadableEvents} from './trail-list.store.ts'

export const history: Module = {
  name: 'trail',
  pages: {under: ['trail'], read: async () => (await import('./trail.routes.ts')).trailRoutes},
  lists: async () => [(await import('./trail.list.ts')).trailList],
  abilities({actor: {accountId}, allow}) {
    if (accountId) allow('read', 'Reading', {accountId})
  },
  nav: [
    {
      label: 'trail.title',
      href: '/trail',
      under: ['/seals'],
      group: 'office',
      order: 4,
      isForOffice: true,
      shows: () => true,
    },
  ],
}
