import type {DefinePages} from '#web'
import {courseRoutes} from './course/course.routes.ts'
import {importRoutes} from './decoration/import.routes.ts'
import {documentRoutes} from './document/document.routes.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {yearRoutes} from './year/year.routes.ts'

export const routes: DefinePages = (router, deps) => {
  yearRoutes(router, deps)
  courseRoutes(router, deps)
  planRoutes(router, deps)
  documentRoutes(router, deps)
  importRoutes(router, deps)
}
