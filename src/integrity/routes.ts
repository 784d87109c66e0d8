import type {DefinePages} from '../platform/slice.ts'
import {docketRoutes} from './docket/docket.routes.ts'
import {stepRoutes} from './step/step.routes.ts'

export const routes: DefinePages = (router, parts) => {
  docketRoutes(router, parts)
  stepRoutes(router, parts)
}
