// The card that shows a user's email address on their account page.

import {type Deps, translator} from '#core'
import {isMailAddress} from '#lib'
import type {Lang} from '#thai'
import {callout} from '#web'
import {confirmationMailTopic, findPendingAddressChange} from './address.actions.ts'
import {findPersonnelFileEmail, loadMailAddresses} from './address.store.ts'
import {listMailForRecord} from './mail.store.ts'
import {findAccountMailFailure} from './undelivered.store.ts'

export async function mailAddressCard({db, keys, clock, config}: Deps, accountId: string, lang: Lang) {
  const t = translator(lang)
  const address = (await loadMailAddresses(db, [accountId])).get(accountId) ?? null
  const pendingChange = await findPendingAddressChange(db, accountId, clock.now())
  const [link] = pendingChange ? await listMailForRecord(db, keys, confirmationMailTopic(accountId)) : []
  const why = address ? await findAccountMailFailure(db, accountId) : null
  const filed = (await findPersonnelFileEmail(db, accountId))?.toLowerCase() ?? ''
  const notice = (tone: string, title: string, text: string) => callout(tone, title, text)
  const notices = why ? [notice('attention', t('mail.own.unreached'), t(`mail.why.${why}`))] : []
  if (pendingChange && link?.why)
    notices.push(
      notice('attention', t('mail.own.linkUnsent', {address: pendingChange.address}), t(`mail.why.${link.why}`)),
    )
  else if (pendingChange)
    notices.push(notice('info', t('mail.own.waits', {address: pendingChange.address}), t('mail.own.waitsHelp')))
  return {
    address,
    wanted: pendingChange?.address ?? null,
    offered: !address && isMailAddress(filed) ? filed : null,
    notices,
    inbox: config.demo ? '/account/mail/inbox' : null,
  }
}
