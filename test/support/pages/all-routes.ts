import type {Deps} from '#core'
import {buildPublicRouter, findFormByAction, listPortals, loadModuleRoutes, loadPortalRoutes} from '#web'

/** Lists the routes of all pages, each POST with its form. */
export async function allRoutes(deps: Deps) {
  const portals = await Promise.all(listPortals(deps).map((portal) => loadPortalRoutes(portal, deps)))
  return [buildPublicRouter(deps), ...portals, await loadModuleRoutes(deps)].flatMap((router) =>
    router.stack.flatMap(({methods, path}) =>
      methods
        .filter((method) => method !== 'HEAD')
        .map((method) => ({
          method,
          path: String(path),
          form: method === 'POST' ? findFormByAction(router, String(path)) : undefined,
        })),
    ),
  )
}
