import {canSome, type Module} from '#core'
import {resolutionSubject} from '../resolution/resolution.ts'
import {countOverdue} from './register.store.ts'
import {tasksPath} from './register.ts'

export const registerTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'edit', resolutionSubject)) return []
  const {count, dueOn} = await countOverdue(db, ability, clock.today())
  return count === 0 ? [] : [{label: {key: 'resolutions.tasks.tile'}, count, href: tasksPath, tone: 'due', dueOn}]
}
