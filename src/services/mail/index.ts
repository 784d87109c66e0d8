// Mail: the outbox, and the addresses of accounts. Nobody else talks to the mail server.
import {type Caller, canSome, type Parts, type Slice} from '#core'
import {later} from '#lib'
import type {Tile} from '#services/tasks'
import {addressesOf} from './address.store.ts'
import {mailCheck} from './check.ts'
import {keepSending} from './keep-sending.ts'
import {hasMail} from './mail.ts'
import {forgetOldMail} from './outbox.store.ts'

export {isMailAddress, longestAddress} from '#lib'
export {accountOfConfirmedAddress, addressesOf, putAddress, withoutAddress} from './address.store.ts'
export {mailCheck} from './check.ts'
export {sendDue} from './keep-sending.ts'
export {forgetMailAbout, mailAbout, queueMail} from './mail.store.ts'
export {asRestored, hasMail, type Mail, type MailState, mailLink, mostMailBytes, type Why} from './mail.ts'

const addressCard = later(async () => (await import('./address.page.ts')).addressCard)

async function tiles(parts: Parts, {actor: {accountId}, ability}: Caller): Promise<Tile[]> {
  if (!hasMail(parts) || !accountId) return []
  const link = (key: string, href: string, tone: Tile['tone']): Tile => ({
    label: {key},
    count: null,
    href,
    tone,
    icon: 'mail',
  })
  const [own, check] = await Promise.all([
    addressesOf(parts.db, [accountId]),
    canSome(ability, 'read', 'Health') ? mailCheck(parts) : null,
  ])
  return [
    ...(check
      ? [check.ok ? link('mail.title', '/health/mail', 'neutral') : link('mail.tile', '/health/mail', 'due')]
      : []),
    ...(own.size === 0 ? [link('mail.own.set', '/account/mail', 'neutral')] : []),
  ]
}

const stops = new WeakMap<Parts, () => Promise<void>>()

export const mail: Slice = {
  name: 'mail',
  pages: {under: ['account', 'health'], read: async () => (await import('./routes.ts')).routes},
  tiles,
  panels: async (parts, {actor}, {subject, id}, lang) =>
    subject === 'Account' && id === actor.accountId && hasMail(parts)
      ? [{view: 'mail/_card', model: await addressCard(parts, id, lang)}]
      : [],
  jobs: {'mail.forget': ({db, clock}) => forgetOldMail(db, clock.now())},
  async start(parts) {
    if (hasMail(parts)) stops.set(parts, keepSending(parts))
  },
  stop: async (parts) => stops.get(parts)?.(),
}
