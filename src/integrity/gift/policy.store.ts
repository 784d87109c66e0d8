import type {Reader} from '../../platform/db/database.ts'
import type {Day} from '../../platform/thai/day.ts'
import type {GiftPolicyTable} from './tables.ts'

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
