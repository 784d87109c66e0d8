// What the page and the forms of a case read of a request.
import {can, type Deps, recordSeen} from '#core'
import {notFound} from '#lib'
import type {Ctx} from '#web'
import {barsOf, requireUnbarred} from '../finding/bars.ts'
import {findingOf} from '../finding/finding.routes.ts'
import type {TortRead} from './tort.page.ts'
import {caseOf, cases, stepsOf} from './tort.store.ts'
import {hasDamage} from './tort.ts'

export async function readTort(ctx: Ctx, deps: Deps): Promise<TortRead> {
  const {ability, actor} = ctx.state.caller
  const finding = await findingOf(ctx, deps)
  const today = deps.clock.today()
  await requireUnbarred({db: deps.db, actor, ability, today}, finding)
  const row = await caseOf(deps.db, ability, finding.id)
  if (!row && !hasDamage(finding)) throw notFound()
  const subject = row ?? {unitId: finding.unitId, auditorId: actor.officialId}
  const [bar] = row?.auditorId ? await barsOf(deps.db, finding, row.auditorId, today) : []
  return {finding, row, of: subject, bar: bar?.what ?? null, steps: row ? await stepsOf(deps.db, row.id) : []}
}

/** Whoever is shown a name is on record. */
export async function noteViewed(ctx: Ctx, deps: Deps, {row, steps}: TortRead): Promise<void> {
  const {caller} = ctx.state
  if (row && can(caller.ability, 'confide', 'TortCase', row) && steps.some(({persons}) => persons !== null))
    await recordSeen(deps, caller, async (tx) => cases.tell(tx, row, 'viewed'))
}
