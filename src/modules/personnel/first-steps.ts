import {type Ability, canSome} from '#core'
import type {SetupChecklist, Task, TaskLoader} from '#services/tasks'
import {selectOfficialOnceContractsBegun} from './contract/contract.store.ts'
import {contractImportPath} from './contract/contract.ts'
import {isRegisterEmpty} from './first-steps.store.ts'
import {importsPath} from './import/import.ts'
import {selectPositionOfCompleteRegister} from './position/position-fill.store.ts'
import {createPositionsFromOfficialsPath} from './position/position-import.ts'
import {unitsPath} from './unit/unit.ts'

const buildTask = (name: string, href: string): Task[] => [
  {label: {key: `personnel.first.${name}`}, about: {key: 'personnel.first.about'}, href},
]

/** Asks HR to import the officials while the register is empty. */
export const initialImportTasks: TaskLoader = async ({db}, {ability}) => {
  if (canSome(ability, 'apply', 'Import') && (await isRegisterEmpty(db, 'official')))
    return buildTask('officials', importsPath)
  return []
}

const steps: SetupChecklist['steps'] = [
  {
    messages: 'hrStart.units',
    href: unitsPath,
    doneBy: (db) => db.selectFrom('unit').select('id').where('parentId', 'is not', null),
  },
  {messages: 'hrStart.officials', href: importsPath, doneBy: (db) => db.selectFrom('official').select('id')},
  {messages: 'hrStart.positions', href: createPositionsFromOfficialsPath, doneBy: selectPositionOfCompleteRegister},
  {messages: 'hrStart.contracts', href: contractImportPath, doneBy: selectOfficialOnceContractsBegun},
]

export const loadHrSetupChecklist = async (ability: Ability): Promise<SetupChecklist | null> =>
  canSome(ability, 'edit', 'Register') ? {title: 'hrStart.title', steps} : null
