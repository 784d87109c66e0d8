// The administrator's email page, which lists unreachable recipients and accounts without an address. It never shows an
// email's content.

import {can, type Deps, type Translate} from '#core'
import {addMs, forbidden, maskMailAddress, minuteMs, newId} from '#lib'
import {
  buildPager,
  type Ctx,
  type FormViewContext,
  fact,
  formGroup,
  formModel,
  pageHead,
  parseQueryParams,
  type Routes,
  translatorFor,
} from '#web'
import {mailAddressField} from './address.fields.ts'
import {requireMailAccountId} from './address.routes.ts'
import {listAccountsWithoutEmail, loadMailAddresses} from './address.store.ts'
import {checkMailDelivery} from './check.ts'
import {decryptMailAddress, deleteMailForRecords, listMailForRecord, queueMail} from './mail.store.ts'
import {buildAbsoluteMailUrl} from './mail.ts'
import {listUnreachedRecipients, retryUnsentMail} from './undelivered.store.ts'

const path = '/health/mail'
const pageSize = 100
const aboutTest = (id: string) => ({subject: 'MailTest', id})

function requireAdministratorId(ctx: Ctx, deps: Deps): string {
  if (!can(ctx.state.caller.ability, 'read', 'Health', {})) throw forbidden()
  return requireMailAccountId(ctx, deps)
}

export function outboxRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'mail',
    flashOf: (name) => `mail.said.${name}`,
    load: (ctx) => requireAdministratorId(ctx, deps),
    back: () => path,
  })
  form('tested', {
    path,
    postTo: `${path}/test`,
    fields: {email: mailAddressField},
    async values(id) {
      const [test] = await listMailForRecord(deps.db, deps.keys, aboutTest(id))
      return {email: test?.address ?? (await loadMailAddresses(deps.db, [id])).get(id)}
    },
    view: 'mail/outbox',
    model: (id, shown, ctx) => outboxPage(ctx, deps, id, shown),
    async run(tx, accountId, {email}, {ctx}) {
      const t = translatorFor(ctx)
      const about = aboutTest(accountId)
      await deleteMailForRecords(tx.db, about.subject, [accountId])
      // Marking the test email `secret` keeps it out of the list of recipients with undelivered email. The test's
      // result is shown beside the form instead.
      await queueMail(tx, deps, {
        to: {accountId, address: email},
        about,
        secret: true,
        until: addMs(tx.now, 10 * minuteMs),
        subject: t('mail.letter.test.subject'),
        text: t('mail.letter.test.text', {link: buildAbsoluteMailUrl(deps, '/')}),
      })
      tx.record({type: 'identity.account.mail-tested', subject: 'Account', subjectId: accountId, after: {email}})
    },
  })
  form('retried', {
    postTo: `${path}/retry`,
    async run(tx, accountId) {
      await retryUnsentMail(tx.db, tx.now)
      tx.record({type: 'identity.account.mail-retried', subject: 'Account', subjectId: accountId})
    },
  })
}

async function outboxPage(ctx: Ctx, deps: Deps, id: string, {form}: FormViewContext) {
  const {db, keys, config} = deps
  const t = translatorFor(ctx)
  const {after: from = ''} = parseQueryParams(ctx)
  const {message} = await checkMailDelivery(deps)
  const failures = await listUnreachedRecipients(db, pageSize + 1)
  const without = await listAccountsWithoutEmail(db, from, pageSize + 1)
  const last = without.rows.length > pageSize ? without.rows[pageSize - 1] : undefined
  const [test] = await listMailForRecord(db, keys, aboutTest(id))
  return {
    ...pageHead(t('mail.title'), {label: t('health.title'), href: '/health'}),
    lead: t(message.key, message.values),
    unreached: unreachedRows(deps, failures.slice(0, pageSize), t),
    moreUnreached: failures.length > pageSize,
    retry: formModel({fields: [], submission: newId()}, {}, [], t),
    withoutCount: without.count,
    without: without.rows.slice(0, pageSize).map(({id, ...names}) => ({...names, href: `/accounts/${id}`})),
    pager: buildPager(from ? path : null, last ? `${path}?after=${encodeURIComponent(last.accountName)}` : null),
    facts: config.mail
      ? [
          fact(t('mail.fact.server'), `${config.mail.host}:${config.mail.port}`),
          fact(
            t('mail.fact.tls'),
            {'at-once': 'TLS', demanded: 'STARTTLS', none: t('mail.fact.plain')}[config.mail.tls],
          ),
          fact(t('mail.fact.from'), config.mail.from.address),
          fact(t('mail.fact.connections'), String(config.mail.connections)),
          fact(t('mail.fact.perMinute'), String(config.mail.perMinute ?? t('mail.fact.unset'))),
          ...(config.mail.oauth ? [fact(t('mail.fact.oauth'), config.mail.oauth.user)] : []),
        ]
      : [],
    test: test ? testNotice(test, !config.mail, t) : null,
    form,
  }
}

/** The environment variables to check for each failure. */
const settingsByFailure: Record<string, string> = {
  down: 'SMTP_URL',
  tls: 'SMTP_URL, SMTP_CA',
  signIn: 'SMTP_URL',
  token: 'SMTP_OAUTH_*',
  sender: 'MAIL_FROM',
  policy: 'SMTP_URL, MAIL_FROM',
  busy: 'SMTP_PER_MINUTE, SMTP_CONNECTIONS',
}

function formatFailureReason({why, answer}: {why: string | null; answer: string | null}, t: Translate): string {
  const more = [answer, settingsByFailure[why ?? '']].filter(Boolean).join(', ')
  return t(`mail.why.${why}`) + (more && ` (${more})`)
}

function unreachedRows({keys}: Deps, rows: Awaited<ReturnType<typeof listUnreachedRecipients>>, t: Translate) {
  const shown = rows.map((row) => ({
    name: row.name ?? maskMailAddress(decryptMailAddress(keys, row.address) ?? ''),
    href: row.accountId ? `/accounts/${row.accountId}` : null,
    why: formatFailureReason(row, t),
    since: row.since,
    state: {label: t(`mail.state.${row.state}`), tone: row.state === 'failed' ? 'attention' : 'info'},
    next: row.state === 'waiting' ? row.dueAt : null,
  }))
  const texts = shown.map(({name, href, why, state}) => [name, href, why, state.label].join())
  return shown.filter((_, at) => texts.indexOf(texts[at] ?? '') === at)
}

function testNotice(test: Awaited<ReturnType<typeof listMailForRecord>>[number], demo: boolean, t: Translate) {
  const outcome = test.state === 'sent' ? (demo ? 'shown' : 'sent') : test.why ? 'unsent' : 'underWay'
  return {
    underWay: outcome === 'underWay',
    tone: {sent: 'good', shown: 'good', unsent: 'attention', underWay: 'info'}[outcome],
    title: t(`mail.test.${outcome}`, {address: test.address ?? '', at: test.endedAt ?? test.queuedAt}),
    text: test.why ? formatFailureReason(test, t) : null,
    items: [],
  }
}
