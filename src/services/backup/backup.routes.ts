import {canSome, type Deps, transact} from '#core'
import {conflict, forbidden, newId} from '#lib'
import {planJob} from '#services/jobs'
import {actionRoute, callerOf, type Routes} from '#web'
import {backupSubject, keyCopied, makeBackupJob} from './backup.store.ts'

/** The buttons on the page of the system's health. */
export function backupRoutes(router: Routes, deps: Deps): void {
  actionRoute(router, '/health/backups', async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'make', backupSubject)) throw forbidden()
    if (deps.config.backupDir === null) throw conflict('backup.problem.noFolder')
    const {accountId} = ctx.state.caller.actor
    const id = await planJob(deps.db, {kind: makeBackupJob, accountId, slot: 'backup asked for'})
    return {location: `/jobs/${id}`}
  })
  actionRoute(router, '/health/key', async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'make', backupSubject)) throw forbidden()
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      tx.record({type: keyCopied, subject: backupSubject, subjectId: newId(), unitId: null})
      return '/health'
    })
    return {location, flash: {key: 'health.key.said'}}
  })
}
