// All items of a year at once: their addresses and scores, and publishing those that are ready.
import {z} from 'zod'
import {type Deps, transact} from '#core'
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
} from '#web'
import {choices, flag, optionalText, readForm} from '#web/fields'
import {itemsOf} from '../duty.store.ts'
import {dutyPath, type ItemTable, itemPath} from '../duty.ts'
import {doubtOf} from '../list/doubt.ts'
import {openedYear} from '../year/opened.ts'
import {produce, publishAll, seenField} from './disclosure.actions.ts'
import {standingOf} from './disclosure.store.ts'
import {disclosurePath, disclosuresPath, isOwed, openPath, publicationPath} from './disclosure.ts'
import {partsModel} from './parts.page.ts'

export function opennessYearRoutes(router: Routes, deps: Deps): void {
  router.get(disclosuresPath(':id'), (ctx) => showAll(ctx as Ctx, deps))
  formRoute(router, {
    path: publicationPath(':id'),
    show: (ctx, formState) => showReady(ctx, deps, formState),
    async submit(ctx) {
      const {duty} = await openedYear(ctx, deps, 'edit', 'openness')
      const some = choices((await itemsOf(deps.db, duty.id)).map(({code}) => code))
      const input = z.object({
        items: some.refine((codes) => codes.length > 0, 'openness.problem.none'),
        checked: flag(),
        seen: optionalText(20_000),
      })
      const {items: codes, ...values} = readForm(input, ctx.state.body)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const ids = (await itemsOf(tx.db, duty.id)).flatMap(({id, code}) => (codes.includes(code) ? [id] : []))
        await publishAll(tx, deps, ids, values)
        return dutyPath(duty.id)
      })
      return {location, flash: {key: 'openness.said.all', values: {count: codes.length}}}
    },
  })
}

const nameOf = ({code, title}: ItemTable) => `${code} ${title}`

async function showReady(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {duty, above, t} = await openedYear(ctx, deps, 'edit', 'openness')
  const waiting = (await standingOf(deps.db, duty.id)).filter(
    ({item, latest}) => item.page !== null && isOwed(item) && latest?.state !== 'standing',
  )
  const made = []
  for (const each of waiting) made.push({...each, parts: await produce(deps, deps.db, each.item, duty.fiscalYear)})
  const ready = made.filter(({parts}) => parts.length > 0)
  const empty = made.filter(({parts}) => parts.length === 0)
  const options = ready.map(({item}) => ({
    value: item.code,
    label: nameOf(item),
    help: (JSON.parse(item.demands) as string[]).join(' · '),
  }))
  const fields: FieldDefinition[] = [
    {name: 'items', kind: 'checkboxes', label: 'openness.ready', options},
    {name: 'checked', kind: 'checkbox', label: 'openness.checked', help: 'openness.help.checked', optional: true},
  ]
  const place = {
    title: t('openness.way.all'),
    above,
    lead: t(ready.length > 0 ? 'openness.lead.all' : 'openness.noneReady'),
    verb: t('openness.verb.pages'),
    action: ctx.path,
    back: dutyPath(duty.id),
    hidden: [seenField(ready.map(({parts}) => parts))],
  }
  // what was withdrawn goes out again only when somebody ticks it
  const values = {items: ready.filter(({latest}) => !latest).map(({item}) => item.code)}
  const items = empty.map(({item}) => ({text: nameOf(item), href: disclosurePath(item.id, 'pages')}))
  const page = {
    ...formPage(place, fields, formState, t, values),
    doubt: doubtOf(duty, t),
    ready: ready.map(({item, parts}) => ({code: item.code, title: item.title, parts: partsModel(parts)})),
    lacks: items.length > 0 ? {tone: 'info', title: null, text: t('openness.notReady'), items} : null,
  }
  show(ctx, deps, 'duties/openness/publish-all', page, formState.status)
}

async function showAll(ctx: Ctx, deps: Deps): Promise<void> {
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
  const title = t('openness.way.addresses')
  const place = {
    title,
    crumbs: [...above, {label: title, href: null}],
    lead: t('openness.lead.addresses'),
    empty: {why: t('openness.public.none'), todo: null, action: null},
  }
  const badge = ({state}: {state: string}) => ({
    tone: state === 'standing' ? 'good' : 'neutral',
    label: t(`openness.state.${state}`),
  })
  const page = listPage(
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
  show(ctx, deps, 'list', page)
}
