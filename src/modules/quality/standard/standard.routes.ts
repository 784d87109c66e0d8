import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, queryOf, type Routes, readerOf, show} from '#web'
import {standardsPage} from './standard.page.ts'
import {editions, findEdition, standardsOn, standardsPath} from './standard.ts'

export function standardRoutes(router: Routes, deps: Deps): void {
  // read before any page is shown, so that a wrong file is reported with its name and property
  editions()
  router.get(standardsPath, (ctx) => showStandards(ctx, deps))
}

/** For everybody who assesses the unit or is assessed. */
async function showStandards(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'read', 'QualityAssessment')) throw notFound()
  const edition = findEdition(queryOf(ctx).edition ?? '') ?? standardsOn(reader.today)
  show(ctx, deps, 'quality/standard/index', standardsPage(edition, reader))
}
