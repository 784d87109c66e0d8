// The state of mail delivery, for the health page and the administrator's home page.

import type {Deps} from '#core'
import type {Message} from '#lib'
import {isOfServer} from './mail.ts'
import {presentWhys} from './trouble.store.ts'

export async function mailCheck({db, clock, config}: Deps): Promise<{ok: boolean; message: Message}> {
  const whys = await presentWhys(db, clock.now())
  const why = whys.find(isOfServer) ?? whys.find((one) => one === 'policy')
  if (why) return {ok: false, message: {key: 'mail.check.server', values: {why}}}
  if (whys.length > 0) return {ok: false, message: {key: 'mail.check.unreached'}}
  return {ok: true, message: {key: config.mail ? 'mail.check.ok' : 'mail.check.demo'}}
}
