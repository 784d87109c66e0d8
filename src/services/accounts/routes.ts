import type {DefinePages} from '#web'
import {accountRoutes} from './account.routes.ts'
import {confirmationRoutes} from './confirmation.routes.ts'
import {ownAccountRoutes} from './own-account.routes.ts'
import {roleGrantRoutes} from './role-grant.routes.ts'
import {sessionRoutes} from './session.routes.ts'

/** All pages of this part, in the order in which addresses are matched. */
export const routes: DefinePages = (router, parts) => {
  ownAccountRoutes(router, parts)
  sessionRoutes(router, parts)
  confirmationRoutes(router, parts)
  roleGrantRoutes(router, parts)
  accountRoutes(router, parts)
}
