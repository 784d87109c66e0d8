import test from 'ava'
import {can} from '#core'
import {newId} from '#lib'
import {buildAccountActor} from '#services/accounts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {createTestPerson} from '../../support/people.ts'

test('a case’s approval request is hidden from users barred by account or personnel file, and from its submitter once they are no longer assigned', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const paper = await deps.db
    .selectFrom('decision')
    .innerJoin('docketStep', 'docketStep.id', 'decision.subjectId')
    .select(['decision.id', 'matter', 'docketId'])
    .executeTakeFirstOrThrow()
  const bar = await deps.db.selectFrom('docketBar').selectAll().executeTakeFirstOrThrow()
  const {id: officialId} = await deps.db
    .selectFrom('official')
    .select('id')
    .where('id', 'not in', deps.db.selectFrom('account').select('officialId').where('officialId', 'is not', null))
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  const byAccount = await createTestPerson(deps)
  const byFile = await createTestPerson(deps, {officialId})
  const proposer = await createTestPerson(deps)
  const other = await createTestPerson(deps)
  await writeFixtureInTransaction(deps, async (db) => {
    const own = {...bar, docketId: paper.docketId, liftedReason: null, accountId: null, officialId: null}
    const bars = [{accountId: byAccount.accountId}, {officialId}].map((whose) => ({...own, ...whose, id: newId()}))
    await db.insertInto('docketBar').values(bars).execute()
    await db.updateTable('decision').set({proposedBy: proposer.accountId}).where('id', '=', paper.id).execute()
  })
  const readsAsProposer = async ({accountId, caller}: typeof other) => {
    const actor = await buildAccountActor(deps.db, {...caller.actor, id: accountId}, deps.clock.today())
    return can(await deps.abilityOf(actor), 'read', 'Decision', {...paper, proposedBy: accountId})
  }
  t.deepEqual(await Promise.all([byAccount, byFile, proposer, other].map(readsAsProposer)), [false, false, false, true])
})
