import type {DefinePages} from '#web'
import {adviceRoutes} from './ethics/advice.routes.ts'
import {breachRoutes} from './ethics/breach.routes.ts'
import {ethicsYearRoutes} from './ethics/year.routes.ts'
import {evidenceRoutes} from './evidence/evidence.routes.ts'
import {itemRoutes} from './item/item.routes.ts'
import {listFormRoutes} from './list/list.routes.ts'
import {disclosureRoutes} from './openness/disclosure.routes.ts'
import {measureRoutes} from './openness/measure/measure.routes.ts'
import {opennessYearRoutes} from './openness/year.routes.ts'
import {overviewRoutes} from './overview.routes.ts'
import {answerRoutes} from './pmqa/answer.routes.ts'
import {assessmentRoutes} from './pmqa/assessment.routes.ts'
import {yearRoutes} from './year/year.routes.ts'

export const routes: DefinePages = (router, deps) => {
  overviewRoutes(router, deps)
  yearRoutes(router, deps)
  listFormRoutes(router, deps)
  itemRoutes(router, deps)
  evidenceRoutes(router, deps)
  ethicsYearRoutes(router, deps)
  adviceRoutes(router, deps)
  breachRoutes(router, deps)

  opennessYearRoutes(router, deps)
  disclosureRoutes(router, deps)
  measureRoutes(router, deps)

  assessmentRoutes(router, deps)
  answerRoutes(router, deps)
}
