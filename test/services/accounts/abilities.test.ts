import test from 'ava'
import {modules} from '#app/modules.ts'
import {buildAbility, can, roles} from '#core'
import {abilities} from '#services/accounts/abilities.ts'

const grantOf = (role: (typeof roles)[number], accountId = 'me') => ({
  kind: 'account' as const,
  mandates: [],
  accountId,
  name: 'ผู้ทดสอบ',
  officialId: null,
  grants: [{id: 'g', role, scopeKind: 'everywhere', scopeId: null, from: '2020-01-01', to: null}],
})

test('no role allows users to assign a role to themselves, or to confirm an assignment that they made or received', (t) => {
  const mayForOthers = new Set<string>()
  for (const role of roles) {
    const ability = buildAbility([abilities], grantOf(role), new Map())
    t.false(can(ability, 'grant', 'RoleGrant', {accountId: 'me'}), role)
    const waiting = {
      awaitsSecond: 1,
      confirmedAt: null,
      revokedAt: null,
      role,
      accountId: 'other',
      grantedBy: 'third',
    }
    t.false(can(ability, 'confirm', 'RoleGrant', {...waiting, accountId: 'me'}), role)
    t.false(can(ability, 'confirm', 'RoleGrant', {...waiting, grantedBy: 'me'}), role)
    t.false(can(ability, 'confirm', 'RoleGrant', {...waiting, awaitsSecond: 0}), role)
    if (can(ability, 'grant', 'RoleGrant', {accountId: 'other'})) mayForOthers.add('grant')
    if (can(ability, 'confirm', 'RoleGrant', waiting)) mayForOthers.add('confirm')
  }
  t.is(mayForOthers.size, 2)
})

test('the ban on self-assignment applies even when another module allows assigning the role', (t) => {
  const everything = modules.flatMap((module) => module.abilities ?? [])
  const guest = {role: 'peer-reviewer', scopeKind: 'engagement', scopeId: 'e', unitId: 'unit'}
  const givers = roles.filter((role) => {
    const ability = buildAbility(everything, grantOf(role), new Map([['g', ['unit']]]))
    t.false(can(ability, 'grant', 'RoleGrant', {...guest, accountId: 'me'}), role)
    return can(ability, 'grant', 'RoleGrant', {...guest, accountId: 'other'})
  })
  t.true(givers.includes('chief-auditor'))
})

test('only oversight officers and holders of the same role may confirm a role assignment', (t) => {
  for (const holder of roles)
    for (const role of ['auditor', 'hr-head', 'governor'] as const) {
      const ability = buildAbility([abilities], grantOf(holder), new Map())
      const waiting = {awaitsSecond: 1, confirmedAt: null, revokedAt: null, role, accountId: 'other', grantedBy: null}
      const may = ['governor', 'head-of-office', 'hr-head', 'chief-auditor', role].includes(holder)
      t.is(can(ability, 'confirm', 'RoleGrant', waiting), may, `${holder} confirms ${role}`)
    }
})
