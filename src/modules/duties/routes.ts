import type {PageRouteRegistrar} from '#web'
import {ethicsAdviceRoutes} from './ethics/advice.routes.ts'
import {conductBreachRoutes} from './ethics/breach.routes.ts'
import {ethicsYearRoutes} from './ethics/year.routes.ts'
import {dutyEvidenceRoutes} from './evidence/evidence.routes.ts'
import {dutyItemRoutes} from './item/item.routes.ts'
import {checklistRoutes} from './list/list.routes.ts'
import {disclosureRoutes} from './openness/disclosure.routes.ts'
import {measureRoutes} from './openness/measure/measure.routes.ts'
import {opennessYearRoutes} from './openness/year.routes.ts'
import {dutyOverviewRoutes} from './overview.routes.ts'
import {pmqaAnswerRoutes} from './pmqa/answer.routes.ts'
import {pmqaAssessmentRoutes} from './pmqa/assessment.routes.ts'
import {dutyYearRoutes} from './year/year.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  dutyOverviewRoutes(router, deps)
  dutyYearRoutes(router, deps)
  checklistRoutes(router, deps)
  dutyItemRoutes(router, deps)
  dutyEvidenceRoutes(router, deps)
  ethicsYearRoutes(router, deps)
  ethicsAdviceRoutes(router, deps)
  conductBreachRoutes(router, deps)

  opennessYearRoutes(router, deps)
  disclosureRoutes(router, deps)
  measureRoutes(router, deps)

  pmqaAssessmentRoutes(router, deps)
  pmqaAnswerRoutes(router, deps)
}
