// Public portals. They run before the session is looked up, so that even a signed-in visitor is anonymous there.
import {createHmac, randomBytes} from 'node:crypto'
import type {Middleware} from 'koa'
import type {Deps, Reader} from '#core'
import {notFound, once, toClientNetwork} from '#lib'
import {readBodyFields} from './http/body.ts'
import type {RequestState} from './http/context.ts'
import {Router} from './http/router.ts'
import type {PageRouteRegistrar} from './module-routes.ts'

/**
 * A public section of the site for anonymous visitors, who are not tracked. All its URLs begin with the path segment
 * `under`. `label` is a message key.
 */
export type Portal = {
  under: string
  label: string
  isOpen(deps: Deps): Promise<boolean>
  read(): Promise<PageRouteRegistrar>
  /**
   * Looks up a public submission to this portal by the hash of its receipt code. If a visitor enters the code on the
   * wrong portal, that portal uses this lookup to send the visitor here.
   */
  senderOf?(db: Reader, receiptHash: string): Promise<object | undefined>
}

/**
 * Lists the public portals of all modules. The portal of a disabled module is closed, because nobody would see its
 * submissions.
 */
export const listPortals = ({modules}: Pick<Deps, 'modules'>): Portal[] =>
  modules.flatMap(({name, portal}) => {
    if (!portal) return []
    return {...portal, isOpen: async (deps) => (await portal.isOpen(deps)) && !(await deps.modulesOff()).includes(name)}
  })

export async function loadPortalRoutes(portal: Portal, deps: Deps): Promise<Router> {
  const router = new Router()
  ;(await portal.read())(router, deps)
  return router
}

/**
 * Middleware that serves the public portals. It replaces `state.address` with a hash of the visitor's network, keyed by
 * a secret that is never stored.
 */
export function portalsMiddleware(deps: Deps, withLimit: Middleware<RequestState>): Middleware<RequestState> {
  const secret = randomBytes(32)
  const behind = new Map(
    listPortals(deps).map((portal) => [
      portal.under,
      once(async () => (await loadPortalRoutes(portal, deps)).routes() as Middleware<RequestState>),
    ]),
  )
  return function answerStrangers(ctx, next) {
    const segment = ctx.path.split('/', 2)[1]?.toLowerCase() ?? ''
    const read = behind.get(segment)
    if (!read) return next()
    const {state} = ctx
    state.address = createHmac('sha256', secret).update(toClientNetwork(state.address)).digest('base64url')
    state.requestId = ''
    state.caller = {...state.caller, address: null, requestId: null}
    ctx.remove('X-Request-Id')
    return withLimit(ctx, async () => {
      const off = await deps.modulesOff()
      if (deps.modules.some(({name, portal}) => portal?.under === segment && off.includes(name))) throw notFound()
      // Uploads are parsed only by the routes that accept them.
      if (ctx.method === 'POST' && !ctx.is('multipart')) await readBodyFields(ctx)
      await (await read())(ctx, async () => {})
    })
  }
}

declare module '#core' {
  interface Module {
    portal?: Portal
  }
}
