// Mail: the outbox, and the addresses of accounts. No other code talks to the mail server.
import {canSome, type Deps, type Module} from '#core'
import type {Task, TaskLoader, TaskTone} from '#services/tasks'
import {mailAddressCard} from './address.page.ts'
import {loadMailAddresses} from './address.store.ts'
import {checkMailDelivery} from './check.ts'
import {isMailEnabled} from './mail.ts'
import {deleteOldMail} from './outbox.store.ts'
import {startMailSender} from './send-loop.ts'

export {mailAddressField} from './address.fields.ts'
export {
  findAccountIdByEmail,
  listAccountsWithoutEmail,
  loadMailAddresses,
  saveMailAddress,
} from './address.store.ts'
export {checkMailDelivery} from './check.ts'
export {cancelQueuedMail, deleteMailForRecords, listMailForRecord, queueMail} from './mail.store.ts'
export {buildAbsoluteMailUrl, dropRestoredUnsentMail, isMailEnabled, type Mail, maxMailBytes} from './mail.ts'
export {sendDueMail} from './send.ts'

const mailTasks: TaskLoader = async (deps, {actor: {accountId}, ability}) => {
  if (!isMailEnabled(deps)) return []
  const link = (key: string, href: string, tone: TaskTone): Task => ({label: {key}, href, tone})
  const [own, check] = await Promise.all([
    loadMailAddresses(deps.db, [accountId]),
    canSome(ability, 'read', 'Health') ? checkMailDelivery(deps) : null,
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
  tasks: [{concerns: (_, deps) => isMailEnabled(deps), read: mailTasks}],
  nav: [
    {
      label: 'mail.title',
      href: '/health/mail',
      group: 'office',
      order: 9,
      shows: (ability, _, deps) => isMailEnabled(deps) && canSome(ability, 'read', 'Health'),
    },
  ],
  panels: async (deps, {actor}, {subject, id}, lang) =>
    subject === 'Account' && id === actor.accountId && isMailEnabled(deps)
      ? [{view: 'mail/_card', model: await mailAddressCard(deps, id, lang)}]
      : [],
  jobs: {'mail.forget': ({db, clock}) => deleteOldMail(db, clock.now())},
  async start(deps) {
    if (isMailEnabled(deps)) stops.set(deps, startMailSender(deps))
  },
  stop: async (deps) => stops.get(deps)?.(),
}
