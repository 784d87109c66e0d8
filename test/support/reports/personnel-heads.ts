// The report on the agencies without a head. It asks for the signers of each agency, one at a time.
import {listOfficeHoldersFromRegister} from '#modules/personnel'
import {listPermanentlyDepartedIds} from '#modules/personnel/office-holders.store.ts'
import {selectRoleHolders} from '#services/accounts'
import type {ExpectedReports} from './expected.ts'

export const expectedHeadReports: ExpectedReports = {
  'staffDirectory.heads.report': {
    account: 'hr-head',
    async calculate(db, today) {
      const units = await db
        .selectFrom('unit')
        .selectAll()
        .where('closedOn', 'is', null)
        .where('kind', 'not in', ['group', 'audit-unit'])
        .execute()
      const mandates = (await db.selectFrom('mandate').selectAll().where('fromDay', '<=', today).execute())
        .filter(({toDay, endedOn}) => (toDay === null || today <= toDay) && (endedOn === null || today < endedOn))
        .filter(({awaitsSecond, confirmedAt}) => !awaitsSecond || confirmedAt !== null)
      const ids: string[] = []
      for (const {id, kind, provinceId} of units) {
        const office = kind === 'province' ? 'governor' : kind === 'provincial-office' ? 'head-of-office' : 'unit-head'
        const scope = office === 'unit-head' ? [id] : [id, provinceId]
        const signers = (await listOfficeHoldersFromRegister(db, {office, unitId: id, from: today, to: today})).filter(
          ({unitId}) => scope.includes(unitId),
        )
        const accounts = await selectRoleHolders(db, [office], today)
          .innerJoin('account', 'account.id', 'roleGrant.accountId')
          .select('officialId')
          .distinct()
          .where('scopeId', 'in', scope)
          .where('closedAt', 'is', null)
          .execute()
        const departed = await listPermanentlyDepartedIds(
          db,
          accounts.flatMap((it) => it.officialId ?? []),
          today,
        )
        const heads = signers.filter(({mandate}) => !mandate).length || accounts.length - departed.length
        const orders = [
          ...signers.flatMap(({mandate}) => mandate ?? []),
          ...mandates.filter((it) => it.office === office && scope.includes(it.unitId)),
        ]
        if (heads !== 1 || orders.some((it) => it.kind !== 'delegated')) ids.push(id)
      }
      return ids
    },
  },
}
