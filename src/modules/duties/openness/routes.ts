import type {DefinePages} from '#web'
import {assessmentCalendarRoutes} from './calendar.routes.ts'
import {disclosureRoutes} from './disclosure.routes.ts'
import {measureRoutes} from './measure/measure.routes.ts'
import {opennessYearRoutes} from './year.routes.ts'

export const opennessRoutes: DefinePages = (router, deps) => {
  opennessYearRoutes(router, deps)
  assessmentCalendarRoutes(router, deps)
  disclosureRoutes(router, deps)
  measureRoutes(router, deps)
}
