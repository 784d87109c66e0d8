import {mkdirSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import type {ExecutionContext} from 'ava'
import {type Role, type Tx, transact} from '#core'
import {type DutyKind, dutyPath, listDutyItems} from '#modules/duties'
import {dutyItemPath} from '#modules/duties/duty.ts'
import {openDutyYear} from '#modules/duties/year/year.actions.ts'
import {serve, testDeps} from '../../app.ts'
import {consoleCaller} from '../../console.ts'
import {createTestPerson} from '../../people.ts'
import {tempFolder} from '../../system/folder.ts'
import {seedTestUnits} from '../personnel/units.ts'

/**
 * Sets up a province with an HR officer, an agency's head, and a data folder for the office's own lists of duty items.
 */
export async function setUpYearlyDutiesOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const dataDir = tempFolder(t)
  deps.config = {...deps.config, dataDir}
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const agency = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const nobody = await serve(t, deps)
  const bySystem = async <T>(act: (tx: Tx) => Promise<T>) => transact(deps, await consoleCaller(deps), act)
  async function as(role: Role, unitId = province) {
    const who = await createTestPerson(deps, {roles: [role], unitId})
    return Object.assign(nobody.as(who.cookie), who)
  }

  function list(kind: DutyKind, year: number, items: object[] | Buffer | string) {
    mkdirSync(join(dataDir, 'duties', kind), {recursive: true})
    const text = Array.isArray(items) ? JSON.stringify({source: 'คู่มือ', certainty: 'confirmed', items}) : items
    writeFileSync(join(dataDir, 'duties', kind, `${year}.json`), text)
  }

  /** Opens a yearly duty for a fiscal year directly, without a form. */
  async function year(kind: DutyKind, fiscalYear = 2570, copy = false) {
    const id = await bySystem((tx) => openDutyYear(tx, deps, {unitId: province, kind, fiscalYear, copy}))
    async function item(code: string) {
      const row = (await listDutyItems(deps.db, id)).find((each) => each.code === code)
      if (!row) throw new Error(`no item ${code}`)
      return {...row, address: dutyItemPath(row.id)}
    }
    return {id, address: dutyPath(id), item}
  }
  const hr = await as('hr-officer')
  const head = await as('unit-head', agency)
  return {deps, named, province, agency, nobody, bySystem, as, hr, head, list, year}
}
