import type {DefinePages} from '#web'
import {courseRoutes} from './course/course.routes.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {yearRoutes} from './year/year.routes.ts'

export const routes: DefinePages = (router, parts) => {
  yearRoutes(router, parts)
  courseRoutes(router, parts)
  planRoutes(router, parts)
}
