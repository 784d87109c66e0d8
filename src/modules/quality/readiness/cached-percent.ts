// The percentage of readiness takes some twenty queries, so Today shares it among its readers for a moment.
import {canSome, type Listener} from '#core'
import {cachedCounts} from '#lib'
import {evidenceSubject} from '../evidence/evidence.ts'

export const cachedPercent = cachedCounts()

/** Whoever is shown the percentage sees his own changes in it at once. */
export const renewPercent: Listener = {
  listen({ability}) {
    if (canSome(ability, 'read', evidenceSubject)) cachedPercent.forget()
  },
}
