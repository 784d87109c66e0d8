import {type Ability, can, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {readSetting} from '#services/settings'
import {type Ctx, field, formGroup, type Routes, show, translatorFor} from '#web'
import {acquireRetentionLock} from './disposal.actions.ts'
import {legalHolds, listOfficeRetentionPeriods, retentionPeriods} from './retention.store.ts'
import {
  disposalSubject,
  formatMinimumRetentionPeriod,
  legalMinimumRetention,
  maxRetentionYears,
  newDisposalPath,
  retentionCrumbs,
  retentionKinds,
  retentionPageHead,
  retentionPath,
  retentionPeriodPath,
  retentionPeriodSubject,
  temporaryDataRetentionSettingKeys,
} from './retention.ts'

/**
 * Returns the caller's permissions.
 * @throws Refusal not-found if the caller may not read retention periods
 */
export function requireRetentionAccess({state: {caller}}: Ctx): Ability {
  if (!canSome(caller.ability, 'read', retentionPeriodSubject)) throw notFound()
  return caller.ability
}

export function retentionPeriodRoutes(router: Routes, deps: Deps): void {
  router.get(retentionPath, (ctx) => showPeriods(ctx, deps))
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

async function showPeriods(ctx: Ctx, deps: Deps): Promise<void> {
  const ability = requireRetentionAccess(ctx)
  const t = translatorFor(ctx)
  const {db} = deps
  const [own, unitId, kindHolds, days] = await Promise.all([
    listOfficeRetentionPeriods(db),
    findRootUnitId(db),
    legalHolds.all(db, ability).where('scope', '=', 'kind').where('releasedOn', 'is', null).execute(),
    Promise.all(
      Object.values(temporaryDataRetentionSettingKeys).map((key) => readSetting(db, key, deps.clock.today())),
    ),
  ])
  const row = (kind: string, method: string, period: string, basis: string) => ({
    kind,
    way: method,
    name: t(`retention.kind.${kind}`),
    note: t(`retention.note.${kind}`),
    period,
    basis,
    badge: kindHolds.some((hold) => hold.kind === kind)
      ? {tone: 'attention', label: t('hold.state.held')}
      : {tone: method === 'list' || method === 'night' ? 'info' : 'neutral', label: t(`retention.way.${method}`)},
    change: null as string | null,
    list: method === 'list' && can(ability, 'edit', disposalSubject, {kind, unitId}) ? newDisposalPath(kind) : null,
  })
  const kindRows = retentionKinds.map(({kind, years}) => {
    if (years === null) return row(kind, 'never', t('retention.forEver'), t('retention.basis.practice'))
    const set = own.find((each) => each.kind === kind)
    const basis = set
      ? t('retention.basis.own', {reason: set.reason})
      : t(`rules.certainty.${legalMinimumRetention.certainty}`)
    return {
      ...row(kind, 'list', t('retention.years', {years: set?.years ?? years}), basis),
      change: canSome(ability, 'edit', retentionPeriodSubject) ? retentionPeriodPath(kind) : null,
    }
  })
  const copies = Object.keys(temporaryDataRetentionSettingKeys).map((kind, at) =>
    row(kind, 'night', t('retention.days', {days: days[at] ?? 0}), t(`retention.basis.${kind}`)),
  )
  show(ctx, deps, 'privacy/retention/periods', {
    ...retentionPageHead('retention', t),
    law: formatMinimumRetentionPeriod(t),
    kinds: [...kindRows, ...copies],
  })
}
