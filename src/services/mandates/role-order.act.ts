import {canSome} from '#core'
import {buildSigningPolicyForOffices} from '#services/approvals'
import type {PaperActionHandler} from '#services/from-paper'
import {roleOrderOnPaperKey} from './role-order.ts'

export const roleOrderOnPaperHandler: PaperActionHandler = {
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
