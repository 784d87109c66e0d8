// The form in which what has run out is put on a list.
import {provinceUnit} from '../../compliance/index.ts'
import {can} from '../../platform/access/ability.ts'
import type {Ctx} from '../../platform/http/context.ts'
import type {FieldDefinition} from '../../platform/http/form.ts'
import {formPage} from '../../platform/http/form-page.ts'
import {callerOf, formRoute, type Given} from '../../platform/http/form-route.ts'
import {listPage} from '../../platform/http/list-page.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import {readForm} from '../../platform/http/read-form.ts'
import {notFound} from '../../platform/refusal.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {formatDay} from '../../platform/thai/buddhist-date.ts'
import {inWork} from '../../platform/work.ts'
import * as act from './disposal.actions.ts'
import {
  crumbsTo,
  disposalAddress,
  disposalSubject,
  leastInWords,
  mostLines,
  newDisposalAddress,
  retentionAddress,
} from './retention.ts'

export function listingRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: newDisposalAddress(':kind'),
    show: (ctx, given) => showRunOut(ctx, parts, given),
    async submit(ctx) {
      const [kind, given] = [await kindToList(ctx, parts), readForm(act.listInput, ctx.state.body)]
      const location = await inWork(parts, callerOf(ctx), async (work) =>
        disposalAddress(await act.listForDisposal(work, parts, kind, given)),
      )
      return {location, said: {key: 'disposal.new.said'}, created: true}
    },
  })
}

async function kindToList(ctx: Ctx, parts: Parts): Promise<string> {
  const [kind, unitId] = [String(ctx.params.kind), await provinceUnit(parts.db)]
  if (!can(ctx.state.caller.ability, 'keep', disposalSubject, {kind, unitId})) throw notFound()
  return kind
}

async function showRunOut(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const [kind, {caller, lang}, t] = [await kindToList(ctx, parts), ctx.state, wordsFor(ctx)]
  const {years, records} = await act.runOut(
    parts,
    {db: parts.db, ability: caller.ability, today: parts.clock.today()},
    kind,
  )
  const [title, above] = [t('disposal.new.title', {kind: t(`retention.kind.${kind}`)}), crumbsTo('retention', t)]
  if (records.length === 0) {
    const empty = {why: t('disposal.new.none', {years}), todo: t('disposal.new.noneWhy'), action: null}
    const place = {title, crumbs: [...above, {label: title, href: null}], empty}
    return show(ctx, parts, 'list', listPage(place, 'disposal.one', [], [], t), given.status)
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
    verb: t('disposal.new.verb'),
    action: newDisposalAddress(kind),
    back: retentionAddress,
  }
  show(ctx, parts, 'form', formPage(place, fields, given, t, {records: records.map(({id}) => id)}), given.status)
}
