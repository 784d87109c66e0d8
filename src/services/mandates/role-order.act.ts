import {canSome} from '#core'
import {buildOfficeAuthority} from '#services/approvals'
import type {PaperAct} from '#services/from-paper'
import {roleOrderActName} from './role-order.ts'

export const roleOrderPaperAct: PaperAct = {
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
      ...buildOfficeAuthority(typing, {
        offices: ['governor', 'deputy-governor'],
        unitId: over,
        matter: roleOrderActName,
      }),
      concerned,
    }
  },
}
