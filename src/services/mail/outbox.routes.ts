// The administrator's email page, which lists unreachable recipients and accounts without an address. It never shows an
// email's content.

import {can, type Deps, type Translate} from '#core'
import {addMs, forbidden, hinted, minuteMs, newId} from '#lib'
import {
  type Ctx,
  fact,
  formGroup,
  formModel,
  pageHead,
  pagerOf,
  queryOf,
  type Routes,
  type ShownForm,
  translatorFor,
} from '#web'
import {addressField} from './address.fields.ts'
import {ownId} from './address.routes.ts'
import {addressesOf, withoutAddress} from './address.store.ts'
import {mailCheck} from './check.ts'
import {forgetMailAbout, mailAbout, queueMail, unsealAddress} from './mail.store.ts'
import {mailLink} from './mail.ts'
import {tryAgainFor, unreached} from './trouble.store.ts'

const path = '/health/mail'
const most = 100
const aboutTest = (id: string) => ({subject: 'MailTest', id})

function administrator(ctx: Ctx, deps: Deps): string {
  if (!can(ctx.state.caller.ability, 'read', 'Health', {})) throw forbidden()
  return ownId(ctx, deps)
}

export function outboxRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'mail',
    flashOf: (name) => `mail.said.${name}`,
    load: (ctx) => administrator(ctx, deps),
    back: () => path,
  })
  form('tested', {
    path,
    postTo: `${path}/test`,
    fields: {email: addressField},
    async values(id) {
      const [test] = await mailAbout(deps.db, deps.keys, aboutTest(id))
      return {email: test?.address ?? (await addressesOf(deps.db, [id])).get(id)}
    },
    view: 'mail/outbox',
    model: (id, shown, ctx) => outboxPage(ctx, deps, id, shown),
    async run(tx, accountId, {email}, {ctx}) {
      const t = translatorFor(ctx)
      const about = aboutTest(accountId)
      await forgetMailAbout(tx.db, about.subject, [accountId])
      // `secret` keeps the test off the list of unreached people; its result is shown beside the form.
      await queueMail(tx, deps, {
        to: {accountId, address: email},
        about,
        secret: true,
        until: addMs(tx.now, 10 * minuteMs),
        subject: t('mail.letter.test.subject'),
        text: t('mail.letter.test.text', {link: mailLink(deps, '/')}),
      })
      tx.record({type: 'identity.account.mail-tested', subject: 'Account', subjectId: accountId, after: {email}})
    },
  })
  form('retried', {
    postTo: `${path}/retry`,
    async run(tx, accountId) {
      await tryAgainFor(tx.db, tx.now)
      tx.record({type: 'identity.account.mail-retried', subject: 'Account', subjectId: accountId})
    },
  })
}

async function outboxPage(ctx: Ctx, deps: Deps, id: string, {form}: ShownForm) {
  const {db, keys, config} = deps
  const t = translatorFor(ctx)
  const {after: from = ''} = queryOf(ctx)
  const {message} = await mailCheck(deps)
  const troubles = await unreached(db, most + 1)
  const without = await withoutAddress(db, from, most + 1)
  const last = without.rows.length > most ? without.rows[most - 1] : undefined
  const [test] = await mailAbout(db, keys, aboutTest(id))
  return {
    ...pageHead(t('mail.title'), {label: t('health.title'), href: '/health'}),
    lead: t(message.key, message.values),
    unreached: unreachedRows(deps, troubles.slice(0, most), t),
    moreUnreached: troubles.length > most,
    retry: formModel({fields: [], submission: newId()}, {}, [], t),
    withoutCount: without.count,
    without: without.rows.slice(0, most).map(({id, ...names}) => ({...names, href: `/accounts/${id}`})),
    pager: pagerOf(from ? path : null, last ? `${path}?after=${encodeURIComponent(last.accountName)}` : null),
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
const settings: Record<string, string> = {
  down: 'SMTP_URL',
  tls: 'SMTP_URL, SMTP_CA',
  signIn: 'SMTP_URL',
  token: 'SMTP_OAUTH_*',
  sender: 'MAIL_FROM',
  policy: 'SMTP_URL, MAIL_FROM',
  busy: 'SMTP_PER_MINUTE, SMTP_CONNECTIONS',
}

function reason({why, answer}: {why: string | null; answer: string | null}, t: Translate): string {
  const more = [answer, settings[why ?? '']].filter(Boolean).join(', ')
  return t(`mail.why.${why}`) + (more && ` (${more})`)
}

function unreachedRows({keys}: Deps, rows: Awaited<ReturnType<typeof unreached>>, t: Translate) {
  const shown = rows.map((row) => ({
    name: row.name ?? hinted(unsealAddress(keys, row.address) ?? ''),
    href: row.accountId ? `/accounts/${row.accountId}` : null,
    why: reason(row, t),
    since: row.since,
    state: {label: t(`mail.state.${row.state}`), tone: row.state === 'failed' ? 'attention' : 'info'},
    next: row.state === 'waiting' ? row.dueAt : null,
  }))
  const texts = shown.map(({name, href, why, state}) => [name, href, why, state.label].join())
  return shown.filter((_, at) => texts.indexOf(texts[at] ?? '') === at)
}

function testNotice(test: Awaited<ReturnType<typeof mailAbout>>[number], demo: boolean, t: Translate) {
  const fate = test.state === 'sent' ? (demo ? 'shown' : 'sent') : test.why ? 'unsent' : 'underWay'
  return {
    underWay: fate === 'underWay',
    tone: {sent: 'good', shown: 'good', unsent: 'attention', underWay: 'info'}[fate],
    title: t(`mail.test.${fate}`, {address: test.address ?? '', at: test.endedAt ?? test.queuedAt}),
    text: test.why ? reason(test, t) : null,
    items: [],
  }
}
