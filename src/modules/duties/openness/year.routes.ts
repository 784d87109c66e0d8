// All items of a year at once: their addresses and scores, and publishing those that are ready.

import type {Deps} from '#core'
import {once} from '#lib'
import {listRoutes} from '#services/lists'
import {formatDay} from '#thai'
import {type Ctx, field, listPage, pageHead, type Routes} from '#web'
import {choices, optionalText} from '#web/fields'
import {itemsOf} from '../duty.store.ts'
import {type ItemTable, itemPath} from '../duty.ts'
import {demandsOf, dutyForms} from '../forms.ts'
import {doubtOf} from '../list/doubt.ts'
import {type OpenedYear, openedYear} from '../year/opened.ts'
import {produce, publishAll, seenField} from './disclosure.actions.ts'
import {standingOf} from './disclosure.store.ts'
import {disclosurePath, disclosuresPath, isOwed, openPath, publicationPath} from './disclosure.ts'
import {partsModel} from './parts.page.ts'

const nameOf = ({code, title}: ItemTable) => `${code} ${title}`

const itemsField = (codes: readonly string[]) =>
  field.custom(
    {kind: 'checkboxes', label: 'openness.ready'},
    choices(codes).refine((chosen) => chosen.length > 0, 'openness.problem.none'),
  )

export function opennessYearRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: disclosuresPath(':id'), page: (ctx) => loadList(ctx, deps)})
  const form = dutyForms(router, deps, 'duty')
  form('publication', {
    path: publicationPath(':id'),
    async load(ctx) {
      const year = await openedYear(ctx, deps, 'edit', 'openness')
      // drawn only when the form is shown
      return {...year, previews: once(() => previewsOf(year))}
    },
    fields: {
      items: itemsField([]),
      checked: field.checkbox({label: 'openness.checked', help: 'openness.help.checked', optional: true}),
      seen: field.hidden(optionalText(20_000)),
    },
    adapt: async ({duty}) => ({items: itemsField((await itemsOf(deps.db, duty.id)).map(({code}) => code))}),
    async widgets({previews}) {
      const {ready} = await previews()
      const options = ready.map(({item}) => ({
        value: item.code,
        label: nameOf(item),
        help: demandsOf(item).join(' · '),
      }))
      return {items: {options}}
    },
    // what was withdrawn goes out again only when somebody ticks it
    values: async ({previews}) => ({
      items: (await previews()).ready.filter(({latest}) => !latest).map(({item}) => item.code),
    }),
    async page({previews}, t) {
      const {ready} = await previews()
      return {
        title: t('openness.way.all'),
        lead: t(ready.length > 0 ? 'openness.lead.all' : 'openness.noneReady'),
        verb: t('openness.verb.pages'),
        hidden: [seenField(ready.map(({parts}) => parts))],
      }
    },
    view: 'duties/openness/publish-all',
    async model({previews, duty, t}, {page}) {
      const {ready, empty} = await previews()
      const items = empty.map(({item}) => ({text: nameOf(item), href: disclosurePath(item.id, 'pages')}))
      return {
        ...(await page()),
        doubt: doubtOf(duty, t),
        ready: ready.map(({item, parts}) => ({code: item.code, title: item.title, parts: partsModel(parts)})),
        lacks: items.length > 0 ? {tone: 'info', title: null, text: t('openness.notReady'), items} : null,
      }
    },
    async run(tx, {duty}, {items: codes, ...input}) {
      const ids = (await itemsOf(tx.db, duty.id)).flatMap(({id, code}) => (codes.includes(code) ? [id] : []))
      await publishAll(tx, deps, ids, input)
      return codes.length
    },
    flash: (count) => ({key: 'openness.said.all', values: {count}}),
  })
}

/** What would be published today of the items that are still owed. */
async function previewsOf({deps, duty}: OpenedYear) {
  const waiting = (await standingOf(deps.db, duty.id)).filter(
    ({item, latest}) => item.page !== null && isOwed(item) && latest?.state !== 'standing',
  )
  const previews = []
  for (const each of waiting) previews.push({...each, parts: await produce(deps, deps.db, each.item, duty.fiscalYear)})
  return {
    ready: previews.filter(({parts}) => parts.length > 0),
    empty: previews.filter(({parts}) => parts.length === 0),
  }
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {duty, above, lang, t} = await openedYear(ctx, deps, 'read', 'openness')
  const site = deps.config.publicUrl ?? `${ctx.protocol}://${ctx.host}`
  const rows = (await standingOf(deps.db, duty.id))
    .filter(({item, latest}) => item.state !== 'dropped' || latest?.state === 'standing')
    .map(({item, latest, score}) => ({
      href: itemPath(item.id),
      name: nameOf(item),
      code: item.code,
      under: latest?.state === 'standing' ? site + openPath(duty.fiscalYear, item.code) : null,
      state: latest?.state ?? 'none',
      publishedOn: latest?.state === 'standing' ? formatDay(latest.publishedOn, lang, 'short') : null,
      score: score?.score.toString() ?? null,
      finalScore: score?.finalScore?.toString() ?? null,
    }))
  const place = {
    ...pageHead(t('openness.way.addresses'), ...above),
    lead: t('openness.lead.addresses'),
    empty: {why: t('openness.public.none'), todo: null, action: null},
  }
  const badge = ({state}: {state: string}) => ({
    tone: state === 'standing' ? 'good' : 'neutral',
    label: t(`openness.state.${state}`),
  })
  return listPage(
    place,
    'dutyItem.field.title',
    rows,
    [
      {label: 'dutyItem.field.state', of: badge},
      {label: 'dutyItem.field.publishedOn', of: ({publishedOn}) => publishedOn, as: 'nowrap'},
      {label: 'dutyItem.field.score', of: ({score}) => score, as: 'number'},
      {label: 'dutyItem.field.finalScore', of: ({finalScore}) => finalScore, as: 'number'},
    ],
    t,
  )
}
