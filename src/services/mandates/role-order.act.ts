import {canSome} from '#core'
import {buildSigningPolicyForOffices, type SignatureHandler} from '#services/signatures'
import {roleOrderOnPaperKey} from './role-order.ts'

export const roleOrderOnPaperHandler: SignatureHandler = {
  label: 'identity.order.act',
  subject: 'RoleGrant',
  mayKeep: async (_, ability) => canSome(ability, 'record', 'RoleGrant'),
  async power(typing, {subjectId, unitId}) {
    const concerned = await typing.db
      .selectFrom('roleGrant')
      .innerJoin('account', 'account.id', 'roleGrant.accountId')
      .select(['accountId', 'officialId', 'name'])
      .where('roleGrant.id', '=', subjectId)
      .execute()
    const over = unitId ?? typing.actor.grants.find(({scopeKind}) => scopeKind === 'unit')?.scopeId ?? null
    return {
      ...buildSigningPolicyForOffices(typing, {
        offices: ['governor', 'deputy-governor'],
        unitId: over,
        matter: roleOrderOnPaperKey,
      }),
      concerned,
    }
  },
}
