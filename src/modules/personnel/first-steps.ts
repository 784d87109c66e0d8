// The next step for a new installation, shown to those who can take it. There is only one at a time, because each
// needs the one before.
import {canSome} from '#core'
import type {ReadTasks, Task} from '#services/tasks'
import {isEmpty} from './first-steps.store.ts'
import {importsPath} from './import/import.ts'

const step = (name: string, href: string): Task[] => [
  {label: {key: `personnel.first.${name}`}, about: {key: 'personnel.first.about'}, href},
]

export const firstSteps: ReadTasks = async ({db}, {ability}) => {
  if (canSome(ability, 'import', 'Unit') && (await isEmpty(db, 'unit'))) return step('units', '/personnel/units/import')
  if (canSome(ability, 'apply', 'Import') && (await isEmpty(db, 'official'))) return step('officials', importsPath)
  return []
}
