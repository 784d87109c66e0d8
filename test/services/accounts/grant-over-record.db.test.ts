import test from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {grantRecordScopedRole} from '#services/accounts'
import {testDeps} from '../../support/app.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'

test('a user who may assign a record-scoped role to others cannot assign it to themselves', async (t) => {
  const deps = await testDeps(t)
  const {units} = await insertExampleUnits(deps)
  const unitId = units[0]?.provinceId ?? ''
  const secretary = await createTestPerson(deps, {roles: ['committee-secretary'], unitId})
  const other = await createTestPerson(deps)
  const give = (accountId: string) =>
    transact(deps, secretary.caller, (tx) =>
      grantRecordScopedRole(
        tx,
        accountId,
        {
          role: 'committee-member',
          scopeKind: 'committee',
          scopeId: newId(),
          fromDay: tx.today,
          toDay: null,
          reason: null,
        },
        unitId,
      ),
    )
  await t.notThrowsAsync(give(other.accountId))
  await t.throwsAsync(give(secretary.accountId), {message: /notSelf/})
})
