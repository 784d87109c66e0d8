import {type Ability, canSome} from '#core'
import type {FirstSteps, ReadTasks, Task} from '#services/tasks'
import {isEmpty} from './first-steps.store.ts'
import {importsPath} from './import/import.ts'
import {positionsPath} from './position/position.ts'
import {unitsPath} from './unit/unit.ts'

const step = (name: string, href: string): Task[] => [
  {label: {key: `personnel.first.${name}`}, about: {key: 'personnel.first.about'}, href},
]

/**
 * The next step for a new installation, shown to those who can take it. There is only one at a time, because each
 * needs the one before.
 */
export const firstSteps: ReadTasks = async ({db}, {ability}) => {
  if (canSome(ability, 'import', 'Unit') && (await isEmpty(db, 'unit'))) return step('units', '/personnel/units/import')
  if (canSome(ability, 'apply', 'Import') && (await isEmpty(db, 'official'))) return step('officials', importsPath)
  return []
}

const steps: FirstSteps['steps'] = [
  {
    messages: 'hrStart.units',
    href: unitsPath,
    doneBy: (db) => db.selectFrom('unit').select('id').where('parentId', 'is not', null),
  },
  {messages: 'hrStart.officials', href: importsPath, doneBy: (db) => db.selectFrom('official').select('id')},
  {messages: 'hrStart.positions', href: positionsPath, doneBy: (db) => db.selectFrom('position').select('id')},
]

export const hrFirstSteps = async (ability: Ability): Promise<FirstSteps | null> =>
  canSome(ability, 'edit', 'Register') ? {title: 'hrStart.title', steps} : null
