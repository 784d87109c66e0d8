import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {setUpEmptyInstallation} from '../../../support/services/new-office.ts'

test('an office without a committee is prompted to add one, and composition rules stay undecided until a member is entered', async (t) => {
  const {deps, as, addUnits} = await setUpEmptyInstallation(t)
  const unitId = (await addUnits()).units.find(({kind}) => kind === 'province')?.id ?? ''
  const secretary = await as('committee-secretary', unitId)
  t.is((await secretary.getJson('/meetings')).json().empty.action.href, '/committees/new')
  const id = await insertTestCommittee(deps, unitId)
  async function outcomes() {
    await runComplianceCheck(deps)
    const rules = ['civil-service/subcommittee-composition', 'civil-service/expert-fields-covered']
    const rows = await deps.db.selectFrom('ruleResult').select('outcome').where('ruleId', 'in', rules).execute()
    return rows.map(({outcome}) => outcome)
  }
  t.deepEqual(await outcomes(), ['undecided', 'undecided'])
  await secretary.post(`/committees/${id}/members`, {
    way: 'post',
    capacity: 'chair',
    positionId: 'governor',
    fromDay: '1/5/2567',
  })
  t.deepEqual(await outcomes(), ['breached', 'breached'])
})
