// The form in which what has run out is put on a list.

import {can, type Deps, transact} from '#core'
import {notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  listPage,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import * as act from './disposal.actions.ts'
import {
  crumbsTo,
  disposalPath,
  disposalSubject,
  leastInWords,
  mostLines,
  newDisposalPath,
  retentionPath,
} from './retention.ts'

export function listingRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: newDisposalPath(':kind'),
    show: (ctx, formState) => showRunOut(ctx, deps, formState),
    async submit(ctx) {
      const kind = await kindToList(ctx, deps)
      const input = readForm(act.listInput, ctx.state.body)
      const location = await transact(deps, callerOf(ctx), async (tx) =>
        disposalPath(await act.listForDisposal(tx, deps, kind, input)),
      )
      return {location, flash: {key: 'disposal.new.said'}, created: true}
    },
  })
}

async function kindToList(ctx: Ctx, deps: Deps): Promise<string> {
  const kind = String(ctx.params.kind)
  const unitId = await provinceUnit(deps.db)
  if (!can(ctx.state.caller.ability, 'edit', disposalSubject, {kind, unitId})) throw notFound()
  return kind
}

async function showRunOut(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const kind = await kindToList(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {years, records} = await act.runOut(
    deps,
    {db: deps.db, ability: caller.ability, today: deps.clock.today()},
    kind,
  )
  const title = t('disposal.new.title', {kind: t(`retention.kind.${kind}`)})
  const above = crumbsTo('retention', t)
  if (records.length === 0) {
    const empty = {why: t('disposal.new.none', {years}), todo: t('disposal.new.noneWhy'), action: null}
    const place = {title, crumbs: [...above, {label: title, href: null}], empty}
    return show(ctx, deps, 'list', listPage(place, 'disposal.one', [], [], t), formState.status)
  }
  const options = records.map(({id, reference, endedOn}) => ({
    value: id,
    label: t('disposal.new.record', {reference, day: formatDay(endedOn, lang, 'short')}),
  }))
  const fields: FieldDefinition[] = [
    {name: 'records', kind: 'checkboxes', label: 'disposal.new.records', help: 'disposal.new.help', options},
    {
      name: 'note',
      kind: 'textarea',
      label: 'disposal.new.note',
      help: 'disposal.new.noteHelp',
      optional: true,
      max: 2000,
      rows: 3,
    },
  ]
  const lead = `${t('disposal.new.lead', {years, count: records.length, most: mostLines})} ${leastInWords(t)}`
  const place = {
    title,
    above,
    lead,
    verb: t('disposal.new.submit'),
    action: newDisposalPath(kind),
    back: retentionPath,
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {records: records.map(({id}) => id)}), formState.status)
}
