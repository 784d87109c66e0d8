import type {PageRouteRegistrar} from '#web'
import {mailAddressRoutes} from './address.routes.ts'
import {demoInboxRoutes} from './demo.routes.ts'
import {outboxRoutes} from './outbox.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  for (const add of [mailAddressRoutes, outboxRoutes, demoInboxRoutes]) add(router, deps)
}
