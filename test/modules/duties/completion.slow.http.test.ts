import test from 'ava'
import {loadChecklist} from '#modules/duties/list/list.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'

test('the upgrade completes existing items from their records, without marking their checklists as changed', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  const stored = () => db.selectFrom('dutyItem').innerJoin('duty', 'duty.id', 'dutyItem.dutyId').selectAll('dutyItem')
  const open = () => stored().where('closedOn', 'is', null).orderBy('dutyItem.id')
  const closed = async () =>
    (await stored().where('closedOn', 'is not', null).orderBy('dutyItem.id').execute()).map(({state, doneOn}) => [
      state,
      doneOn,
    ])
  const closedBefore = await closed()
  t.like(await open().where('code', 'in', ['3', 'C3']).execute(), [{state: 'open'}, {state: 'open'}])
  const deps = await upgradeTestDatabase(db)
  const policy = await db.selectFrom('giftPolicy').selectAll().orderBy('fiscalYear', 'desc').executeTakeFirstOrThrow()
  const plan = await db.selectFrom('riskPlan').selectAll().orderBy('fiscalYear', 'desc').executeTakeFirstOrThrow()
  t.like(await open().where('code', 'in', ['3', 'C3']).execute(), [
    {state: 'done', doneOn: policy.declaredOn},
    {state: 'done', doneOn: plan.approvedOn},
  ])
  t.deepEqual(await closed(), closedBefore)
  for (const {kind, fiscalYear, listHash} of await db.selectFrom('duty').selectAll().execute())
    t.is(listHash, loadChecklist(deps, kind, fiscalYear).head.listHash, kind)
})
