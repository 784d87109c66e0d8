import {z} from 'zod'
import {type Ability, can, canSome, type Deps, transact} from '#core'
import {conflict, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm, requiredText, wholeNumber} from '#web/fields'
import {lockRetention} from './disposal.actions.ts'
import {holds, ownPeriods, periods} from './retention.store.ts'
import {
  crumbsTo,
  disposalSubject,
  kinds,
  law,
  leastInWords,
  mostYears,
  newDisposalPath,
  passing,
  periodPath,
  periodSubject,
  placeOf,
  retentionPath,
} from './retention.ts'

const periodInput = z.object({
  years: wholeNumber(law.leastYears, mostYears),
  reason: requiredText(1000),
  version: z.coerce.number().int().catch(0),
})

/** @throws Refusal not-found for whoever has nothing to do with keeping records */
export function mustKnow({state: {caller}}: Ctx): Ability {
  if (!canSome(caller.ability, 'read', periodSubject)) throw notFound()
  return caller.ability
}

function kindToSet(ctx: Ctx) {
  const kind = kinds.find((each) => each.kind === ctx.params.kind && each.years !== null)
  if (!kind || !canSome(ctx.state.caller.ability, 'edit', periodSubject)) throw notFound()
  return kind
}

export function periodRoutes(router: Routes, deps: Deps): void {
  router.get(retentionPath, (ctx) => showPeriods(ctx as Ctx, deps))
  formRoute(router, {
    path: periodPath(':kind'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const {kind} = kindToSet(ctx)
      const {version, ...input} = readForm(periodInput, ctx.state.body)
      await transact(deps, callerOf(ctx), async (tx) => {
        const unitId = await lockRetention(tx, deps)
        tx.require('edit', periodSubject, {unitId})
        const own = (await ownPeriods(tx.db)).find((each) => each.kind === kind)
        if ((own?.version ?? 0) !== version) throw conflict('refusal.changed')
        await periods.put(tx, own, {unitId, kind, ...input}, 'changed')
      })
      return {location: retentionPath, flash: {key: 'retention.said'}}
    },
  })
}

async function showPeriods(ctx: Ctx, deps: Deps): Promise<void> {
  const ability = mustKnow(ctx)
  const t = translatorFor(ctx)
  const {db} = deps
  const [own, unitId, held, days] = await Promise.all([
    ownPeriods(db),
    provinceUnit(db),
    holds.all(db, ability).where('scope', '=', 'kind').where('releasedOn', 'is', null).execute(),
    Promise.all(Object.values(passing).map((key) => readSetting(db, key, deps.clock.today()))),
  ])
  const row = (kind: string, way: string, period: string, basis: string) => ({
    kind,
    way,
    name: t(`retention.kind.${kind}`),
    note: t(`retention.note.${kind}`),
    period,
    basis,
    badge: held.some((hold) => hold.kind === kind)
      ? {tone: 'attention', label: t('hold.state.held')}
      : {tone: way === 'list' || way === 'night' ? 'info' : 'neutral', label: t(`retention.way.${way}`)},
    change: null as string | null,
    list: way === 'list' && can(ability, 'edit', disposalSubject, {kind, unitId}) ? newDisposalPath(kind) : null,
  })
  const papers = kinds.map(({kind, years}) => {
    if (years === null) return row(kind, 'never', t('retention.forEver'), t('retention.basis.practice'))
    const set = own.find((each) => each.kind === kind)
    const basis = set ? t('retention.basis.own', {reason: set.reason}) : t(`rules.certainty.${law.certainty}`)
    return {
      ...row(kind, 'list', t('retention.years', {years: set?.years ?? years}), basis),
      change: canSome(ability, 'edit', periodSubject) ? periodPath(kind) : null,
    }
  })
  const copies = Object.keys(passing).map((kind, at) =>
    row(kind, 'night', t('retention.days', {days: days[at] ?? 0}), t(`retention.basis.${kind}`)),
  )
  show(ctx, deps, 'privacy/retention/periods', {
    ...placeOf('retention', t),
    law: leastInWords(t),
    kinds: [...papers, ...copies],
  })
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {kind, years} = kindToSet(ctx)
  const t = translatorFor(ctx)
  const own = (await ownPeriods(deps.db)).find((each) => each.kind === kind)
  const values = {least: law.leastYears, most: mostYears}
  const fields: FieldDefinition[] = [
    {name: 'years', kind: 'number', label: 'retention.field.years', help: 'retention.help', values, width: 'short'},
    {name: 'reason', kind: 'textarea', label: 'retention.field.reason', max: 1000, rows: 3},
  ]
  const place = {
    title: t('retention.title', {kind: t(`retention.kind.${kind}`)}),
    above: crumbsTo('retention', t),
    lead: `${t('retention.changing')} ${leastInWords(t)}`,
    verb: t('retention.verb'),
    action: periodPath(kind),
    back: retentionPath,
    version: own?.version ?? 0,
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {years: String(own?.years ?? years)}), formState.status)
}
