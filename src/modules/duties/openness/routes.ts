import type {DefinePages} from '#web'
import {disclosureRoutes} from './disclosure.routes.ts'
import {measureRoutes} from './measure/measure.routes.ts'
import {assessmentCalendarRoutes, opennessYearRoutes} from './year.routes.ts'

export const opennessRoutes: DefinePages = (router, deps) => {
  opennessYearRoutes(router, deps)
  assessmentCalendarRoutes(router, deps)
  disclosureRoutes(router, deps)
  measureRoutes(router, deps)
}
