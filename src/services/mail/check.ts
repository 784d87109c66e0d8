// The state of mail delivery, for the health page and the administrator's home page.

import type {Deps} from '#core'
import type {Message} from '#lib'
import {isMailServerFailure} from './mail.ts'
import {listCurrentMailFailures} from './undelivered.store.ts'

export async function checkMailDelivery({db, clock, config}: Deps): Promise<{ok: boolean; message: Message}> {
  const reasons = await listCurrentMailFailures(db, clock.now())
  const why = reasons.find(isMailServerFailure) ?? reasons.find((one) => one === 'policy')
  if (why) return {ok: false, message: {key: 'mail.check.server', values: {why}}}
  if (reasons.length > 0) return {ok: false, message: {key: 'mail.check.unreached'}}
  return {ok: true, message: {key: config.mail ? 'mail.check.ok' : 'mail.check.demo'}}
}
