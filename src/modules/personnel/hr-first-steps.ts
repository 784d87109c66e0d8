import {type Ability, canSome} from '#core'
import type {FirstSteps} from '#services/tasks'
import {importsPath} from './import/import.ts'
import {positionsPath} from './position/position.ts'
import {unitsPath} from './unit/unit.ts'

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
