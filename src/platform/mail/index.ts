// Mail: the outbox, and the addresses of accounts. Nobody else talks to the mail server.
import type {Parts, Slice} from '../slice.ts'
import {keepSending} from './keep-sending.ts'
import {hasMail} from './mail.ts'

export {accountOfConfirmedAddress, addressesOf} from './address.store.ts'
export {sendDue} from './keep-sending.ts'
export {forgetMailAbout, mailAbout, queueMail} from './mail.store.ts'
export {hasMail, type Mail, type MailState, mailLink, mostMailBytes, type Why} from './mail.ts'
export {isMailAddress, longestAddress} from './mail-address.ts'

const stops = new WeakMap<Parts, () => Promise<void>>()

export const mail: Slice = {
  name: 'mail',
  async start(parts) {
    if (hasMail(parts)) stops.set(parts, keepSending(parts))
  },
  stop: async (parts) => stops.get(parts)?.(),
}
