import type {ExecutionContext} from 'ava'
import type {Role} from '#core'
import {serve, type TestResponse, testDeps} from '../../app.ts'
import {listHtmlValidationErrors} from '../../pages/html.ts'
import {createTestPerson} from '../../people.ts'
import {type Fields, insertOfficialFromForm} from './official-form.ts'
import {treasuryOfficeName} from './personnel-file.ts'
import {insertExampleUnits} from './province.ts'

/**
 * Sets up the example units with an empty personnel register. The returned `own` and `other` are the ids of two
 * different agencies. Users created with `as` get their role for the whole province, unless a unit is given.
 */
export async function setUpStaffListOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const own = id(treasuryOfficeName)
  const other = units.find((unit) => unit.kind === 'agency' && unit.id !== own)?.id ?? ''
  const server = await serve(t, deps)
  const as = async (role: Role | null, unitId = units[0]?.id ?? '', officialId: string | null = null) =>
    server.as((await createTestPerson(deps, {roles: role ? [role] : [], unitId, officialId})).cookie)
  let count = 0
  const add = (firstName: string, more: Fields = {}, unitId = own) =>
    insertOfficialFromForm(deps, ++count, unitId, {firstName, ...more})
  return {deps, units, own, other, server, as, add, hr: await as('hr-officer')}
}

type Listed = {items: {cells: {text: string}[]}[]}

/** Returns the texts of the cells of each row of the staff list, which begin with the official's name. */
export const rosterRowTexts = ({items}: Listed) => items.map(({cells}) => cells.map(({text}) => text))

export const listStatusOrHtmlErrors = async ({status, text}: TestResponse) =>
  status === 200 ? listHtmlValidationErrors(text) : [status]
