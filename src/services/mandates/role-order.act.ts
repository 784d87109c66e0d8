import {canSome} from '#core'
import {officePower} from '#services/approvals'
import type {PaperAct} from '#services/from-paper'
import {orderedAct} from './role-order.ts'

export const roleOrdered: PaperAct = {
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
      ...officePower(typing, {offices: ['governor', 'deputy-governor'], unitId: over, matter: orderedAct}),
      concerned,
    }
  },
}
