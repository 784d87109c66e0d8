import {sql} from 'kysely'
import {type AnyDatabase, appendOnly} from './columns.ts'

/** Rule, its subject from now on, the table of the records that it judged, and their kind. */
const moved: [string, string, string, string?][] = [
  ['comptroller-general/annual-plan-approved-in-september', 'audit-plan-year', 'annual_audit_plan'],
  ['comptroller-general/annual-report-made', 'audit-report-year', 'annual_audit_plan'],
  ['comptroller-general/charter-reviewed-yearly', 'charter-year', 'audit_charter'],
  ['comptroller-general/internal-control-report-in-90-days', 'control-year', 'control_report'],
  ['comptroller-general/risk-plan-yearly', 'risk-management', 'risk_plan'],
  ['internal-auditors/independence-confirmed-yearly', 'independence-year', 'unit', 'audit-unit'],
  ['internal-auditors/internal-assessment-yearly', 'self-assessment-year', 'unit', 'audit-unit'],
  ['internal-auditors/assessment-results-reported', 'quality-report-year', 'unit', 'audit-unit'],
  ['civil-service/ethics-report-in-october', 'office-year', 'duty', 'ethics'],
  ['anti-corruption/gift-policy-yearly', 'gift-policy-year', 'duty', 'ethics'],
  ['anti-corruption/disclosure-items-published', 'openness-year', 'duty', 'openness'],
  ['public-sector-development/pmqa-submitted', 'pmqa-year', 'duty', 'pmqa'],
  ['interior/monthly-report-sent', 'centre-reporting', 'unit', 'province'],
]

const history = ['rule_result_past', 'rule_result_of_day', 'removed_breach', 'rule_impact']
/** The current result comes last, so that an interrupted run finds it again. */
const present = ['result_follow_up', 'result_finding', 'rule_forecast', 'rule_result']

type Row = Record<string, string | null | undefined>

/** Results of yearly and monthly duties pass from their record to its period, with their history and follow-up. */
export async function up(db: AnyDatabase) {
  const [state] = (await sql<Row>`select as_of as day from check_state`.execute(db)).rows
  if (!state?.day) return
  await sql`drop trigger if exists rule_result_past_no_update`.execute(db)
  for (const [rule, subject, table, kind] of moved) {
    const isYearly = table !== 'unit' && table !== 'audit_charter'
    const {rows} = await sql<Row>`
      select judged.id, ${sql.ref(table === 'unit' ? 'judged.id' : 'judged.unit_id')} as owner,
        ${sql.raw(isYearly ? 'judged.fiscal_year' : 'null')} as fiscal, result.outcome, result.grounds
      from ${sql.table(table)} as judged
      left join rule_result as result on result.subject_id = judged.id and result.rule_id = ${rule}
      ${kind ? sql`where judged.kind = ${kind}` : sql``}`.execute(db)
    for (const row of rows) {
      const id = firstMonth(subject, row, state.day) + row.owner?.slice(6)
      for (const each of row.outcome ? [...history, ...present] : history)
        await sql`update ${sql.table(each)} set subject = ${subject}, subject_id = ${id}
          where rule_id = ${rule} and subject_id = ${row.id}`.execute(db)
    }
  }
  await appendOnly(db, 'rule_result_past', 'id', {removable: true})
}

/** That of the record's fiscal year, the month whose report was owed, or else that of the year of the last check. */
function firstMonth(subject: string, {fiscal, grounds}: Row, checkedOn: string): string {
  if (subject === 'centre-reporting') {
    const [owed = checkedOn] = grounds?.match(/\d{4}-\d\d-\d\d/) ?? []
    return owed.slice(0, 7).replace('-', '')
  }
  return `${fiscal ? Number(fiscal) - 544 : Number(checkedOn.slice(0, 4)) - Number(checkedOn.slice(5) < '10')}10`
}
