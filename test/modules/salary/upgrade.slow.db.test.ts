import test from 'ava'
import {listSalaryResultsToAmend} from '#modules/salary/amendment/amendment.ts'
import {serve} from '../../support/app.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {readPageModel, salaryRoundsTestPath} from '../../support/modules/salary/salary.ts'
import {signedInClient} from '../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'

test('after an upgrade, a round with one order for all departments needs no amendment but can still be amended', async (t) => {
  const deps = await upgradeTestDatabase(await openReleasedDatabase(t, 3))
  t.deepEqual(
    (await listSalaryResultsToAmend(deps, deps.db, {officialIds: null})).map(({line}) => line.reasons),
    [],
  )
  const raised = deps.db.selectFrom('salaryLine').selectAll().where('state', '=', 'ordered').where('retires', '=', 0)
  const {id} = await raised.where('raised', '>', 0).orderBy('salary').executeTakeFirstOrThrow()
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const order = await postAcceptedForm(t, hr, `${salaryRoundsTestPath}/results/${id}/amendment`, {
    ownPercent: '0',
    remark: 'ร้อยละผิด',
  })
  t.regex((await readPageModel(hr, `${order.replace(/\?.*/, '')}/print`)).arrears.rows[0].total, /^เรียกคืน/)
})
