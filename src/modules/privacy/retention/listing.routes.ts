// The form in which what has run out is put on a list.

import {can, type Deps, type Translate} from '#core'
import {notFound, once} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {formatDay} from '#thai'
import {type Ctx, field, formGroup, listPage, pageHead, type Routes, translatorFor} from '#web'
import {ticked} from '#web/fields'
import {listForDisposal, runOut} from './disposal.actions.ts'
import {crumbsTo, disposalPath, disposalSubject, minimumPeriodText, mostLines, newDisposalPath} from './retention.ts'

const titleOf = (kind: string, t: Translate) => t('disposal.new.title', {kind: t(`retention.kind.${kind}`)})

export function listingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'disposal',
    keyOf: () => 'disposal.new',
    load: (ctx) => kindToList(ctx, deps),
    above: (_, t) => crumbsTo('retention', t),
  })
  form('new', {
    path: newDisposalPath(':kind'),
    fields: {
      records: field.custom({kind: 'checkboxes', label: 'disposal.new.records', help: 'disposal.new.help'}, ticked()),
      note: field.textarea(2000, {label: 'disposal.new.note', help: 'disposal.new.noteHelp', optional: true, rows: 3}),
    },
    async widgets({expired}, t, {state}) {
      const options = (await expired()).records.map(({id, reference, endedOn}) => ({
        value: id,
        label: t('disposal.new.record', {reference, day: formatDay(endedOn, state.lang, 'short')}),
      }))
      return {records: {options}}
    },
    values: async ({expired}) => ({records: (await expired()).records.map(({id}) => id)}),
    async page({kind, expired}, t) {
      const {years, records} = await expired()
      const lead = t('disposal.new.lead', {years, count: records.length, most: mostLines})
      return {title: titleOf(kind, t), lead: `${lead} ${minimumPeriodText(t)}`}
    },
    view: async ({expired}) => ((await expired()).records.length > 0 ? 'form' : 'list'),
    async model({kind, expired}, {page}, ctx) {
      const {years, records} = await expired()
      return records.length > 0 ? page() : nothingToList(kind, years, translatorFor(ctx))
    },
    run: (tx, {kind}, input) => listForDisposal(tx, deps, kind, input),
    redirect: disposalPath,
    created: true,
  })
}

/** The kind in the address. `expired` reads what has run out, only when it is shown. */
async function kindToList(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const kind = String(ctx.params.kind)
  if (!can(ability, 'edit', disposalSubject, {kind, unitId: await provinceUnit(deps.db)})) throw notFound()
  return {kind, expired: once(() => runOut(deps, {db: deps.db, ability, today: deps.clock.today()}, kind))}
}

function nothingToList(kind: string, years: number, t: Translate) {
  const empty = {why: t('disposal.new.none', {years}), todo: t('disposal.new.noneWhy'), action: null}
  return listPage({...pageHead(titleOf(kind, t), ...crumbsTo('retention', t)), empty}, 'disposal.one', [], [], t)
}
