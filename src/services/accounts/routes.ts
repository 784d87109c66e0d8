import type {PageRouteRegistrar} from '#web'
import {accountRoutes} from './account/account.routes.ts'
import {newAccountRoutes} from './account/new-account.routes.ts'
import {ownAccountRoutes} from './account/own-account.routes.ts'
import {invitationConfirmationRoutes} from './invitation/confirmation.routes.ts'
import {invitationRoutes} from './invitation/invitation.routes.ts'
import {staffRoutes} from './invitation/staff.routes.ts'
import {roleGrantRoutes} from './role-grant/role-grant.routes.ts'
import {confirmationRoutes} from './second-person/confirmation.routes.ts'
import {sessionRoutes} from './session/session.routes.ts'

/** All pages of this service, in the order in which paths are matched. */
export const routes: PageRouteRegistrar = (router, deps) => {
  ownAccountRoutes(router, deps)
  sessionRoutes(router, deps)
  confirmationRoutes(router, deps)
  invitationRoutes(router, deps)
  invitationConfirmationRoutes(router, deps)
  staffRoutes(router, deps)
  roleGrantRoutes(router, deps)
  newAccountRoutes(router, deps)
  accountRoutes(router, deps)
}
