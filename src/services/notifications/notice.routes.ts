import {z} from 'zod'
import {type Deps, differs, insertOrRefuse, transact} from '#core'
import {conflict, notFound} from '#lib'
import {ownerOf} from '#services/accounts'
import {qrPicture} from '#services/documents'
import {addressesOf, hasMail} from '#services/mail'
import {isDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice, readForm} from '#web/fields'
import {choices, choicesOf} from './notice.store.ts'
import {kinds, type Line, linesPath, noticesPath, occasions, paces, usual} from './notice.ts'
import {linesOf} from './text.ts'
import {waitingFor} from './waiting.ts'

export function noticeRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: noticesPath,
    show: (ctx, formState) => showChoices(ctx, deps, formState),
    submit: (ctx) => choose(ctx, deps),
  })
  router.get(linesPath, (ctx) => showLines(ctx as Ctx, deps))
}

const pace = choice(paces)
const chosen = z.object({
  ...{meeting: pace, decide: pace, returned: pace, asked: pace, deadline: pace, other: pace},
  version: z.coerce.number().int().catch(0),
})

async function showChoices(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const t = translatorFor(ctx)
  const {id} = ownerOf(ctx)
  const [[row], addresses] = await Promise.all([choicesOf(deps.db, [id]), addressesOf(deps.db, [id])])
  const address = hasMail(deps) ? (addresses.get(id) ?? null) : null
  const options = paces.map((value) => ({value, label: t(`notice.pace.${value}`)}))
  const fields = kinds.map(
    (name): FieldDefinition => ({
      name,
      kind: 'radios',
      label: `notice.field.${name}`,
      help: `notice.help.${name}`,
      options,
    }),
  )
  const place = {
    title: t('notice.one'),
    above: [{label: t('layout.account'), href: '/account'}],
    lead: address ? t('notice.lead', {address}) : t(hasMail(deps) ? 'notice.noAddress' : 'notice.noMail'),
    verb: t('form.save'),
    action: noticesPath,
    back: '/account',
    version: row?.version ?? 0,
  }
  const values = Object.fromEntries(kinds.map((kind) => [kind, (row ?? usual)[kind]]))
  const page = {...formPage(place, fields, formState, t, values), address}
  show(ctx, deps, hasMail(deps) ? 'notifications/choices' : 'notifications/none', page, formState.status)
}

async function choose(ctx: Ctx, deps: Deps): Promise<Done> {
  const {version, ...input} = readForm(chosen, ctx.state.body)
  const accountId = ownerOf(ctx).id
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const [there] = await choicesOf(tx.db, [accountId])
    const row = there && (await choices.lockForUpdate(tx, there.id, 'edit', version))
    const add = {execute: () => choices.add(tx, 'edit', {...input, accountId})}
    if (!row) await insertOrRefuse(add, () => conflict('refusal.changed'))
    else if (differs(row, input)) await choices.change(tx, row, input)
    return noticesPath
  })
  return {location, flash: {key: 'notice.said'}}
}

/** Built from the query string alone, without reading a record: whoever gets the lines must still sign in. */
function requestedLine(query: Record<string, string>): Line {
  const {to: href = '', on: day = null} = query
  const occasion = occasions.find((it) => it === query.for)
  if (!occasion || !/^\/(?!\/)[\w/-]{0,120}$/.test(href) || (day !== null && !isDay(day))) throw notFound()
  return {label: `notice.for.${occasion}`, href, day, when: null}
}

const mostLines = 30

async function showLines(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const query = queryOf(ctx)
  const {caller, lang} = ctx.state
  const own = query.for === undefined
  const lines = linesOf(own ? await waitingFor(deps, caller) : [requestedLine(query)], lang)
  const site = deps.config.publicUrl ?? `${deps.config.tls ? 'https' : 'http'}://${ctx.host}`
  const title = t(own ? 'notice.line.own' : 'notice.line.other')
  show(ctx, deps, 'notifications/lines', {
    title,
    crumbs: [{label: title, href: null}],
    lead: t(own ? 'notice.line.ownLead' : 'notice.line.otherLead'),
    lines: lines.slice(0, mostLines).map(({words: text, href}, at) => ({
      id: `line-${at}`,
      words: text,
      text: `${text}\n${site}${href}`,
      qr: qrPicture(site + href),
    })),
    more: lines.length > mostLines,
  })
}
