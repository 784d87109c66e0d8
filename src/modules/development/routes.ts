import type {PageRouteRegistrar} from '#web'
import {courseRoutes} from './course/course.routes.ts'
import {decorationRoutes} from './decoration/decoration.routes.ts'
import {decorationImportRoutes} from './decoration/import.routes.ts'
import {developmentDocumentRoutes} from './document/document.routes.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {developmentYearRoutes} from './year/year.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  decorationRoutes(router, deps)
  developmentYearRoutes(router, deps)
  courseRoutes(router, deps)
  planRoutes(router, deps)
  developmentDocumentRoutes(router, deps)
  decorationImportRoutes(router, deps)
}
