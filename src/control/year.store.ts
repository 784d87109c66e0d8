// The report and the plan by their year, and for the rules.
import type {Reader} from '../platform/db/database.ts'
import type {JudgedSubject} from '../platform/slice.ts'
import type {PlanTable, ReportTable} from './tables.ts'

type Yearly = {controlReport: ReportTable; riskPlan: PlanTable}

const rowsIn = (db: Reader, table: keyof Yearly) => db.selectFrom(table as 'riskPlan').selectAll()

export const ofYear = async <T extends keyof Yearly>(db: Reader, table: T, unitId: string, fiscalYear: number) =>
  (await rowsIn(db, table).where('unitId', '=', unitId).where('fiscalYear', '=', fiscalYear).executeTakeFirst()) as
    | Yearly[T]
    | undefined

export async function toJudge<T extends keyof Yearly>(
  db: Reader,
  table: T,
  which: Parameters<JudgedSubject['facts']>[1],
): Promise<Yearly[T][]> {
  if ('ids' in which && which.ids.length === 0) return []
  const all = rowsIn(db, table).orderBy('id')
  const some =
    'ids' in which ? all.where('id', 'in', which.ids) : all.where('id', '>', which.after ?? '').limit(which.limit)
  return (await some.execute()) as Yearly[T][]
}
