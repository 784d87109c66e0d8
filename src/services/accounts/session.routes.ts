import {type Deps, transact} from '#core'
import {type Message, newId} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type Done,
  formModel,
  type Routes,
  show,
  translatorFor,
  wantsJson,
} from '#web'
import {deviceOf} from './device.ts'
import {ownerOf} from './own-account.routes.ts'
import {endOwnSession, signOutEverywhere} from './session.actions.ts'
import {sessionLimits, sessionsOf} from './session.store.ts'
import {takeSession} from './session-cookie.ts'

/** The page of one's sessions: see them, end one, or end all. */
export function sessionRoutes(router: Routes, deps: Deps): void {
  router.get('/account/sessions', async (ctx) => {
    show(ctx as Ctx, deps, 'accounts/session/index', await sessionsPage(ctx as Ctx, deps))
  })
  actionRoute(router, '/account/sessions/removal', async (ctx) => {
    const {id} = ownerOf(ctx)
    await transact(deps, callerOf(ctx), (tx) => signOutEverywhere(tx, id))
    return leave(ctx, deps, {key: 'identity.session.endedAll'})
  })
  actionRoute(router, '/account/sessions/:id/removal', async (ctx) => {
    const {id, sessionId} = ownerOf(ctx)
    const ended = ctx.params.id ?? ''
    const here = ended === sessionId
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      await endOwnSession(tx, id, ended)
      return here ? '/sign-in' : '/account/sessions'
    })
    if (here) return leave(ctx, deps, {key: 'identity.signIn.signedOut'})
    return {location, flash: {key: 'identity.session.ended'}}
  })
}

/** After the present session has ended there is no page of one's own left to show. */
function leave(ctx: Ctx, deps: Deps, flash: Message): Done | null {
  takeSession(ctx, deps.config)
  if (!wantsJson(ctx)) return {location: '/sign-in', flash}
  ctx.body = {location: '/sign-in'}
  return null
}

async function sessionsPage(ctx: Ctx, deps: Deps) {
  const t = translatorFor(ctx)
  const {id, sessionId} = ownerOf(ctx)
  const now = deps.clock.now()
  const today = deps.clock.today()
  const sessions = await sessionsOf(deps.db, id, {now, today})
  const button = () => formModel({fields: [], submission: newId()}, {}, [], t)
  const items = sessions.map(({agent, ...session}) => {
    const device = deviceOf(agent)
    return {
      ...session,
      device: t(device.key, device.values),
      current: session.id === sessionId,
      end: {action: `/account/sessions/${session.id}/removal`, form: button()},
    }
  })
  return {
    title: t('identity.session.title'),
    lead: t('identity.session.lead', await sessionLimits(deps.db, today)),
    crumbs: [
      {label: t('layout.account'), href: '/account'},
      {label: t('identity.session.title'), href: null},
    ],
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
