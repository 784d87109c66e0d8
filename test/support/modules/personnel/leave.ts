import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import type {LeaveKind} from '#modules/personnel/leave/leave.ts'
import type {LeaveTable} from '#modules/personnel/leave/tables.ts'
import {serve, testDeps} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {testRecordedByColumns} from '../compliance/rule-subjects.ts'
import {insertTestOfficial} from './officials.ts'
import {seedTestUnits} from './units.ts'

/** Inserts a leave record without validation, by default approved, and returns its id. */
export async function insertTestLeave(
  deps: Deps,
  officialId: string,
  [kind, fromDay, toDay]: [LeaveKind, string, string],
  more: Partial<LeaveTable> = {},
): Promise<string> {
  const id = newId()
  const row = {
    ...{id, officialId, kind, fromDay, toDay, startsAtNoon: 0, endsAtNoon: 0, cancelFromNoon: 0},
    ...{state: 'approved', askedOn: fromDay, approver: 'head', ...testRecordedByColumns, version: 1, ...more},
  }
  await deps.db
    .insertInto('officialLeave')
    .values(row as LeaveTable)
    .execute()
  return id
}

/** The treasury, with its head, its clerk, and one official who has an account. */
export async function setUpOfficeForLeaveTests(
  t: ExecutionContext,
  own: Parameters<typeof insertTestOfficial>[2] = {},
) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const treasury = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const served = await serve(t, deps)
  const as = async (who: Parameters<typeof createTestPerson>[1]) =>
    served.as((await createTestPerson(deps, {unitId: treasury, ...who})).cookie)
  const id = await insertTestOfficial(deps, treasury, own)
  const self = await as({officialId: id})
  const head = await as({roles: ['unit-head'], name: 'นางคลัง จังหวัด'})
  const clerk = await as({roles: ['agency-hr-clerk']})
  return {deps, named, province, treasury, as, id, self, head, clerk}
}
