import type {PageRouteRegistrar} from '#web'
import {docketDeadlineRoutes} from './clock/clock.routes.ts'
import {complainantRoutes} from './complainant/complainant.routes.ts'
import {complaintRoutes} from './complaint/complaint.routes.ts'
import {stepCorrectionRoutes} from './correction/correction.routes.ts'
import {docketRoutes} from './docket/docket.routes.ts'
import {docketListRoutes} from './docket/list/list.routes.ts'
import {docketPeopleRoutes} from './docket/people/people.routes.ts'
import {giftRoutes} from './gift/gift.routes.ts'
import {giftPolicyRoutes} from './gift/policy.routes.ts'
import {grievanceRoutes} from './grievance/grievance.routes.ts'
import {inquiryOrderReceiptRoutes} from './inquiry/receipt.routes.ts'
import {interestRoutes} from './interest/interest.routes.ts'
import {ownCaseRoutes} from './own/own.routes.ts'
import {caseResolutionRoutes} from './resolution/resolution.routes.ts'
import {statisticsRoutes} from './statistics/statistics.routes.ts'
import {stepRoutes} from './step/step.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  docketListRoutes(router, deps)
  docketRoutes(router, deps)
  docketPeopleRoutes(router, deps)
  ownCaseRoutes(router, deps)
  stepRoutes(router, deps)
  stepCorrectionRoutes(router, deps)
  docketDeadlineRoutes(router, deps)
  complaintRoutes(router, deps)
  complainantRoutes(router, deps)
  inquiryOrderReceiptRoutes(router, deps)
  grievanceRoutes(router, deps)
  caseResolutionRoutes(router, deps)
  statisticsRoutes(router, deps)
  giftRoutes(router, deps)
  giftPolicyRoutes(router, deps)
  interestRoutes(router, deps)
}
