import {canSome, type Deps} from '#core'
import {conflict, forbidden, newId} from '#lib'
import {allTokensPath} from '#services/api'
import {scheduleJob} from '#services/jobs'
import {formGroup, type Routes} from '#web'
import {backupJobName, backupSubject, keyFileCopiedEventType} from './backup.store.ts'
import {findUnreviewedRestore, markRestoreReviewed, restoreReviewPath} from './restore-review.ts'

/**
 * Registers the actions of the system status page that start a backup and confirm that the key file was copied, and
 * the review after a restore.
 */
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
  form('review', {
    path: restoreReviewPath,
    elsewhere: async () => ((await findUnreviewedRestore(deps.db)) ? null : '/health'),
    async page(_, t) {
      const restore = await findUnreviewedRestore(deps.db)
      const items = [
        {text: t('backup.review.accounts'), href: '/accounts'},
        {text: t('backup.review.passwords'), href: null},
        {text: t('backup.review.tokens'), href: allTokensPath},
        {text: t('backup.review.ended'), href: null},
        {text: t('backup.review.disposals'), href: null},
      ]
      const title = restore && t('backup.restoredAsOf', {madeAt: restore.backedUpAt})
      return {
        above: [{label: t('health.title'), href: '/health'}],
        callout: title ? {tone: 'attention', title, text: null, items} : null,
      }
    },
    run: markRestoreReviewed,
    redirect: () => '/',
  })
}
