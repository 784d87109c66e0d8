import type {PageRouteRegistrar} from '#web'
import {holidayRoutes} from './holiday.routes.ts'
import {settingRoutes} from './setting.routes.ts'

/** All pages of this service, in the order in which paths are matched. */
export const routes: PageRouteRegistrar = (router, deps) => {
  holidayRoutes(router, deps)
  settingRoutes(router, deps)
}
