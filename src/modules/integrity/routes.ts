import type {DefinePages} from '#web'
import {clockRoutes} from './clock/clock.routes.ts'
import {complainantRoutes} from './complainant/complainant.routes.ts'
import {complaintRoutes} from './complaint/complaint.routes.ts'
import {docketRoutes} from './docket/docket.routes.ts'
import {listRoutes} from './docket/list/list.routes.ts'
import {peopleRoutes} from './docket/people/people.routes.ts'
import {giftRoutes} from './gift/gift.routes.ts'
import {policyRoutes} from './gift/policy.routes.ts'
import {grievanceRoutes} from './grievance/grievance.routes.ts'
import {receiptRoutes} from './inquiry/receipt.routes.ts'
import {interestRoutes} from './interest/interest.routes.ts'
import {judgedRoutes} from './judged/judged.routes.ts'
import {ownRoutes} from './own/own.routes.ts'
import {resolutionRoutes} from './resolution/resolution.routes.ts'
import {statisticsRoutes} from './statistics/statistics.routes.ts'
import {stepRoutes} from './step/step.routes.ts'

export const routes: DefinePages = (router, parts) => {
  listRoutes(router, parts)
  docketRoutes(router, parts)
  peopleRoutes(router, parts)
  ownRoutes(router, parts)
  stepRoutes(router, parts)
  clockRoutes(router, parts)
  judgedRoutes(router, parts)
  complaintRoutes(router, parts)
  complainantRoutes(router, parts)
  receiptRoutes(router, parts)
  grievanceRoutes(router, parts)
  resolutionRoutes(router, parts)
  statisticsRoutes(router, parts)
  giftRoutes(router, parts)
  policyRoutes(router, parts)
  interestRoutes(router, parts)
}
