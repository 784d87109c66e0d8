import type {DefinePages} from '../platform/slice.ts'
import {overviewRoutes} from './overview.routes.ts'

export const routes: DefinePages = (router, parts) => {
  overviewRoutes(router, parts)
}
