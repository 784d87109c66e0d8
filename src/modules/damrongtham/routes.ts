import type {DefinePages} from '#web'
import {concernRoutes} from './concern/concern.routes.ts'
import {consumerRoutes} from './consumer/consumer.routes.ts'
import {deskRoutes} from './desk/desk.routes.ts'
import {entryRoutes} from './entry/entry.routes.ts'
import {visitRoutes} from './field/visit.routes.ts'
import {handoverRoutes} from './handover/handover.routes.ts'
import {hidingRoutes} from './hiding/hiding.routes.ts'
import {joiningRoutes} from './joining/joining.routes.ts'
import {linkRoutes} from './link/link.routes.ts'
import {matterListRoutes} from './list/list.routes.ts'
import {matterRoutes} from './matter/matter.routes.ts'
import {outingRoutes} from './mobile/outing.routes.ts'
import {openingRoutes} from './opening/opening.routes.ts'
import {outsideRoutes} from './outside/outside.routes.ts'
import {permissionRoutes} from './permission/permission.routes.ts'
import {petitionerRoutes} from './petitioner/petitioner.routes.ts'
import {reportRoutes} from './report/report.routes.ts'
import {sortingRoutes} from './sorting/sorting.routes.ts'
import {tellingRoutes} from './telling/telling.routes.ts'

export const routes: DefinePages = (router, deps) => {
  deskRoutes(router, deps)
  matterListRoutes(router, deps)
  entryRoutes(router, deps)
  openingRoutes(router, deps)
  petitionerRoutes(router, deps)
  joiningRoutes(router, deps)
  hidingRoutes(router, deps)
  reportRoutes(router, deps)
  outsideRoutes(router, deps)
  visitRoutes(router, deps)
  outingRoutes(router, deps)
  matterRoutes(router, deps)
  consumerRoutes(router, deps)
  permissionRoutes(router, deps)
  linkRoutes(router, deps)
  sortingRoutes(router, deps)
  concernRoutes(router, deps)
  handoverRoutes(router, deps)
  tellingRoutes(router, deps)
}
