import test from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {restoreRevokedGrant} from '#services/accounts/role-grant/ended-position.actions.ts'
import {grantRole, revokeGrant} from '#services/accounts/role-grant/role-grant.actions.ts'
import {testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'

for (const isGrantedAgain of [false, true])
  test(`a revoked role that was ${isGrantedAgain ? '' : 'not '}granted again is held once after its restoration`, async (t) => {
    const deps = await testDeps(t)
    const scopeId = (await insertExampleUnits(deps)).units[0]?.provinceId ?? ''
    const {accountId} = await createTestPerson(deps, {roles: []})
    const caller = await consoleCaller(deps)
    const role = {
      role: 'auditor',
      scopeKind: 'unit',
      scopeId,
      fromDay: '2027-01-01',
      toDay: null,
      reason: null,
    } as const
    const grant = () => transact(deps, caller, (tx) => grantRole(tx, accountId, role))
    const grants = deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId)
    const id = await grant()
    await transact(deps, caller, (tx) => revokeGrant(tx, id, {version: 1, reason: 'ย้าย'}))
    const revoked = await grants.executeTakeFirstOrThrow()
    const heldId = isGrantedAgain ? await grant() : id
    await transact(deps, caller, (tx) => restoreRevokedGrant(tx, revoked, newId()))
    t.like(await grants.where('revokedAt', 'is', null).execute(), {length: 1, 0: {id: heldId}})
  })
