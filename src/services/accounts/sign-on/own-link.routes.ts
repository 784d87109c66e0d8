// Lets users connect their own account to the single sign-on provider and disconnect it: the card on the account page,
// and its routes.

import {type Deps, getActiveIdentityProvider, type IdentityProvider, translator} from '#core'
import {conflict} from '#lib'
import type {Lang} from '#thai'
import {confirmButton, formGroup, type Panel, type Routes, redirectAfterChange} from '#web'
import {requireSignedInAccount} from '../account/own-account.routes.ts'
import {endAccountSessions} from '../session/session.store.ts'
import {redirectToProvider} from './attempt.ts'
import {unlinkIdentity} from './sign-on.actions.ts'
import {createLinkingErrorHandler} from './sign-on.routes.ts'
import {
  findOpenAccount,
  findSignOnLinkByAccount,
  hashProviderIssuer,
  hasSignOnLinkedWithoutPassword,
} from './sign-on.store.ts'

const path = '/account/sign-on'
const action = `${path}/removal`

export function linkedIdentityRoutes(router: Routes, deps: Deps): void {
  // Redirects to the identity provider, to link it to the user's account. This is a GET route because a form submission
  // is not allowed to lead to another host. Nothing is linked until the user enters the password.
  router.get(path, async (ctx) => {
    const {id} = requireSignedInAccount(ctx)
    const provider = getActiveIdentityProvider(deps.config)
    if (!provider || (await findSignOnLinkByAccount(deps.db, id, hashProviderIssuer(deps.keys, provider)))?.subjectHash)
      return redirectAfterChange(ctx, '/account')
    await redirectToProvider(ctx, deps, provider, {to: '/account', linkTo: id}).catch(
      createLinkingErrorHandler(ctx, deps),
    )
  })
  formGroup(router, deps, {messages: 'signOn.own', load: requireSignedInAccount, back: () => '/account'})('end', {
    postTo: action,
    async run(tx, {id, sessionId}) {
      const isUnproven = await hasSignOnLinkedWithoutPassword(tx.db, id)
      if (!(await unlinkIdentity(tx, id))) throw conflict('signOn.own.endedAlready')
      // End the account's other sessions, because they may have been opened through the disconnected identity. If the
      // identity was connected without the account's password, end the current session too. Its user never proved that
      // they own the account, and must not benefit from roles that it receives later.
      await endAccountSessions(tx.db, id, isUnproven ? undefined : sessionId)
    },
    flash: 'signOn.own.ended',
  })
}

export async function linkedIdentityCard(
  {db, keys}: Deps,
  provider: IdentityProvider,
  id: string,
  lang: Lang,
): Promise<Panel> {
  const t = translator(lang)
  const {name} = provider
  const link = await findSignOnLinkByAccount(db, id, hashProviderIssuer(keys, provider))
  const hasPassword = Boolean((await findOpenAccount(db, id))?.passwordHash)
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
