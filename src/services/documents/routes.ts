import type {Deps} from '#core'
import type {Routes} from '#web'
import {originalRoutes} from './original/original.routes.ts'
import {wordingRoutes} from './wording/wording.routes.ts'

export function routes(router: Routes, deps: Deps): void {
  wordingRoutes(router, deps)
  originalRoutes(router, deps)
}
