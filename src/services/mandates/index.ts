// Orders by which people decide in another's place: delegated, acting for, acting in; and orders that give roles.
import {canSome, type Module} from '#core'
import {tilesOf} from '#services/tasks'
import {abilities} from './abilities.ts'
import {mandates as allMandates, visibleMandates} from './mandate.store.ts'
import {mandateState, mandatesPath} from './mandate.ts'
import {roleOrderTiles} from './role-order.tiles.ts'
import {orderedAct} from './role-order.ts'

export {confirmMandate, reachOf, recordMandate} from './mandate.actions.ts'
export {type MandateRow, mandatesOf} from './mandate.store.ts'
export {lastDayOf, type MandateState, mandatePath, mandateState} from './mandate.ts'
export {citeAnew, endByLines, endByOrder, endOfOfficials, giveByOrder, mandatesBetween} from './mandate-by-order.ts'

const mandateTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'confirm', 'Mandate')) return []
  const rows = await visibleMandates(db, ability)
  const count = rows.filter((row) => mandateState(row, clock.today()) === 'waiting').length
  return count > 0 ? [{label: {key: 'mandate.tile'}, count, href: mandatesPath, tone: 'due'}] : []
}

export const mandates: Module = {
  name: 'mandates',
  pages: {
    under: ['mandates', 'role-orders'],
    async read() {
      const {mandateRoutes} = await import('./mandate.routes.ts')
      const {roleOrderRoutes} = await import('./role-order.routes.ts')
      return (router, deps) => {
        mandateRoutes(router, deps)
        roleOrderRoutes(router, deps)
      }
    },
  },
  abilities,
  tiles: tilesOf(mandateTiles, roleOrderTiles),
  paperActs: {
    [orderedAct]: async () => (await import('./role-order.act.ts')).roleOrdered,
  },
  nav: [
    {
      label: 'mandate.nav',
      href: mandatesPath,
      group: 'office',
      order: 1,
      shows: (ability) => canSome(ability, 'record', 'Mandate') || canSome(ability, 'confirm', 'Mandate'),
    },
  ],
  records: allMandates.record,
}
