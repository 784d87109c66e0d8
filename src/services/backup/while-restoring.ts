import {type Deps, isNoTable, isRestoring} from '#core'
import {Refusal} from '#lib'
import {anyAccount} from '#services/accounts'
import type {Middleware} from '#web'

const recheckMs = 1000

/**
 * Refuses every request during a restore. Once there is an account, one can begin only if the database is dropped under
 * the running program, so from then on the database is asked only every `recheckMs`.
 */
export function refuseWhileRestoring(deps: Deps): Middleware {
  let trustedUntil = 0
  async function check() {
    // in this order, or the account could be one of a restore that has just begun
    const isInUse = await anyAccount(deps.db).catch((error) => (isNoTable(error) ? false : Promise.reject(error)))
    if (await isRestoring(deps.db)) throw new Refusal('busy', {key: 'backup.underWay'})
    if (isInUse) trustedUntil = performance.now() + recheckMs
  }
  return (_, next) => (performance.now() < trustedUntil ? next() : check().then(next))
}
