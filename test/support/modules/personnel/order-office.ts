import type {ExecutionContext} from 'ava'
import type {Role} from '#core'
import {serve, testDeps} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {insertOfficialFromForm} from './official-form.ts'
import {treasuryOfficeName} from './personnel-file.ts'
import {insertExampleUnits} from './province.ts'

export async function setUpOrderOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const nobody = await serve(t, deps)
  const as = async (role: Role) => nobody.as((await createTestPerson(deps, {roles: [role], unitId: provinceId})).cookie)
  const hr = await as('hr-head')
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  return {deps, hr, governor: await as('governor'), deputy: await as('deputy-governor'), official, as, id}
}
