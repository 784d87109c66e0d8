import type {Deps, Listener} from '#core'
import {docketSubject, stepSubject} from '../docket/docket.ts'
import {syncResolutions} from './in-step.ts'
import {docketsTouched} from './resolution.store.ts'

/** Reading and signing in change nothing, a new docket has no matter yet, and notes are saved while they are typed. */
const idle = /\.(viewed|exported|downloaded|received|noted)$|^identity\.account\.(?!renamed|tied)/

/** Hears of whatever may change a docket's matter in a committee. */
export const matterListener = (deps: Deps): Listener => ({
  hears: [
    docketSubject,
    stepSubject,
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
    const changes = events.filter(({type}) => !idle.test(type))
    const ids = changes.length === 0 ? [] : await docketsTouched(tx.db, changes)
    if (ids.length > 0) await syncResolutions(tx, deps, ids)
  },
})
