import type {Deps, Listener} from '#core'
import {refreshOfficeRuleChanges} from '#modules/compliance'
import {bangkokDay} from '#thai'
import {breaches, listUnnotifiedBreaches} from './breach/breach.store.ts'
import {addHoursToInstant} from './breach/breach.ts'
import {loadBreachTimeLimits, loadDataRequestDueDateCalculator} from './law.ts'
import {dataRequests, listAllOpenDataRequests} from './request/request.store.ts'

/** Updates the stored deadlines of waiting requests and unnotified breaches when the law's numbers change. */
export const createDeadlineListener = (deps: Deps): Listener => ({
  hears: ['OfficeParameter', 'RuleChange'],
  async listen(tx) {
    // The shared cache of rule changes must not hold a change that this transaction may still roll back.
    const current = {...deps, officeLaw: {changes: [], today: tx.today}}
    await refreshOfficeRuleChanges({...current, db: tx.db})
    const dueOf = await loadDataRequestDueDateCalculator(current, tx.db)
    for (const {id, state, kind, receivedOn, dueOn} of await listAllOpenDataRequests(tx.db)) {
      if (state !== 'waiting' || dueOf(receivedOn, kind) === dueOn) continue
      const row = await dataRequests.locked(tx, id, null)
      await dataRequests.change(tx, row, {dueOn: dueOf(row.receivedOn, kind)}, 'redated')
    }
    const limitOf = await loadBreachTimeLimits(current, tx.db)
    const dueAtOf = (knownAt: string) => addHoursToInstant(knownAt, limitOf('noticeHours', bangkokDay(knownAt)))
    for (const {id, knownAt, dueAt} of await listUnnotifiedBreaches(tx.db)) {
      if (dueAtOf(knownAt) === dueAt) continue
      const row = await breaches.locked(tx, id, null)
      await breaches.change(tx, row, {dueAt: dueAtOf(row.knownAt)})
    }
    await tx.flush()
  },
})
