// Lists what was entered after its day or in somebody else's name, so that backdating does not go unnoticed.
import {canSome, type Module} from '#core'
import {recordBackdatedEntries} from './late-entry.actions.ts'
import {hasEntrySignedBy} from './late-entry.store.ts'
import {entriesSignedByMePath, lateEntriesPath} from './late-entry.ts'

export {logBackdatedActionForAuditors} from './late-entry.actions.ts'

export const lateEntries: Module = {
  name: 'late-entries',
  pages: {under: ['recorded-later'], read: async () => (await import('./late-entries.routes.ts')).lateEntryRoutes},
  lists: async () => (await import('./late-entry.list.ts')).lists,
  onPastDays: recordBackdatedEntries,
  nav: [
    {
      label: 'paperRecord.many',
      href: lateEntriesPath,
      group: 'office',
      order: 5,
      shows: (ability) => canSome(ability, 'list', 'PaperRecord'),
    },
    {
      label: 'paperRecord.mine.many',
      href: entriesSignedByMePath,
      group: 'office',
      order: 5,
      isEmptyInbox: async (db, {actor}) => !(await hasEntrySignedBy(db, actor)),
      shows: (ability) => canSome(ability, 'decide', 'DecisionStep'),
    },
  ],
}
