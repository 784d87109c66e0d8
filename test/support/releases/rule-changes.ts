// Rule changes as earlier releases exported and stored them.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {ruleSchema} from '#core/rules'
import {newId} from '#lib'
import {currentRuleCatalogue} from '#modules/compliance/catalogue.ts'
import type {RuleEdit} from '#modules/compliance/change/change.ts'
import {openReleasedDatabase, upgradeTestDatabase} from './released.ts'
import type {ReleasedFormat} from './released-formats.ts'
import {loadReleasedRules} from './released-rules.ts'

export const independenceRuleId = 'internal-auditors/independence-confirmed-yearly'
const monthlyReport = 'interior/monthly-report-sent'
const charter = 'comptroller-general/charter-reviewed-yearly'
const {rules} = loadReleasedRules(3)

/**
 * Returns a compliance rule as an older Mukda release (data format 3) exported it. `numbers` overrides the rule's
 * parameter values.
 */
export function buildExportedRule(id: string, numbers = {}) {
  const released = rules.find(({file}) => file.id === id)!
  const file = ruleSchema.parse(released.file)
  const versions = file.versions.map((version) => ({...version, parameters: {...version.parameters, ...numbers}}))
  return {file: {...file, versions}, cases: released.cases}
}

async function storeApprovedChange(db: Deps['db'], ruleId: string, edit: RuleEdit) {
  const province = await db.selectFrom('unit').select('id').where('kind', '=', 'province').executeTakeFirstOrThrow()
  const summary = {title: ruleId, lines: []}
  await db
    .insertInto('ruleChange')
    .values({
      id: newId(),
      unitId: province.id,
      ruleId,
      keeper: 'chief-auditor',
      kind: edit.kind,
      fromDay: '2026-01-05',
      content: JSON.stringify(edit),
      summary: JSON.stringify({th: summary, en: summary}),
      typed: '{}',
      reason: '',
      state: 'approved',
      approvedOn: '2026-01-05',
      recordedAt: '2026-01-05T02:00:00.000Z',
      recordedByName: 'ผู้ทดสอบ',
      version: 1,
    })
    .execute()
}

/** Asserts that rule changes which were approved in a database of `format` apply after its upgrade. */
export async function assertRuleChangesSurviveUpgrade(t: ExecutionContext, format: ReleasedFormat) {
  const db = await openReleasedDatabase(t, format)
  await storeApprovedChange(db, independenceRuleId, {
    kind: 'import',
    ...buildExportedRule(independenceRuleId, {months: 2}),
  })
  await storeApprovedChange(db, monthlyReport, {kind: 'import', ...buildExportedRule(monthlyReport, {days: 20})})
  const {title, remedy} = buildExportedRule(charter).file
  await storeApprovedChange(db, charter, {kind: 'numbers', numbers: {months: 6}, title, remedy})
  const ownId = 'internal-auditors/office-independence'
  const own = buildExportedRule(independenceRuleId, {months: 24})
  await storeApprovedChange(db, ownId, {kind: 'add', ...own, file: {...own.file, id: ownId}})

  const deps = await upgradeTestDatabase(db, ['compliance.check'])
  t.deepEqual([...currentRuleCatalogue(deps).broken], [])
  const latestResult = (ruleId: string) =>
    db
      .selectFrom('ruleResult')
      .selectAll()
      .where('ruleId', '=', ruleId)
      .orderBy('subjectId', 'desc')
      .executeTakeFirstOrThrow()
  // In the example data, the audit unit confirms its independence on 15 January 2027. That meets the default limit
  // of 12 months, but breaches the imported limit of 2 months.
  t.like(await latestResult(independenceRuleId), {outcome: 'breached', dueOn: '2026-11-30'})
  t.regex((await latestResult(monthlyReport)).dueOn ?? '', /-20$/)
  t.is((await latestResult(charter)).dueOn, '2027-03-30')
  t.like(await latestResult(ownId), {outcome: 'met', nextOn: '2029-01-15'})
}
