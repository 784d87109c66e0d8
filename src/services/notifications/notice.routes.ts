import {type Deps, differs, insertOrRefuse} from '#core'
import {cacheFor, conflict, notFound} from '#lib'
import {ownerOf} from '#services/accounts'
import {qrPicture} from '#services/documents'
import {addressesOf, hasMail} from '#services/mail'
import {isDay} from '#thai'
import {type Ctx, field, formGroup, queryOf, type Routes, show, translatorFor} from '#web'
import {choices, choicesOf} from './notice.store.ts'
import {linesPath, type NoticeItem, noticesPath, occasions, paces, usual} from './notice.ts'
import {linesOf} from './text.ts'
import {waitingFor} from './waiting.ts'

const pace = field.radios(paces, 'notice.pace', {help: true})

export function noticeRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'notice', keyOf: () => 'notice', back: () => noticesPath})('choices', {
    path: noticesPath,
    async load(ctx) {
      const {id} = ownerOf(ctx)
      const [[row], addresses] = await Promise.all([choicesOf(deps.db, [id]), addressesOf(deps.db, [id])])
      return {accountId: id, row, address: hasMail(deps) ? (addresses.get(id) ?? null) : null}
    },
    fields: {meeting: pace, decide: pace, returned: pace, asked: pace, deadline: pace, other: pace},
    values: ({row}) => row ?? usual,
    version: ({row}) => row?.version ?? 0,
    page: ({address}, t) => ({
      title: t('notice.one'),
      above: [{label: t('layout.account'), href: '/account'}],
      lead: address ? t('notice.lead', {address}) : t(hasMail(deps) ? 'notice.noAddress' : 'notice.noMail'),
      verb: t('form.save'),
      back: '/account',
    }),
    view: hasMail(deps) ? 'notifications/choices' : 'notifications/none',
    model: async ({address}, shown) => ({...(await shown.page()), address}),
    async run(tx, {accountId}, input, {version}) {
      const [existing] = await choicesOf(tx.db, [accountId])
      const row = existing && (await choices.lockForUpdate(tx, existing.id, 'edit', version))
      const add = {execute: () => choices.add(tx, 'edit', {...input, accountId})}
      if (!row) await insertOrRefuse(add, () => conflict('refusal.changed'))
      else if (differs(row, input)) await choices.change(tx, row, input)
    },
  })
  router.get(linesPath, (ctx) => showLines(ctx, deps))
}

/**
 * Builds a LINE message item from the query string alone. No record is read, and the recipient must still sign in to
 * open the link.
 */
function requestedItem(query: Record<string, string>): NoticeItem {
  const {to: href = '', on: day = null} = query
  const occasion = occasions.find((it) => it === query.for)
  if (!occasion || !/^\/(?!\/)[\w/-]{0,120}$/.test(href) || (day !== null && !isDay(day))) throw notFound()
  return {label: `notice.for.${occasion}`, href, day, when: null}
}

const mostLines = 30

/**
 * Caches QR codes, because many users have the same links and drawing the codes takes longer than the rest of the page.
 */
const cachedPicture = cacheFor<Deps, string>(100)

async function showLines(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const query = queryOf(ctx)
  const {caller, lang} = ctx.state
  const own = query.for === undefined
  const lines = linesOf(own ? await waitingFor(deps, caller) : [requestedItem(query)], lang)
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
      qr: cachedPicture(deps, site + href, () => qrPicture(site + href)),
    })),
    more: lines.length > mostLines,
  })
}
