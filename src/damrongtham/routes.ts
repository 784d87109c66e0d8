import type {DefinePages} from '../platform/slice.ts'
import {matterRoutes} from './matter/matter.routes.ts'

export const routes: DefinePages = (router, parts) => {
  matterRoutes(router, parts)
}
