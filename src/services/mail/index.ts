// Mail: the outbox, and the addresses of accounts. No other code talks to the mail server.
import {canSome, type Deps, type Module} from '#core'
import type {ReadTasks, Task, Tone} from '#services/tasks'
import {addressCard} from './address.page.ts'
import {addressesOf} from './address.store.ts'
import {mailCheck} from './check.ts'
import {startMailSender} from './keep-sending.ts'
import {hasMail} from './mail.ts'
import {forgetOldMail} from './outbox.store.ts'

export {addressField} from './address.fields.ts'
export {accountOfConfirmedAddress, addressesOf, putAddress, withoutAddress} from './address.store.ts'
export {mailCheck} from './check.ts'
export {forgetMailAbout, mailAbout, queueMail, stopMail} from './mail.store.ts'
export {asRestored, hasMail, type Mail, mailLink, mostMailBytes} from './mail.ts'
export {sendDue} from './send.ts'

const mailTasks: ReadTasks = async (deps, {actor: {accountId}, ability}) => {
  if (!hasMail(deps)) return []
  const link = (key: string, href: string, tone: Tone): Task => ({label: {key}, href, tone, icon: 'mail'})
  const [own, check] = await Promise.all([
    addressesOf(deps.db, [accountId]),
    canSome(ability, 'read', 'Health') ? mailCheck(deps) : null,
  ])
  return [
    ...(check && !check.ok ? [link('mail.tile', '/health/mail', 'due')] : []),
    ...(own.size === 0 ? [link('mail.own.set', '/account/mail', 'neutral')] : []),
  ]
}

const stops = new WeakMap<Deps, () => Promise<void>>()

export const mail: Module = {
  name: 'mail',
  pages: {under: ['account', 'health'], read: async () => (await import('./routes.ts')).routes},
  tasks: [{concerns: (_, deps) => hasMail(deps), read: mailTasks}],
  nav: [
    {
      label: 'mail.title',
      href: '/health/mail',
      group: 'office',
      order: 9,
      shows: (ability, _, deps) => hasMail(deps) && canSome(ability, 'read', 'Health'),
    },
  ],
  panels: async (deps, {actor}, {subject, id}, lang) =>
    subject === 'Account' && id === actor.accountId && hasMail(deps)
      ? [{view: 'mail/_card', model: await addressCard(deps, id, lang)}]
      : [],
  jobs: {'mail.forget': ({db, clock}) => forgetOldMail(db, clock.now())},
  async start(deps) {
    if (hasMail(deps)) stops.set(deps, startMailSender(deps))
  },
  stop: async (deps) => stops.get(deps)?.(),
}
