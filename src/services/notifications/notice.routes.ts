import {type Deps, hasChangedFields, insertOrRejectDuplicate} from '#core'
import {conflict, createObjectCache, notFound} from '#lib'
import {requireSignedInAccount} from '#services/accounts'
import {buildQrCodeDataUrl} from '#services/documents'
import {isMailEnabled, loadMailAddresses} from '#services/mail'
import {isDay} from '#thai'
import {type Ctx, field, formGroup, parseQueryParams, type Routes, show, translatorFor} from '#web'
import {loadNoticePreferences, noticePreferences} from './notice.store.ts'
import {
  defaultNoticePreferences,
  lineChatMessagesPath,
  lineChatMessageTopics,
  type NoticeItem,
  noticeFrequencies,
  noticesPath,
} from './notice.ts'
import {collectPendingNoticeItems} from './pending-items.ts'
import {buildNoticeLines} from './text.ts'

const pace = field.radios(noticeFrequencies, 'notice.pace', {help: true})

export function noticeRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'notice', keyOf: () => 'notice', back: () => noticesPath})('choices', {
    path: noticesPath,
    async load(ctx) {
      const {id} = requireSignedInAccount(ctx)
      const [[row], addresses] = await Promise.all([
        loadNoticePreferences(deps.db, [id]),
        loadMailAddresses(deps.db, [id]),
      ])
      return {accountId: id, row, address: isMailEnabled(deps) ? (addresses.get(id) ?? null) : null}
    },
    fields: {meeting: pace, decide: pace, returned: pace, asked: pace, deadline: pace, other: pace},
    values: ({row}) => row ?? defaultNoticePreferences,
    version: ({row}) => row?.version ?? 0,
    page: ({address}, t) => ({
      title: t('notice.one'),
      above: [{label: t('layout.account'), href: '/account'}],
      lead: address ? t('notice.lead', {address}) : t(isMailEnabled(deps) ? 'notice.noAddress' : 'notice.noMail'),
      verb: t('form.save'),
      back: '/account',
    }),
    view: isMailEnabled(deps) ? 'notifications/choices' : 'notifications/none',
    model: async ({address}, shown) => ({...(await shown.page()), address}),
    async run(tx, {accountId}, input, {version}) {
      const [existing] = await loadNoticePreferences(tx.db, [accountId])
      const row = existing && (await noticePreferences.lockForUpdate(tx, existing.id, 'edit', version))
      const add = {execute: () => noticePreferences.add(tx, 'edit', {...input, accountId})}
      if (!row) await insertOrRejectDuplicate(add, () => conflict('refusal.changed'))
      else if (hasChangedFields(row, input)) await noticePreferences.change(tx, row, input)
    },
  })
  router.get(lineChatMessagesPath, (ctx) => showLineMessages(ctx, deps))
}

/**
 * Builds a LINE message item from the query string alone. No record is read, and the recipient must still sign in to
 * open the link.
 */
function requestedItem(query: Record<string, string>): NoticeItem {
  const {to: href = '', on: day = null} = query
  const occasion = lineChatMessageTopics.find((it) => it === query.for)
  if (!occasion || !/^\/(?!\/)[\w/-]{0,120}$/.test(href) || (day !== null && !isDay(day))) throw notFound()
  return {label: `notice.for.${occasion}`, href, day, when: null}
}

const maxLines = 30

/**
 * Caches QR codes, because many users have the same links and drawing the codes takes longer than the rest of the page.
 */
const cachedQrCode = createObjectCache<Deps, string>(100)

async function showLineMessages(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const query = parseQueryParams(ctx)
  const {caller, lang} = ctx.state
  const own = query.for === undefined
  const lines = buildNoticeLines(own ? await collectPendingNoticeItems(deps, caller) : [requestedItem(query)], lang)
  const site = deps.config.publicUrl ?? `${deps.config.tls ? 'https' : 'http'}://${ctx.host}`
  const title = t(own ? 'notice.line.own' : 'notice.line.other')
  show(ctx, deps, 'notifications/lines', {
    title,
    crumbs: [{label: title, href: null}],
    lead: t(own ? 'notice.line.ownLead' : 'notice.line.otherLead'),
    lines: lines.slice(0, maxLines).map(({words: text, href}, at) => ({
      id: `line-${at}`,
      words: text,
      text: `${text}\n${site}${href}`,
      qr: cachedQrCode(deps, site + href, () => buildQrCodeDataUrl(site + href)),
    })),
    more: lines.length > maxLines,
  })
}
