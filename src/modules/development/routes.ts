import {serveBulkAction} from '#services/bulk-actions'
import {serveList} from '#services/lists'
import type {PageRouteRegistrar} from '#web'
import {bulkActions} from './bulk-actions.ts'
import {courseList} from './course/course.list.ts'
import {courseRoutes} from './course/course.routes.ts'
import {awardedDecorationList} from './decoration/awarded.list.ts'
import {decorationRoutes} from './decoration/decoration.routes.ts'
import {decorationImportRoutes} from './decoration/import.routes.ts'
import {developmentDocumentRoutes} from './document/document.routes.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {trainingList} from './training.list.ts'
import {developmentYearRoutes} from './year/year.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  for (const list of [trainingList, courseList, awardedDecorationList]) serveList(router, deps, list)
  for (const action of bulkActions) serveBulkAction(router, deps, action)
  decorationRoutes(router, deps)
  developmentYearRoutes(router, deps)
  courseRoutes(router, deps)
  planRoutes(router, deps)
  developmentDocumentRoutes(router, deps)
  decorationImportRoutes(router, deps)
}
