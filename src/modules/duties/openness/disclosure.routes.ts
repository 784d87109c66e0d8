// Publishing one item, taking it back, and its score.
import {z} from 'zod'
import {type Deps, type Tx, transact} from '#core'
import {notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {uploadsOf} from '#services/files'
import {livePagesOf} from '#services/live-pages'
import {type Ctx, callerOf, type FieldDefinition, type FormValues, formPage, formRoute, type Routes, show} from '#web'
import {choices, optionalText, optionalWholeNumber, readForm, requiredText, wholeNumber} from '#web/fields'
import {evidenceOf} from '../duty.store.ts'
import {type ItemTable, itemPath} from '../duty.ts'
import {webUrl} from '../evidence/evidence.routes.ts'
import {type Opened, reasonField} from '../item/item-form.ts'
import {doubted, doubtOf} from '../list/doubt.ts'
import {openedItem} from '../year/opened.ts'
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

type Shown = {fields: FieldDefinition[]; values?: FormValues; version?: number; preview?: object}

type Form = {
  /** The end of its address, and the name of its words. */
  name: string
  below?: string
  form(opened: Opened): Promise<Shown>
  act(tx: Tx, opened: Opened, ctx: Ctx, version: number): Promise<void>
}

function route(router: Routes, deps: Deps, {name, below = '', form, act}: Form): void {
  formRoute(router, {
    path: disclosurePath(':id', name + below),
    async show(ctx, formState) {
      const opened = await openedItem(ctx, deps, 'edit', 'openness')
      const {item, duty, above, t} = opened
      const {fields, values, version = item.version, preview} = await form(opened)
      const place = {
        title: t(`openness.way.${name}`),
        above,
        lead: t(`openness.lead.${name}`, {item: `${item.code} ${item.title}`}),
        verb: t(`openness.verb.${name}`),
        action: ctx.path,
        back: itemPath(item.id),
        version,
      }
      const page = formPage(place, fields, formState, t, values)
      if (preview)
        show(ctx, deps, 'duties/openness/publish', {...page, ...preview, doubt: doubtOf(duty, t)}, formState.status)
      else show(ctx, deps, 'form', name === 'link' ? doubted(page, duty, t) : page, formState.status)
    },
    async submit(ctx) {
      const opened = await openedItem(ctx, deps, 'edit', 'openness')
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await act(tx, opened, ctx, z.coerce.number().int().catch(0).parse(ctx.state.body.version))
        return itemPath(opened.item.id)
      })
      return {location, flash: {key: `openness.said.${name}`}}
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

const withdrawing: Form = {
  name: 'withdrawal',
  below: '/:edition',
  form: async () => ({fields: [reasonField]}),
  act(tx, {item}, {state, params}) {
    const {reason} = readForm(z.object({reason: requiredText(2000)}), state.body)
    return withdrawEdition(tx, item.id, String(params.edition), reason)
  },
}

const scoreInput = z.object({
  score: wholeNumber(0, 100),
  remark: optionalText(4000),
  explanation: optionalText(4000),
  finalScore: optionalWholeNumber(0, 100),
})

const scoring: Form = {
  name: 'score',
  async form({deps, item}) {
    const [row] = await scoresOf(deps.db, 'itemId', item.id)
    const labels = {kind: 'textarea', max: 4000, optional: true} as const
    return {
      fields: [
        {name: 'score', kind: 'number', label: 'dutyItem.field.score', help: 'openness.help.score'},
        {name: 'remark', label: 'dutyItem.field.remark', ...labels},
        {name: 'explanation', label: 'dutyItem.field.explanation', ...labels},
        {name: 'finalScore', kind: 'number', label: 'dutyItem.field.finalScore', optional: true},
      ],
      values: row
        ? {
            ...{remark: row.remark, explanation: row.explanation},
            ...{score: String(row.score), finalScore: row.finalScore?.toString()},
          }
        : {},
      version: row?.version ?? 0,
    }
  },
  act: (tx, {item}, {state}, version) => recordScore(tx, item.id, version, readForm(scoreInput, state.body)),
}

export function disclosureRoutes(router: Routes, deps: Deps): void {
  for (const form of [publishing, linking, withdrawing, scoring]) route(router, deps, form)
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
