import {canSome, type Deps} from '#core'
import {conflict, forbidden, newId} from '#lib'
import {scheduleJob} from '#services/jobs'
import {formGroup, type Routes} from '#web'
import {backupJobName, backupSubject, keyFileCopiedEventType} from './backup.store.ts'

/** Registers the actions of the system status page that start a backup and confirm that the key file was copied. */
export function backupRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'backup',
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'make', backupSubject)) throw forbidden()
      return caller.actor
    },
    back: () => '/health',
  })
  form('make', {
    postTo: '/health/backups',
    handle({accountId}) {
      if (deps.config.backupDir === null) throw conflict('backup.problem.noFolder')
      return scheduleJob(deps.db, {kind: backupJobName, accountId, slot: 'backup asked for'})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: null,
  })
  form('key', {
    postTo: '/health/key',
    run: async (tx) =>
      tx.record({type: keyFileCopiedEventType, subject: backupSubject, subjectId: newId(), unitId: null}),
    flash: 'health.key.said',
  })
}
