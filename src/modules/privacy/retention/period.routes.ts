import {canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {acquireRetentionLock} from './disposal.actions.ts'
import {retentionPeriodList} from './period.list.ts'
import {listOfficeRetentionPeriods, retentionPeriods} from './retention.store.ts'
import {
  formatMinimumRetentionPeriod,
  legalMinimumRetention,
  maxRetentionYears,
  retentionCrumbs,
  retentionKinds,
  retentionPeriodPath,
  retentionPeriodSubject,
} from './retention.ts'

export function retentionPeriodRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, retentionPeriodList)
  const form = formGroup(router, deps, {
    messages: 'retention',
    keyOf: () => 'retention',
    above: (_, t) => retentionCrumbs('retention', t),
  })
  form('period', {
    path: retentionPeriodPath(':kind'),
    async load(ctx: Ctx) {
      const found = retentionKinds.find(({kind, years}) => kind === ctx.params.kind && years !== null)
      if (!found || !canSome(ctx.state.caller.ability, 'edit', retentionPeriodSubject)) throw notFound()
      return {...found, own: (await listOfficeRetentionPeriods(deps.db)).find(({kind}) => kind === found.kind)}
    },
    fields: {
      years: field.integer(legalMinimumRetention.leastYears, maxRetentionYears, {
        help: 'retention.help',
        values: {least: legalMinimumRetention.leastYears, most: maxRetentionYears},
      }),
      reason: field.textarea(1000, {rows: 3}),
    },
    values: ({own, years}) => ({years: own?.years ?? years}),
    version: ({own}) => own?.version ?? 0,
    page: ({kind}, t) => ({
      title: t('retention.title', {kind: t(`retention.kind.${kind}`)}),
      lead: `${t('retention.changing')} ${formatMinimumRetentionPeriod(t)}`,
    }),
    async run(tx, {kind}, input, {version}) {
      const unitId = await acquireRetentionLock(tx, deps)
      tx.require('edit', retentionPeriodSubject, {unitId})
      const own = (await listOfficeRetentionPeriods(tx.db)).find((each) => each.kind === kind)
      if ((own?.version ?? 0) !== version) throw conflict('refusal.changed')
      await retentionPeriods.put(tx, own, {unitId, kind, ...input}, 'changed')
    },
  })
}
