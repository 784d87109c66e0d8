import type {Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {type Ctx, type Routes, show} from '#web'
import {agreementPath} from '../agreement/agreement.ts'
import {yearReader} from './reading.ts'
import {scoredAgreements} from './standing.ts'
import {agreementSide, readAgreements} from './year.store.ts'
import {yearsPage} from './years.page.ts'

/** The most years that fit beside each other on a page. */
const mostYears = 5

/** The page that compares an agreement with those of earlier years. */
export function yearsRoutes(router: Routes, deps: Deps): void {
  router.get(`${agreementPath(':id')}/years`, (ctx) => showYears(ctx, deps))
}

async function showYears(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = await yearReader(ctx, deps)
  const {ability, today} = reader
  const {id = ''} = ctx.params
  const like = idPattern.test(id) ? await agreementSide(deps.db, ability, id) : undefined
  if (!like) throw notFound()
  const all = scoredAgreements(await readAgreements(deps.db, ability, {like}), today)
  const place = all.findIndex(({agreement}) => agreement.id === id)
  const of = all[place]
  if (!of) throw notFound()
  const years = all.slice(Math.max(0, place + 1 - mostYears), place + 1)
  show(ctx, deps, 'performance/dashboard/years', yearsPage(of, years, reader))
}
