// The data protection officer's review after a restore.
import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {findUnreviewedRestore, recordRestoreReview} from '#services/backup'
import {formGroup, type Routes} from '#web'
import {acquireRetentionLock} from './disposal.actions.ts'
import {
  disposalsAfterRestorePath,
  disposalsPath,
  disposalsRepeatedEventType,
  legalHoldsPath,
  retentionCrumbs,
  retentionPeriodSubject,
} from './retention.ts'

export function disposalsAfterRestoreRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'retention',
    keyOf: () => 'retention.restored',
    above: (_, t) => retentionCrumbs('retention', t),
    load({state}) {
      if (!canSome(state.caller.ability, 'edit', retentionPeriodSubject)) throw notFound()
      return null
    },
  })
  form('restored', {
    path: disposalsAfterRestorePath,
    elsewhere: async () => ((await findUnreviewedRestore(deps.db, disposalsRepeatedEventType)) ? null : disposalsPath),
    async page(_, t) {
      const restore = await findUnreviewedRestore(deps.db, disposalsRepeatedEventType)
      const title = restore && t('backup.restoredAsOf', {madeAt: restore.backedUpAt})
      const items = [
        {text: t('retention.restored.holds'), href: legalHoldsPath},
        {text: t('retention.restored.lists'), href: disposalsPath},
      ]
      return {callout: title ? {tone: 'attention', title, text: null, items} : null}
    },
    async run(tx) {
      tx.require('edit', retentionPeriodSubject, {unitId: await acquireRetentionLock(tx, deps)})
      await recordRestoreReview(tx, disposalsRepeatedEventType)
    },
    redirect: () => '/',
  })
}
