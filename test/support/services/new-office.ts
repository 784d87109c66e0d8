import {readFileSync} from 'node:fs'
import type {ExecutionContext} from 'ava'
import type {Role} from '#core'
import {exampleUnitsCsvUrl} from '#modules/personnel'
import {optionalModules} from '#services/settings'
import {serve, testDeps} from '../app.ts'
import {seedTestUnits} from '../modules/personnel/units.ts'
import {createTestPerson} from '../people.ts'

export const yasothonSetupInput = {
  province: 'ยโสธร',
  address: 'ศาลากลางจังหวัดยโสธร ถนนแจ้งสนิท ยส 35000',
  phone: '0 4500 0000',
  letterPrefix: 'ยส 0017.1/',
  places: 'เมืองยโสธร ในเมือง ตาดทอง\nกุดชุม',
  recordsBegin: '15/1/2570',
  modules: [...optionalModules],
}

/**
 * Sets up an empty installation with its administrator. `start` submits the office setup form with the details of
 * Yasothon province.
 */
export async function setUpEmptyInstallation(t: ExecutionContext, options: {today?: string} = {}) {
  const deps = await testDeps(t, options)
  const nobody = await serve(t, deps)
  const as = async (role: Role, unitId: string | null) =>
    nobody.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const admin = await as('administrator', null)
  async function start(fields: Record<string, string | string[]> = {}) {
    const version = String((await admin.getJson('/start')).json().form.version)
    return admin.postJson('/start', {...yasothonSetupInput, version, ...fields})
  }
  /** Adds the built-in units, renamed for Yasothon province. */
  const addUnits = () =>
    seedTestUnits(
      deps,
      readFileSync(exampleUnitsCsvUrl, 'utf8').replaceAll('มุกดาหาร', 'ยโสธร').replaceAll('.มห,', '.ยส,'),
    )
  return {deps, nobody, as, admin, start, addUnits}
}
