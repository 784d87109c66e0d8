import type {PageRouteRegistrar} from '#web'
import {matterAccessBarRoutes} from './concern/concern.routes.ts'
import {consumerRoutes} from './consumer/consumer.routes.ts'
import {deskRoutes} from './desk/desk.routes.ts'
import {matterEntryRoutes} from './entry/entry.routes.ts'
import {visitRoutes} from './field/visit.routes.ts'
import {handoverRoutes} from './handover/handover.routes.ts'
import {matterJoiningRoutes} from './joining/joining.routes.ts'
import {matterReferralRoutes} from './link/link.routes.ts'
import {matterListRoutes} from './list/list.routes.ts'
import {matterRoutes} from './matter/matter.routes.ts'
import {outingRoutes} from './mobile/outing.routes.ts'
import {petitionerNotificationRoutes} from './notification/notification.routes.ts'
import {openMattersImportRoutes} from './opening/opening.routes.ts'
import {externalSystemRoutes} from './outside/outside.routes.ts'
import {permitRoutes} from './permission/permission.routes.ts'
import {petitionerRoutes} from './petitioner/petitioner.routes.ts'
import {matterRedactionRoutes} from './redaction/redaction.routes.ts'
import {centreReportRoutes} from './report/report.routes.ts'
import {triageRoutes} from './triage/triage.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  deskRoutes(router, deps)
  matterListRoutes(router, deps)
  matterEntryRoutes(router, deps)
  openMattersImportRoutes(router, deps)
  petitionerRoutes(router, deps)
  matterJoiningRoutes(router, deps)
  matterRedactionRoutes(router, deps)
  centreReportRoutes(router, deps)
  externalSystemRoutes(router, deps)
  visitRoutes(router, deps)
  outingRoutes(router, deps)
  matterRoutes(router, deps)
  consumerRoutes(router, deps)
  permitRoutes(router, deps)
  matterReferralRoutes(router, deps)
  triageRoutes(router, deps)
  matterAccessBarRoutes(router, deps)
  handoverRoutes(router, deps)
  petitionerNotificationRoutes(router, deps)
}
