// Publishing one item, taking it back, and its score.
import {z} from 'zod'
import {type Deps, type Translate, type Tx, transact} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {uploadsOf} from '#services/files'
import {livePagesOf} from '#services/live-pages'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormValues,
  field,
  formPage,
  formRoute,
  type Routes,
  show,
} from '#web'
import {choices, optionalText, readForm} from '#web/fields'
import {evidenceOf} from '../duty.store.ts'
import {type ItemTable, itemPath} from '../duty.ts'
import {webUrl} from '../evidence/evidence.routes.ts'
import {dutyForms, reasonFields} from '../forms.ts'
import {doubted, doubtOf} from '../list/doubt.ts'
import {type OpenedItem, openedItem} from '../year/opened.ts'
import {
  isPictured,
  produce,
  publishLink,
  publishPages,
  recordScore,
  seenField,
  withdrawEdition,
} from './disclosure.actions.ts'
import {editionOf, scoresOf} from './disclosure.store.ts'
import {disclosurePath, pagesOf} from './disclosure.ts'
import {measuresOfYear} from './measure/measure.ts'
import {partsModel} from './parts.page.ts'

type Shown = {fields: FieldDefinition[]; values?: FormValues; preview?: object}

type Form = {
  /** The end of its address, and the name of its words. */
  name: string
  form(opened: OpenedItem): Promise<Shown>
  act(tx: Tx, opened: OpenedItem, ctx: Ctx, version: number): Promise<void>
}

/** The part of a form that puts it among the disclosures of an item. */
const ofDisclosure = (deps: Deps, name: string, below = '') => ({
  path: disclosurePath(':id', name + below),
  load: (ctx: Ctx) => openedItem(ctx, deps, 'edit', 'openness'),
  page: ({item}: OpenedItem, t: Translate) => ({
    title: t(`openness.way.${name}`),
    lead: t(`openness.lead.${name}`, {item: `${item.code} ${item.title}`}),
    verb: t(`openness.verb.${name}`),
  }),
  flash: () => ({key: `openness.said.${name}`}),
})

/** For the two forms that publish: a preview or a doubt about the list stands above them. */
function route(router: Routes, deps: Deps, {name, form, act}: Form): void {
  const {path, load, page: wordsOf, flash} = ofDisclosure(deps, name)
  formRoute(router, {
    path,
    async show(ctx, formState) {
      const opened = await load(ctx)
      const {item, duty, above, t} = opened
      const {fields, values, preview} = await form(opened)
      const place = {...wordsOf(opened, t), above, action: ctx.path, back: itemPath(item.id), version: item.version}
      const page = formPage(place, fields, formState, t, values)
      if (preview)
        show(ctx, deps, 'duties/openness/publish', {...page, ...preview, doubt: doubtOf(duty, t)}, formState.status)
      else show(ctx, deps, 'form', doubted(page, duty, t), formState.status)
    },
    async submit(ctx) {
      const opened = await load(ctx)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await act(tx, opened, ctx, z.coerce.number().int().catch(0).parse(ctx.state.body.version))
        return itemPath(opened.item.id)
      })
      return {location, flash: flash()}
    },
  })
}

/** The self-check, as part of the form that publishes. */
function checkOf(item: ItemTable) {
  const demands = JSON.parse(item.demands) as string[]
  const met = JSON.parse(item.met) as string[]
  const options = demands.map((label, at) => ({value: String(at), label}))
  const label = 'dutyItem.field.met'
  const help = 'openness.help.met'
  return {
    fields:
      demands.length > 0 ? [{name: 'met', kind: 'checkboxes', label, help, options, optional: true} as const] : [],
    values: {met: options.filter(({label}) => met.includes(label)).map(({value}) => value)},
    input: z.object({
      met: choices(options.map(({value}) => value)).transform((ticks) =>
        demands.filter((_, at) => ticks.includes(String(at))),
      ),
    }),
  }
}

const publishing: Form = {
  name: 'pages',
  async form({deps, item, duty, t}) {
    const made = await produce(deps, deps.db, item, duty.fiscalYear)
    const asked = pagesOf(item)
    if (asked.length === 0) throw notFound()
    const lacking = (made.length > 0 ? asked : asked.slice(0, 1))
      .filter(({page}) => !made.some(({name}) => name === page))
      .map(({page, yearsBack}) => ({
        text: t('openness.pageOfYear', {
          title: livePagesOf(deps).has(page) ? t(`live.${page}`) : page,
          year: duty.fiscalYear - yearsBack,
        }),
        href: /^(anti-corruption|integrity-measures)/.test(page) ? measuresOfYear(duty.fiscalYear - yearsBack) : null,
      }))
    const text = t(made.length > 0 ? 'openness.lacksPart' : 'openness.problem.empty')
    const lacks = lacking.length > 0 ? {tone: 'attention', title: null, text, items: lacking} : null
    return {...checkOf(item), preview: {parts: partsModel(made), lacks, hidden: [seenField([made])]}}
  },
  act: (tx, {deps, item}, {state}, version) =>
    publishPages(tx, deps, item.id, {
      version,
      ...readForm(checkOf(item).input.extend({seen: optionalText(20)}), state.body),
    }),
}

const linking: Form = {
  name: 'link',
  async form({deps, item}) {
    const {fields, values} = checkOf(item)
    const known = (await evidenceOf(deps.db, 'itemId', item.id)).findLast((row) => row.url && !row.withdrawnOn)
    const optional = Boolean(known?.url && (await isPictured(deps.db, item.id, known.url)))
    const help = optional ? 'openness.help.pictured' : 'openness.help.picture'
    return {
      fields: [
        {name: 'url', kind: 'text', label: 'dutyItem.field.url', help: 'openness.help.url', max: 2000},
        {
          name: 'files',
          kind: 'file',
          label: 'dutyItem.picture',
          help,
          optional,
          multiple: true,
          accept: acceptedFiles(),
        },
        ...fields,
      ],
      values: {...values, url: known?.url},
    }
  },
  async act(tx, {deps, item}, {state}, version) {
    const uploads = uploadsOf(state.uploads)
    const pictured = uploads.length > 0 || (await isPictured(tx.db, item.id, String(state.body.url).trim()))
    const none = pictured ? [] : [{field: 'files', message: {key: 'openness.problem.noPicture'}}]
    const input = readForm(checkOf(item).input.extend({url: webUrl()}), state.body, none)
    await publishLink(tx, deps, item.id, {...input, version, uploads})
  },
}

export function disclosureRoutes(router: Routes, deps: Deps): void {
  for (const each of [publishing, linking]) route(router, deps, each)
  const form = dutyForms(router, deps, 'dutyItem')
  form('withdrawal', {
    ...ofDisclosure(deps, 'withdrawal', '/:edition'),
    load: async (ctx) => ({...(await openedItem(ctx, deps, 'edit', 'openness')), edition: String(ctx.params.edition)}),
    fields: reasonFields(),
    version: ({item}) => item.version,
    run: (tx, {item, edition}, {reason}) => withdrawEdition(tx, item.id, edition, reason),
  })
  form('score', {
    ...ofDisclosure(deps, 'score'),
    async load(ctx) {
      const opened = await openedItem(ctx, deps, 'edit', 'openness')
      return {...opened, row: (await scoresOf(deps.db, 'itemId', opened.item.id))[0]}
    },
    fields: {
      score: field.integer(0, 100, {help: 'openness.help.score'}),
      remark: field.textarea(4000, {optional: true}),
      explanation: field.textarea(4000, {optional: true}),
      finalScore: field.integer(0, 100, {optional: true}),
    },
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    run: (tx, {item}, input, {version}) => recordScore(tx, item.id, version, input),
  })
  router.get(disclosurePath(':id', 'editions/:edition'), async (context) => {
    const ctx = context as Ctx
    const {item, above, t} = await openedItem(ctx, deps, 'read', 'openness')
    const row = await editionOf(deps.db, item.id, String(ctx.params.edition))
    if (!row) throw notFound()
    const edition = t('openness.edition', {edition: row.edition, day: row.publishedOn})
    show(ctx, deps, 'duties/openness/edition', {
      title: `${item.code} ${row.title ?? item.title}`,
      crumbs: [...above, {label: edition, href: null}],
      lead: `${edition} · ${t(`openness.state.${row.state}`)}`,
      url: row.url,
      parts: partsModel(JSON.parse(row.content)),
    })
  })
}
