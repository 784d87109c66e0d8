import type {Deps} from '#core'
import type {Routes} from '#web'
import {emblemRoutes} from './emblem/emblem.routes.ts'
import {signedOriginalRoutes} from './original/original.routes.ts'
import {wordingRoutes} from './wording/wording.routes.ts'

export function routes(router: Routes, deps: Deps): void {
  emblemRoutes(router, deps)
  wordingRoutes(router, deps)
  signedOriginalRoutes(router, deps)
}
