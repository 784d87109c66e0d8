import type {Deps} from '#core'
import type {Message} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, formGroup, type Routes, redirectAfterChange} from '#web'
import {requireSignedInAccount} from '../account/own-account.routes.ts'
import {endOwnSession, signOutEverywhere} from '../sign-in/sign-in.actions.ts'
import {sessionList} from './session.list.ts'
import {clearSessionCookie} from './session-cookie.ts'

/** Registers the page on which users see their sessions and end one or all of them. */
export function sessionRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, sessionList)
  const form = formGroup(router, deps, {
    messages: 'identity.session',
    load: requireSignedInAccount,
    back: () => '/sign-in',
  })
  form('endAll', {
    postTo: '/account/sessions/removal',
    run: (tx, {id}) => signOutEverywhere(tx, id),
    respond: (_result, _owner, ctx) => redirectAfterSignOut(ctx, {key: 'identity.session.endedAll'}),
  })
  form('end', {
    postTo: '/account/sessions/:id/removal',
    async run(tx, {id, sessionId}, _, {param}) {
      await endOwnSession(tx, id, param('id'))
      return {isCurrent: param('id') === sessionId}
    },
    redirect: ({isCurrent}) => (isCurrent ? '/sign-in' : '/account/sessions'),
    respond: ({isCurrent}, _, ctx) =>
      isCurrent
        ? redirectAfterSignOut(ctx, {key: 'identity.signIn.signedOut'})
        : redirectAfterChange(ctx, '/account/sessions', {key: 'identity.session.ended'}),
  })
}

/** Clears the session cookie and redirects to the sign-in page, after the current session has ended. */
async function redirectAfterSignOut(ctx: Ctx, flash: Message): Promise<void> {
  clearSessionCookie(ctx)
  await redirectAfterChange(ctx, '/sign-in', flash)
}
