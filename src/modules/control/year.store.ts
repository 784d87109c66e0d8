// Queries that find control reports and risk plans by year or unit, and in batches for the compliance rules.
import {type Reader, type RecordBatchSelector, readBatch} from '#core'
import {selectSignedSteps} from '#services/approvals'
import {controlApprovalTypes, reportSubject, riskPlanSubject} from './control.ts'
import type {ReportTable, RiskPlanTable} from './tables.ts'

type Yearly = {controlReport: ReportTable; riskPlan: RiskPlanTable}

const rowsIn = (db: Reader, table: keyof Yearly) => db.selectFrom(table as 'riskPlan').selectAll()

export const findYearlyRecord = async <T extends keyof Yearly>(
  db: Reader,
  table: T,
  unitId: string,
  fiscalYear: number,
) =>
  (await rowsIn(db, table).where('unitId', '=', unitId).where('fiscalYear', '=', fiscalYear).executeTakeFirst()) as
    | Yearly[T]
    | undefined

export const listYearlyRecords = async <T extends keyof Yearly>(db: Reader, table: T, unitId: string) =>
  (await rowsIn(db, table).where('unitId', '=', unitId).execute()) as Yearly[T][]

export async function readYearlyRecordBatch<T extends keyof Yearly>(
  db: Reader,
  table: T,
  which: RecordBatchSelector,
): Promise<Yearly[T][]> {
  if ('ids' in which && which.ids.length === 0) return []
  return (await readBatch(rowsIn(db, table), 'id', which)) as Yearly[T][]
}

/**
 * Maps each risk plan's ID to the date on which the governor first saw a report on it. The dates come from the approval
 * requests, because the plan stores only the latest one.
 */
export async function loadFirstRiskReportDates(
  db: Reader,
  planIds: readonly string[],
): Promise<Map<string, string | null>> {
  const rows = await db
    .selectFrom('decision')
    .select(({fn}) => ['subjectId', fn.min<string | null>('closedOn').as('day')])
    .where('subject', '=', riskPlanSubject)
    .where('subjectId', 'in', ['', ...planIds])
    .where('matter', '=', controlApprovalTypes.results)
    .where('state', 'in', ['approved', 'noted'])
    .groupBy('subjectId')
    .execute()
  return new Map(rows.map(({subjectId, day}) => [subjectId, day]))
}

/** Finds the date and the signature of a record's latest approved request of one type. */
export const findLastApproval = (db: Reader, matter: string, subjectId: string) =>
  selectSignedSteps(db)
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .clearSelect()
    .select(['doneOn as signedOn', 'step.signatureId'])
    .where('decision.subjectId', '=', subjectId)
    .where('decision.subject', 'in', [reportSubject, riskPlanSubject])
    .where('decision.matter', '=', matter)
    .where('decision.state', '=', 'approved')
    .where('step.outcome', 'in', ['approve', 'sign'])
    .orderBy('decision.id', 'desc')
    .executeTakeFirst()
