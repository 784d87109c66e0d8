import test from 'ava'
import {enterExistingAgreement} from '../../support/services/moving-in/yearly.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

test('in a new installation, the head of HR can enter an already signed agreement with five form submissions, and then correct its signing date', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t, {today: '2027-01-25'})
  await start()
  await addUnits()
  const idOf = async (name: string) =>
    (await deps.db.selectFrom('unit').select('id').where('name', '=', name).executeTakeFirstOrThrow()).id
  const hr = await as('hr-head', await idOf('จังหวัดยโสธร'))
  const {statuses, mend} = await enterExistingAgreement(hr, await idOf('สำนักงานคลังจังหวัดยโสธร'))
  t.deepEqual([...statuses, (await mend()).status], [303, 303, 303, 303, 303, 303])
  const row = await deps.db.selectFrom('agreement').selectAll().executeTakeFirstOrThrow()
  t.like(row, {state: 'signed', signedOn: '2026-10-15'})
})
