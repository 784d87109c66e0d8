import type {DefinePages} from '#web'
import {addressRoutes} from './address.routes.ts'
import {demoRoutes} from './demo.routes.ts'
import {outboxRoutes} from './outbox.routes.ts'

export const routes: DefinePages = (router, deps) => {
  for (const add of [addressRoutes, outboxRoutes, demoRoutes]) add(router, deps)
}
