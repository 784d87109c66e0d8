import {entity, namesFrom, type Reader} from '#core'
import type {Day} from '#thai'
import {policyPath, policySubject} from './gift.ts'
import type {GiftPolicyTable} from './tables.ts'

export const policies = entity('giftPolicy', {
  subject: policySubject,
  event: 'integrity.giftPolicy',
  historyReadBy: 'inspect',
  name: namesFrom('giftPolicy', ({fiscalYear}) => `ปีงบประมาณ พ.ศ. ${fiscalYear}`),
  lists: ['signature'],
  unlogged: ['state'],
  page: {label: 'giftPolicy.one', messages: 'giftPolicy', href: policyPath},
})

export const policyById = (db: Reader, id: string): Promise<GiftPolicyTable | undefined> =>
  db.selectFrom('giftPolicy').selectAll().where('id', '=', id).executeTakeFirst()

/** The latest first. */
export const policiesOf = (db: Reader, provinceId: string): Promise<GiftPolicyTable[]> =>
  db.selectFrom('giftPolicy').selectAll().where('unitId', '=', provinceId).orderBy('id', 'desc').execute()

/** The earliest first: a new governor may declare it again. */
export const policiesDeclared = (db: Reader, provinceId: string, fiscalYear: number): Promise<GiftPolicyTable[]> =>
  db
    .selectFrom('giftPolicy')
    .selectAll()
    .where((where) => where.and({unitId: provinceId, fiscalYear, state: 'declared'}))
    .orderBy('declaredOn')
    .orderBy('id')
    .execute()

/** The day on which the No Gift Policy of a year was first signed. */
export const giftPolicyDeclaredOn = async (db: Reader, provinceId: string, fiscalYear: number): Promise<Day | null> =>
  (await policiesDeclared(db, provinceId, fiscalYear))[0]?.declaredOn ?? null
