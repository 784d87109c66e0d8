// A person's own sign-on link: its card on the account page, and the routes that make and remove it.

import {type Deps, type Provider, signOnProvider, translator} from '#core'
import {conflict} from '#lib'
import type {Lang} from '#thai'
import {confirmButton, done, formGroup, type Panel, type Routes} from '#web'
import {ownerOf} from '../own-account.routes.ts'
import {endSessions} from '../session.store.ts'
import {endLink} from './sign-on.actions.ts'
import {refuseLinking} from './sign-on.routes.ts'
import {hasUnprovenLink, issuerHashOf, linkOfAccount, openAccount} from './sign-on.store.ts'
import {beginVisit} from './visit.ts'

const path = '/account/sign-on'
const action = `${path}/removal`

export function ownLinkRoutes(router: Routes, deps: Deps): void {
  // This route uses GET, because forms may not lead to another host. Nothing is linked until the user enters the
  // password.
  router.get(path, async (ctx) => {
    const {id} = ownerOf(ctx)
    const provider = signOnProvider(deps.config)
    if (!provider || (await linkOfAccount(deps.db, id, issuerHashOf(deps.keys, provider)))?.subjectHash)
      return done(ctx, '/account')
    await beginVisit(ctx, deps, provider, {to: '/account', linkTo: id}).catch(refuseLinking(ctx, deps))
  })
  formGroup(router, deps, {messages: 'signOn.own', load: ownerOf, back: () => '/account'})('end', {
    postTo: action,
    async run(tx, {id, sessionId}) {
      const isUnproven = await hasUnprovenLink(tx.db, id)
      if (!(await endLink(tx, id))) throw conflict('signOn.own.endedAlready')
      // Other sessions may have been opened through the linked identity, so they end too. If the identity was linked
      // without the password, the current session also ends, because it would otherwise gain any role that the account
      // gets later.
      await endSessions(tx.db, id, isUnproven ? undefined : sessionId)
    },
    flash: 'signOn.own.ended',
  })
}

export async function ownLinkCard({db, keys}: Deps, provider: Provider, id: string, lang: Lang): Promise<Panel> {
  const t = translator(lang)
  const {name} = provider
  const link = await linkOfAccount(db, id, issuerHashOf(keys, provider))
  const hasPassword = Boolean((await openAccount(db, id))?.passwordHash)
  const begin = hasPassword && !link?.subjectHash ? path : null
  const card = (text: string, end: object | null) => ({view: 'sign-on/_card', model: {name, text, begin, end}})
  if (!link?.subjectHash) return card(t(begin ? 'signOn.own.none' : 'signOn.own.noPassword', {name}), null)
  const follows = [
    t(link.proven ? 'signOn.own.othersLeave' : 'signOn.own.allLeave'),
    t(hasPassword ? 'signOn.own.again' : 'signOn.own.noPassword'),
  ]
  return card(
    t(`signOn.own.${link.foundBy}`, {at: link.linkedAt}),
    confirmButton(
      {
        action,
        label: t('signOn.own.end'),
        what: t('signOn.own.endWhat', {name}),
        follows,
        submit: t('signOn.own.endSubmit'),
      },
      t,
    ),
  )
}
