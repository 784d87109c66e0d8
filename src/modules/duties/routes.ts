import type {DefinePages} from '#web'
import {calendarRoutes} from './calendar/calendar.routes.ts'
import {adviceRoutes} from './ethics/advice.routes.ts'
import {breachRoutes} from './ethics/breach.routes.ts'
import {ethicsYearRoutes} from './ethics/year.routes.ts'
import {evidenceRoutes} from './evidence/evidence.routes.ts'
import {itemRoutes} from './item/item.routes.ts'
import {itemFormRoutes} from './item/item-form.routes.ts'
import {opennessRoutes} from './openness/routes.ts'
import {overviewRoutes} from './overview.routes.ts'
import {answerRoutes} from './pmqa/answer.routes.ts'
import {assessmentRoutes} from './pmqa/assessment.routes.ts'
import {yearRoutes} from './year/year.routes.ts'
import {yearFormRoutes} from './year/year-form.routes.ts'

export const routes: DefinePages = (router, parts) => {
  overviewRoutes(router, parts)
  calendarRoutes(router, parts)
  yearFormRoutes(router, parts)
  yearRoutes(router, parts)
  itemFormRoutes(router, parts)
  itemRoutes(router, parts)
  evidenceRoutes(router, parts)
  ethicsYearRoutes(router, parts)
  adviceRoutes(router, parts)
  breachRoutes(router, parts)

  opennessRoutes(router, parts)

  assessmentRoutes(router, parts)
  answerRoutes(router, parts)
}
