import test from 'ava'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {loadModuleResponsibilities, setRetirementDate} from '../../support/modules/personnel/leaving.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../support/people.ts'

test('a retiring official cannot be assigned an item due after retirement, and their open items pass to a successor', async (t) => {
  const {deps, agency, hr, head, year} = await setUpYearlyDutiesOffice(t)
  const owner = await createTestPerson(deps, {roles: [], officialId: await insertTestOfficial(deps, agency)})
  await setRetirementDate(deps, owner, '2027-10-01')
  const {address, item} = await year('ethics')
  const {id, code} = await deps.db.selectFrom('dutyItem').selectAll().executeTakeFirstOrThrow()
  const assign = (dueOn: string) => hr.post(`${address}/owners`, {items: id, ownerId: owner.accountId, dueOn})
  t.is((await assign('1/10/2570')).status, 422)
  t.is((await assign('30/9/2570')).status, 303)
  t.is((await (await year('ethics', 2571, true)).item(code)).ownerId, null)
  const his = await loadModuleResponsibilities(deps, 'duties', owner)
  const [row] = await his.rows()
  t.deepEqual(
    [hr, head].map(({caller}) => row?.mayPass(caller.ability)),
    [true, false],
  )
  const answer = `${(await item(code)).address}/answer`
  t.is((await head.get(answer)).status, 403)
  await his.passAll(hr, head)
  t.is((await head.get(answer)).status, 200)
})
