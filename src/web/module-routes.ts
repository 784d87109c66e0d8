import type {Middleware} from 'koa'
import {type Deps, hasRole, listEnabledModules} from '#core'
import {createObjectCache, notFound, once, Refusal, type RefusalFixLink} from '#lib'
import {findFormByAction} from './forms/form-route.ts'
import type {Ctx, RequestState} from './http/context.ts'
import {Router, type Routes} from './http/router.ts'

export type PageRouteRegistrar = (router: Routes, deps: Deps) => void

declare module '#core' {
  interface Module {
    /** Middleware for every request, after the caller is known and before any route is looked up. */
    middleware?(deps: Deps): Middleware<RequestState>
    /** Routes that can be used without signing in. */
    publicRoutes?: PageRouteRegistrar
    /**
     * The module's pages for signed-in users. `under` lists the first segments of their paths. `read` loads their code
     * when a page is first opened, which saves start-up time and memory.
     */
    pages?: {under: readonly string[]; read(): Promise<PageRouteRegistrar>}
  }
}

/** The routes that can be used without signing in. */
export function buildPublicRouter(deps: Deps): Router {
  const router = new Router()
  for (const {publicRoutes} of deps.modules) publicRoutes?.(router, deps)
  return router
}

/** Loads the page code of these modules and returns a router with their routes. */
export async function loadModuleRoutes(deps: Deps, modules = deps.modules): Promise<Router> {
  const router = new Router()
  for (const {pages} of modules) (await pages?.read())?.(router, deps)
  return router
}

type ReadPages = () => Promise<{router: Router; dispatch: Middleware<RequestState>}>

/**
 * The functions that load routes on demand, keyed by the first segment of the URL path. Path segments that are served
 * by the same set of modules share one router.
 */
function groupPagesBySegment(deps: Deps): Map<string, ReadPages> {
  const byModules = new Map<string, ReadPages>()
  const bySegment = new Map<string, ReadPages>()
  for (const segment of deps.modules.flatMap(({pages}) => pages?.under ?? [])) {
    const modules = deps.modules.filter(({pages}) => pages?.under.includes(segment))
    const names = modules.map(({name}) => name).join()
    const pages =
      byModules.get(names) ??
      once(async () => {
        const router = await loadModuleRoutes(deps, modules)
        return {router, dispatch: router.routes() as Middleware<RequestState>}
      })
    byModules.set(names, pages)
    bySegment.set(segment, pages)
  }
  return bySegment
}

const cachedPages = createObjectCache<Deps, ReturnType<typeof groupPagesBySegment>>(1)
const getPageLoaders = (deps: Deps) => cachedPages(deps, '', () => groupPagesBySegment(deps))

const firstPathSegment = (path: string) => path.split('/', 2)[1]?.toLowerCase() ?? ''

async function findRoute(deps: Deps, method: string, path: string) {
  const found = await getPageLoaders(deps).get(firstPathSegment(path))?.()
  const route = found?.router.match(path, method).pathAndMethod.find(({methods}) => methods.length > 0)
  return found && route && {router: found.router, route}
}

/**
 * Finds the form that is submitted to `url`, and builds a request for it from the current request and `state`.
 * @throws Refusal not-found
 */
export async function findFormRequest(deps: Deps, ctx: Ctx, url: string, state: Partial<RequestState> = {}) {
  const {pathname: path, searchParams} = new URL(url, 'http://localhost')
  const found = await findRoute(deps, 'POST', path)
  const form = found && findFormByAction(found.router, String(found.route.path))
  if (!form) throw notFound()
  const params = found.route.params(path, found.route.captures(path))
  const query = {query: Object.fromEntries(searchParams), querystring: String(searchParams)}
  const request = {url, path, params, ...query, state: {...ctx.state, ...state}}
  return {form, ctx: Object.create(ctx, Object.getOwnPropertyDescriptors(request)) as Ctx}
}

/**
 * Replays a form submission that was sent to `url` earlier, without affecting the current response.
 * @throws Refusal
 */
export async function replayFormSubmission(
  deps: Deps,
  ctx: Ctx,
  url: string,
  sent: Pick<RequestState, 'caller' | 'body' | 'uploads'>,
) {
  const request = await findFormRequest(deps, ctx, url, sent)
  await request.form.submit(request.ctx)
}

/** Loads the code of all pages in advance, awaiting `between` before each module. */
export async function preloadPages(deps: Deps, between: () => Promise<void>): Promise<void> {
  for (const read of new Set(getPageLoaders(deps).values())) await between().then(read)
}

function moduleDisabledRefusal({state}: Ctx): Refusal {
  const remedy: RefusalFixLink = {label: 'start.form.start.title', href: '/start'}
  const detail = hasRole(state.caller.actor, 'administrator') ? {remedy} : {}
  return new Refusal('forbidden', {key: 'refusal.moduleOff'}, [], detail)
}

/**
 * Routes a signed-in user's request to the module that serves its path. It also sets `ctx.state.dispatch`, with which a
 * POST handler can run the next page's route and return that page's JSON.
 */
export function pagesMiddleware(deps: Deps): Middleware<RequestState> {
  const bySegment = getPageLoaders(deps)
  const answer = async (ctx: Ctx, next: () => Promise<void>) => {
    const segment = firstPathSegment(ctx.path)
    const read = bySegment.get(segment)
    if (!read) return next()
    if (!listEnabledModules(deps, ctx.state.caller).some(({pages}) => pages?.under.includes(segment)))
      throw moduleDisabledRefusal(ctx)
    const {dispatch} = await read()
    return dispatch(ctx as never, next)
  }
  const again = (ctx: Ctx) => answer(ctx, async () => {})
  return (ctx, next) => {
    ctx.state.dispatch = again
    return answer(ctx as Ctx, next)
  }
}
