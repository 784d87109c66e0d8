import type {Deps, Listener} from '#core'
import {docketStepSubject, docketSubject} from '../docket/docket.ts'
import {findAffectedDocketIds} from './resolution.store.ts'
import {syncResolutions} from './resolution-sync.ts'

/**
 * Matches the event types that need no synchronisation: reading and signing in change nothing, a new docket has no
 * committee matter yet, and notes are autosaved during typing.
 */
const ignoredEventPattern = /\.(viewed|exported|downloaded|received|noted)$|^identity\.account\.(?!renamed|tied)/

/**
 * Keeps disciplinary dockets in sync with the sub-commission that considers them. When a related record changes, such
 * as an agenda item or a resolution, it synchronises the affected dockets.
 */
export const createSubcommissionSyncListener = (deps: Deps): Listener => ({
  hears: [
    docketSubject,
    docketStepSubject,
    'AgendaItem',
    'Resolution',
    'Meeting',
    'Committee',
    'RoleGrant',
    'Account',
    'OfficialFamily',
    'FormerFile',
  ],
  async listen(tx, events) {
    const changes = events.filter(({type}) => !ignoredEventPattern.test(type))
    const ids = changes.length === 0 ? [] : await findAffectedDocketIds(tx.db, changes)
    if (ids.length > 0) await syncResolutions(tx, deps, ids)
  },
})
