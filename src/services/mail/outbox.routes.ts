// The administrator's page: who could not be reached and who has no address. It shows nothing of what a mail says.
import {can, type Deps, type Translate, type Tx, transact} from '#core'
import {forbidden, hinted, newId} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type FormState,
  formModel,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {addressField, addressInput, ownId} from './address.routes.ts'
import {addressesOf, withoutAddress} from './address.store.ts'
import {mailCheck} from './check.ts'
import {forgetMailAbout, mailAbout, queueMail, unsealAddress} from './mail.store.ts'
import {after, mailLink, minute} from './mail.ts'
import {tryAgainFor, unreached} from './trouble.store.ts'

const path = '/health/mail'
const most = 100
const aboutTest = (id: string) => ({subject: 'MailTest', id})

function administrator(ctx: Ctx, deps: Deps): string {
  if (!can(ctx.state.caller.ability, 'read', 'Health', {})) throw forbidden()
  return ownId(ctx, deps)
}

export function outboxRoutes(router: Routes, deps: Deps): void {
  const doing =
    (verb: string, act: (tx: Tx, ctx: Ctx, id: string) => Promise<{email: string} | null>) => async (ctx: Ctx) => {
      const id = administrator(ctx, deps)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const told = await act(tx, ctx, id)
        tx.record({
          type: `identity.account.mail-${verb}`,
          subject: 'Account',
          subjectId: id,
          ...(told && {after: told}),
        })
        return path
      })
      return {location, flash: {key: `mail.said.${verb}`}}
    }
  formRoute(router, {
    path,
    action: `${path}/test`,
    show: (ctx, formState) => showOutbox(ctx, deps, formState),
    submit: doing('tested', async (tx, ctx, accountId) => {
      const {email} = readForm(addressInput, ctx.state.body)
      const t = translatorFor(ctx)
      const about = aboutTest(accountId)
      await forgetMailAbout(tx.db, about.subject, [accountId])
      const labels = {
        subject: t('mail.letter.test.subject'),
        text: t('mail.letter.test.text', {link: mailLink(deps, '/')}),
      }
      // `secret` keeps the test off the list of unreached people; its result is shown beside the form.
      await queueMail(tx, deps, {
        to: {accountId, address: email},
        about,
        secret: true,
        until: after(tx.now, 10 * minute),
        ...labels,
      })
      return {email}
    }),
  })
  actionRoute(
    router,
    `${path}/retry`,
    doing('retried', (tx) => tryAgainFor(tx.db, tx.now).then(() => null)),
  )
}

async function showOutbox(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const id = administrator(ctx, deps)
  const {db, keys, config} = deps
  const t = translatorFor(ctx)
  const {after: from = ''} = queryOf(ctx)
  const {message} = await mailCheck(deps)
  const troubles = await unreached(db, most + 1)
  const without = await withoutAddress(db, from, most + 1)
  const last = without.rows.length > most ? without.rows[most - 1] : undefined
  const [test] = await mailAbout(db, keys, aboutTest(id))
  const email = test?.address ?? (await addressesOf(db, [id])).get(id) ?? ''
  const fact = (name: string, value: string) => ({label: t(`mail.fact.${name}`), value, href: null, note: null})
  const model = {
    title: t('mail.title'),
    crumbs: [
      {label: t('health.title'), href: '/health'},
      {label: t('mail.title'), href: null},
    ],
    lead: t(message.key, message.values),
    unreached: unreachedRows(deps, troubles.slice(0, most), t),
    moreUnreached: troubles.length > most,
    retry: formModel({fields: [], submission: newId()}, {}, [], t),
    withoutCount: without.count,
    without: without.rows.slice(0, most).map(({id, ...names}) => ({...names, href: `/accounts/${id}`})),
    pager: {
      more: Boolean(last || from),
      first: from ? path : null,
      next: last ? `${path}?after=${encodeURIComponent(last.accountName)}` : null,
    },
    facts: config.mail
      ? [
          fact('server', `${config.mail.host}:${config.mail.port}`),
          fact('tls', {'at-once': 'TLS', demanded: 'STARTTLS', none: t('mail.fact.plain')}[config.mail.tls]),
          fact('from', config.mail.from.address),
        ]
      : [],
    test: test ? testNotice(test, !config.mail, t) : null,
    form: formModel({fields: [addressField], submission: newId()}, formState.values ?? {email}, formState.problems, t),
  }
  show(ctx, deps, 'mail/outbox', model, formState.status)
}

/** The environment variables to check for each failure. */
const settings: Record<string, string> = {
  down: 'SMTP_URL',
  tls: 'SMTP_URL, SMTP_CA',
  signIn: 'SMTP_URL',
  sender: 'MAIL_FROM',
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
  const said = shown.map(({name, href, why, state}) => [name, href, why, state.label].join())
  return shown.filter((_, at) => said.indexOf(said[at] ?? '') === at)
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
