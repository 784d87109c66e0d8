import type {Deps} from '#core'
import {type Message, newId} from '#lib'
import {listRoutes} from '#services/lists'
import {
  type Ctx,
  confirmButton,
  formGroup,
  formModel,
  pageHead,
  type Routes,
  redirectAfterChange,
  translatorFor,
} from '#web'
import {requireSignedInAccount} from '../account/own-account.routes.ts'
import {endOwnSession, signOutEverywhere} from '../sign-in/sign-in.actions.ts'
import {describeDevice} from './device.ts'
import {listActiveSessions, loadSessionTimeouts} from './session.store.ts'
import {clearSessionCookie} from './session-cookie.ts'

/** Registers the page on which users see their sessions and end one or all of them. */
export function sessionRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: '/account/sessions',
    view: 'accounts/session/index',
    page: (ctx) => sessionsPage(ctx, deps),
  })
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

async function sessionsPage(ctx: Ctx, deps: Deps) {
  const t = translatorFor(ctx)
  const {id, sessionId} = requireSignedInAccount(ctx)
  const now = deps.clock.now()
  const today = deps.clock.today()
  const sessions = await listActiveSessions(deps.db, id, {now, today})
  const button = () => formModel({fields: [], submission: newId()}, {}, [], t)
  const items = sessions.map(({agent, ...session}) => {
    const device = describeDevice(agent)
    return {
      ...session,
      device: t(device.key, device.values),
      current: session.id === sessionId,
      end: {action: `/account/sessions/${session.id}/removal`, form: button()},
    }
  })
  return {
    ...pageHead(t('identity.session.title'), {label: t('layout.account'), href: '/account'}),
    lead: t('identity.session.lead', await loadSessionTimeouts(deps.db, today)),
    items,
    next: null,
    total: items.length,
    everywhere: confirmButton(
      {
        action: '/account/sessions/removal',
        label: t('identity.session.endAll'),
        what: t('identity.session.endAllWhat', {count: items.length}),
        follows: [t('identity.session.endAllFollows')],
        submit: t('identity.session.endAllSubmit'),
        danger: true,
      },
      t,
    ),
  }
}
