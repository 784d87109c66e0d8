import type {DefinePages} from '#web'
import {clockRoutes} from './clock/clock.routes.ts'
import {complainantRoutes} from './complainant/complainant.routes.ts'
import {complaintRoutes} from './complaint/complaint.routes.ts'
import {stepCorrectionRoutes} from './correction/correction.routes.ts'
import {docketRoutes} from './docket/docket.routes.ts'
import {docketListRoutes} from './docket/list/list.routes.ts'
import {peopleRoutes} from './docket/people/people.routes.ts'
import {giftRoutes} from './gift/gift.routes.ts'
import {policyRoutes} from './gift/policy.routes.ts'
import {grievanceRoutes} from './grievance/grievance.routes.ts'
import {receiptRoutes} from './inquiry/receipt.routes.ts'
import {interestRoutes} from './interest/interest.routes.ts'
import {ownRoutes} from './own/own.routes.ts'
import {resolutionRoutes} from './resolution/resolution.routes.ts'
import {statisticsRoutes} from './statistics/statistics.routes.ts'
import {stepRoutes} from './step/step.routes.ts'

export const routes: DefinePages = (router, deps) => {
  docketListRoutes(router, deps)
  docketRoutes(router, deps)
  peopleRoutes(router, deps)
  ownRoutes(router, deps)
  stepRoutes(router, deps)
  stepCorrectionRoutes(router, deps)
  clockRoutes(router, deps)
  complaintRoutes(router, deps)
  complainantRoutes(router, deps)
  receiptRoutes(router, deps)
  grievanceRoutes(router, deps)
  resolutionRoutes(router, deps)
  statisticsRoutes(router, deps)
  giftRoutes(router, deps)
  policyRoutes(router, deps)
  interestRoutes(router, deps)
}
