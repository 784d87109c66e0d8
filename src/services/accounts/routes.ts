import type {DefinePages} from '#web'
import {accountRoutes} from './account.routes.ts'
import {confirmationRoutes} from './confirmation.routes.ts'
import {invitationRoutes} from './invitation/invitation.routes.ts'
import {newAccountRoutes} from './new-account.routes.ts'
import {ownAccountRoutes} from './own-account.routes.ts'
import {roleGrantRoutes} from './role-grant.routes.ts'
import {sessionRoutes} from './session.routes.ts'

/** All pages of this service, in the order in which paths are matched. */
export const routes: DefinePages = (router, deps) => {
  ownAccountRoutes(router, deps)
  sessionRoutes(router, deps)
  confirmationRoutes(router, deps)
  invitationRoutes(router, deps)
  roleGrantRoutes(router, deps)
  newAccountRoutes(router, deps)
  accountRoutes(router, deps)
}
