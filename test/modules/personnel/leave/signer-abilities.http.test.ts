import test from 'ava'
import type {Deps} from '#core'
import {officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {createTestPerson} from '../../../support/people.ts'
import {enableTestEmailNotifications} from '../../../support/services/notices.ts'

const signer = 'นางคลัง จังหวัด'

const leaveOn = (day: string) => ({
  kind: 'personal',
  from: day,
  to: day,
  decidedOn: '30/10/2569',
  decidedByName: signer,
  signedAs: 'head',
})

/** Returns a list that collects the name of every account for which an ability is built from now on. */
function watchAbilities(deps: Deps): string[] {
  const names: string[] = []
  const {abilityOf} = deps
  deps.abilityOf = (actor, db) => {
    if (actor.kind === 'account') names.push(actor.name)
    return abilityOf(actor, db)
  }
  return names
}

test('recording leave builds its signer’s ability once, and none for the heads of other agencies', async (t) => {
  const {deps, named, id, clerk} = await setUpOfficeForLeaveTests(t)
  const unitId = named('สำนักงานจังหวัดมุกดาหาร').id
  await createTestPerson(deps, {roles: ['unit-head'], unitId, name: 'นายอื่น หน่วยงาน'})
  const built = watchAbilities(deps)
  await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, leaveOn('2/11/2569'))
  t.false(built.includes('นายอื่น หน่วยงาน'))
  built.length = 0
  await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, leaveOn('4/11/2569'))
  t.deepEqual(built, [signer])
})

test('the mail job after a change builds no ability that an earlier job has built', async (t) => {
  const {deps, id, clerk} = await setUpOfficeForLeaveTests(t)
  const {soon} = await enableTestEmailNotifications(t, deps)
  const built = watchAbilities(deps)
  async function listBuiltByJobsAfter(day: string) {
    await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, leaveOn(day))
    built.length = 0
    await soon()
    return [...built]
  }
  t.true((await listBuiltByJobsAfter('2/11/2569')).includes(signer))
  t.deepEqual(await listBuiltByJobsAfter('4/11/2569'), [])
})
