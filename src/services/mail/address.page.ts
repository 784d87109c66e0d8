// The card that shows a user's email address on their account page.

import {type Deps, translator} from '#core'
import {isMailAddress} from '#lib'
import type {Lang} from '#thai'
import {callout} from '#web'
import {aboutWish, openWish} from './address.actions.ts'
import {addressesOf, addressOnFile} from './address.store.ts'
import {mailAbout} from './mail.store.ts'
import {ownTrouble} from './trouble.store.ts'

export async function addressCard({db, keys, clock, config}: Deps, accountId: string, lang: Lang) {
  const t = translator(lang)
  const address = (await addressesOf(db, [accountId])).get(accountId) ?? null
  const wish = await openWish(db, accountId, clock.now())
  const [link] = wish ? await mailAbout(db, keys, aboutWish(accountId)) : []
  const why = address ? await ownTrouble(db, accountId) : null
  const filed = (await addressOnFile(db, accountId))?.toLowerCase() ?? ''
  const notice = (tone: string, title: string, text: string) => callout(tone, title, text)
  const notices = why ? [notice('attention', t('mail.own.unreached'), t(`mail.why.${why}`))] : []
  if (wish && link?.why)
    notices.push(notice('attention', t('mail.own.linkUnsent', {address: wish.address}), t(`mail.why.${link.why}`)))
  else if (wish) notices.push(notice('info', t('mail.own.waits', {address: wish.address}), t('mail.own.waitsHelp')))
  return {
    address,
    wanted: wish?.address ?? null,
    offered: !address && isMailAddress(filed) ? filed : null,
    notices,
    inbox: config.demo ? '/account/mail/inbox' : null,
  }
}
