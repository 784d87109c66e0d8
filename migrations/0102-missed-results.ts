import {sql} from 'kysely'
import {type AnyDatabase, addColumn, appendOnly, createIndex, dropIndex, flag} from './columns.ts'

/** Rules of this release that are a practice or a goal, or have no other limit than a day of the office's own. */
const neverLaw = [
  'anti-corruption/disclosure-items-published',
  'anti-corruption/gift-policy-yearly',
  'comptroller-general/auditor-committee-duty',
  'comptroller-general/code-of-ethics-acknowledged',
  'comptroller-general/finding-followed-up',
  'comptroller-general/finding-responded',
  'comptroller-general/risk-plan-yearly',
  'comptroller-general/serious-finding-reported-at-once',
  'interior/agency-reports-in-15-days',
  'interior/audit-unit-reports-to-governor',
  'interior/complaint-routed',
  'interior/exempt-agencies-asked',
  'interior/matter-sent-on',
  'interior/silent-agency-reminded',
  'internal-auditors/auditor-training-hours',
  'internal-auditors/improvement-plan-after-assessment',
  'public-sector-development/agreement-complete',
  'public-sector-development/agreement-weights',
  'public-sector-development/pmqa-first-target',
  'public-sector-development/pmqa-submitted',
]

/** Rules whose results were only missed if this fact was, or was not, in time. */
const missedWhen = [
  {rule: 'prime-minister/gift-reported', fact: 'reportedOn', inTime: true},
  {rule: 'civil-service/decision-reported-up', fact: 'decisionReportedOn', inTime: false},
]

const counted = ['subject', 'subject_id', 'rule_id', 'outcome', 'unit_id', 'label', 'as_of']
const urgent = ['urgency', 'since desc', 'id', 'subject_id', 'subject', 'rule_id', 'unit_id']
const ended = ['ended_on', 'as_of', 'since', 'outcome', 'became', 'subject_id', 'subject', 'rule_id']

/**
 * Marks results that are `breached` without breaking a law. The first check after the upgrade judges the current ones
 * anew, but past ones are never judged again, so they are marked here.
 */
export async function up(db: AnyDatabase) {
  await sql`drop trigger if exists rule_result_past_no_update`.execute(db)
  for (const table of ['rule_result', 'rule_result_past', 'rule_result_of_day']) {
    await addColumn(db, table, 'missed', flag({nullable: true}))
    await db
      .updateTable(table)
      .set({missed: 1})
      .where('outcome', '=', 'breached')
      .where('rule_id', 'in', neverLaw)
      .execute()
  }
  await markByGrounds(db, 'rule_result')
  await markByGrounds(db, 'rule_result_past')
  await appendOnly(db, 'rule_result_past', 'id', {removable: true})
  // results are counted from these indexes alone
  await widen(db, 'rule_result', 'rule_result_counted', counted)
  await widen(db, 'rule_result', 'rule_result_by_urgency', urgent)
  await widen(db, 'rule_result_past', 'rule_result_past_ended', ended)
}

async function markByGrounds(db: AnyDatabase, table: string) {
  for (const {rule, fact, inTime} of missedWhen) {
    const breaches = db.selectFrom(table).where('outcome', '=', 'breached').where('rule_id', '=', rule)
    for (const {id, grounds} of await breaches.select(['id', 'grounds']).execute()) {
      const reasons: unknown[][] = JSON.parse(grounds).reasons ?? []
      const holds = reasons.find(([name, operator]) => name === fact && operator === 'onOrBefore')?.[4]
      if (holds === inTime) await db.updateTable(table).set({missed: 1}).where('id', '=', id).execute()
    }
  }
}

async function widen(db: AnyDatabase, table: string, index: string, columns: string[]) {
  await dropIndex(db, table, index)
  await createIndex(db, table, index, [...columns, 'missed'])
}
