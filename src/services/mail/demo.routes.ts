// The demo's inbox. The demo sends no email, so each user reads here the emails they would have received.

import type {Deps} from '#core'
import {notFound, orNotFound} from '#lib'
import {type Ctx, type Routes, show, translatorFor} from '#web'
import {requireMailAccountId} from './address.routes.ts'
import {decryptMailAddress, listMailSentToAccount, loadMailContent} from './mail.store.ts'
import {buildAbsoluteMailUrl, type MailContent} from './mail.ts'

const path = '/account/mail/inbox'

async function ownMail(ctx: Ctx, deps: Deps) {
  if (!deps.config.demo) throw notFound()
  const found = []
  for (const row of await listMailSentToAccount(deps.db, requireMailAccountId(ctx, deps))) {
    const content = await loadMailContent(deps.db, deps.keys, row.id)
    if (content) found.push({...row, ...content})
  }
  return found
}

const listAttachments = ({attachments = [], calendar}: MailContent) => [
  ...attachments,
  ...(calendar ? [{name: 'invite.ics', type: 'text/calendar', bytes: Buffer.from(calendar.text)}] : []),
]

export function demoInboxRoutes(router: Routes, deps: Deps): void {
  router.get(path, async (ctx) => {
    const t = translatorFor(ctx)
    const site = buildAbsoluteMailUrl(deps, '/')
    const word = (text: string) => ({text, href: text.startsWith(site) ? `/${text.slice(site.length)}` : null})
    const mails = (await ownMail(ctx, deps)).map((mail) => ({
      subject: mail.subject,
      to: decryptMailAddress(deps.keys, mail.sentTo),
      at: mail.queuedAt,
      lines: mail.text.split('\n').map((line) => ({words: line.split(/(http:\/\/\S+)/).map(word)})),
      files: listAttachments(mail).map(({name}, place) => ({name, href: `${path}/${mail.id}/${place}`})),
    }))
    const title = t('mail.inbox.title')
    const crumbs = [
      {label: t('layout.account'), href: '/account'},
      {label: title, href: null},
    ]
    show(ctx, deps, 'mail/inbox', {title, crumbs, mails})
  })
  router.get(`${path}/:id/:place`, async (ctx) => {
    const mail = (await ownMail(ctx, deps)).find(({id}) => id === ctx.params.id)
    const file = orNotFound(mail && listAttachments(mail)[Number(ctx.params.place)])
    ctx.attachment(file.name)
    ctx.body = Buffer.from(file.bytes)
  })
}
