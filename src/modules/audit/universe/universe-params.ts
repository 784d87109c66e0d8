import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {type Ctx, queryOf} from '#web'
import {ownAuditUnit} from '../own-unit.ts'
import {boundsOf} from '../plan/planning-basis.ts'
import {planningYears} from '../plan/planning-years.store.ts'
import {readUniverseFilter} from './auditable.ts'
import {filtered} from './auditable-list.store.ts'

/** What a request for a list of the universe asks for, and the unit's planning basis for the year. */
export async function requestedUniverse(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Auditable')) throw notFound()
  const unit = await ownAuditUnit(deps.db, ability, 'read', 'Auditable')
  const query = queryOf(ctx)
  const filter = readUniverseFilter(query, fiscalYearOf(deps.clock.today()))
  const {years, basis} = await planningYears(deps.db, unit.id, filter.year)
  return {unit, query, filter, years, basis, asks: filtered(filter, unit.id, boundsOf(basis))}
}
