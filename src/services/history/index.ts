// Reads the audit trail: its pages, and a record's timeline.
import type {Module} from '#core'

declare module '#core' {
  interface Permissions {
    Reading: 'read'
  }
}

export {changedFields} from './changes.ts'
export {type Disclosed, disclosedNames, readableRecords, withDisclosure} from './disclosure.store.ts'
export {isSealedSince} from './file-names.store.ts'
export {eventFilter, readBefore} from './filter.ts'
export {reachOf, readableOf} from './reach.store.ts'
export {describeValue, eventText, fieldLabel, type RecordNames, subjectOfField} from './text.ts'
export {type History, historyModel, timelineFor, timelineOfRemoved} from './timeline.ts'
export {eventsReached, readableAmong} from './trail-list.store.ts'

export const history: Module = {
  name: 'trail',
  pages: {under: ['trail'], read: async () => (await import('./trail.routes.ts')).trailRoutes},
  abilities({actor: {accountId}, allow}) {
    if (accountId) allow('read', 'Reading', {accountId})
  },
  nav: [{label: 'trail.title', href: '/trail', under: ['/seals'], group: 'office', order: 4, shows: () => true}],
}
