import type {ExecutionContext} from 'ava'
import type {Deps, Module, Role} from '#core'
import {type Client, serve, testDeps} from '../../app.ts'
import {createTestPerson, type TestPerson} from '../../people.ts'
import {insertTestOfficial} from '../personnel/officials.ts'
import {insertExampleUnits} from '../personnel/province.ts'

export type TestPersonWithClient = TestPerson & {client: Client}

/**
 * Sets up the example units with two auditors and a governor. `staff` adds further users, whose role covers the whole
 * province by default.
 */
export async function setUpAuditOffice(t: ExecutionContext, options: {today?: string; modules?: Module[]} = {}) {
  const deps: Deps = await testDeps(t, options)
  const {id} = await insertExampleUnits(deps)
  const unit = id('หน่วยงานตรวจสอบภายใน')
  const client = await serve(t, deps)
  const staff = async (
    role: Role | null,
    name: string,
    where: {unitId?: string | null; officialId?: string} = {},
  ): Promise<TestPersonWithClient> => {
    const {unitId = id('จังหวัดมุกดาหาร'), officialId = null} = where
    const made = await createTestPerson(deps, {roles: role ? [role] : [], unitId, officialId, name})
    return {...made, client: client.as(made.cookie)}
  }
  const chief = await staff('chief-auditor', 'หัวหน้าตรวจสอบ', {
    officialId: await insertTestOfficial(deps, unit, {firstName: 'หนึ่ง'}),
  })
  const auditor = await staff('auditor', 'ผู้ตรวจสอบ', {
    officialId: await insertTestOfficial(deps, unit, {firstName: 'สอง'}),
  })
  const governor = await staff('governor', 'ผู้ว่า')
  /** Merges one agency into another. */
  const merge = async (from: string, into: string) => {
    const registrar = await staff('hr-head', 'ฝ่ายบุคคล')
    const sent = await registrar.client.post(`/personnel/units/${id(from)}/merger`, {
      intoId: id(into),
      since: '15/1/2570',
      version: '1',
    })
    t.is(sent.status, 303)
  }
  return {deps, id, unit, staff, chief, auditor, governor, merge}
}
