import {anonymousActor, type Deps, type Role, type Tx, translator} from '#core'
import {conflict, invalid, invalidField, pluckIds} from '#lib'
import {lockProvince} from '#modules/personnel'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  listRecordDecisions,
  submitForApproval,
  withdrawRequest,
} from '#services/approvals'
import {storeFile} from '#services/files'
import {scheduleJob} from '#services/jobs'
import {scanFileExtensions} from '#services/signatures'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {loadBuiltInRuleCatalogue, withRulesForImpactPreview} from '../catalogue.ts'
import {formatResultKey} from '../follow-up/follow-up.ts'
import {findOfficialOfResult, isSecretResult} from '../follow-up/record.store.ts'
import {loadUnitNamesById} from '../result-list.store.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {applyRuleChanges, hashBuiltInRule} from './apply.ts'
import {
  countRuleChangeImpactByOutcome,
  deleteChangeImpact,
  listChangesOfRule,
  listRuleChangeImpactIds,
  ruleChanges,
} from './change.store.ts'
import {
  type BreachRemovedByChange,
  isRetroactiveChange,
  isRuleChangeOpen,
  parseChangeSummary,
  type RuleEdit,
  ruleChangeApprovalKey,
  ruleChangeImpactJobName,
  withoutRevokedChanges,
} from './change.ts'
import {recalculateChangeImpact} from './impact.actions.ts'
import {summariseRuleChange} from './summary.ts'
import type {RuleChangeTable, RuleImpactTable} from './tables.ts'

type Draft = {
  unitId: string
  keeper: Role
  ruleId: string
  edit: RuleEdit
  fromDay: Day
  reason: string
  scans?: readonly Upload[]
  typed: {path: string; values: object}
}

/**
 * Validates and stores a draft rule change, and schedules the calculation of its impact. A rule can have only one open
 * change, so that another change cannot invalidate the impact that the approver sees.
 * @throws Refusal forbidden; invalid; conflict
 */
export async function draftRuleChange(tx: Tx, deps: Deps, draft: Draft): Promise<string> {
  const {unitId, keeper, ruleId, edit, fromDay, reason} = draft
  tx.require('edit', 'RuleChange', {unitId, keeper})
  await lockProvince(tx.db, unitId)
  const earlier = await listChangesOfRule(tx.db, ruleId)
  if (earlier.some(isRuleChangeOpen)) throw conflict('ruleChange.problem.open')
  const latest = withoutRevokedChanges(earlier).at(-1)
  const shipped = loadBuiltInRuleCatalogue(deps)
  const day = fromDay > tx.today ? fromDay : tx.today
  const before = applyRuleChanges(shipped, earlier, day).rules.get(ruleId)
  const lastBegins = before?.versions.at(-1)?.from ?? ''
  if ((edit.kind === 'numbers' && fromDay < lastBegins) || (edit.kind === 'end' && fromDay <= lastBegins))
    throw invalidField('fromDay', 'ruleChange.problem.overlap', {day: lastBegins})
  const change = {
    ruleId,
    kind: edit.kind,
    fromDay,
    content: JSON.stringify(edit),
    shippedFingerprint: hashBuiltInRule(shipped.rules.get(ruleId)),
  }
  const tried = applyRuleChanges(shipped, [...earlier, {id: 'draft', ...change}], day)
  const problems = tried.broken.get('draft')
  if (problems) throw invalid([...problems])
  const summary = JSON.stringify(summariseRuleChange({edit, fromDay, before, after: tried.rules.get(ruleId), latest}))
  const row = {unitId, keeper, ...change, summary, reason, typed: JSON.stringify(draft.typed), state: 'draft'} as const
  const id = await ruleChanges.add(tx, null, row, 'drafted')
  for (const {name, content, field} of draft.scans ?? [])
    await storeFile(tx, {subject: 'RuleChange', subjectId: id, unitId, kinds: scanFileExtensions, name, content, field})
  await scheduleImpactJob(tx, id)
  return id
}

async function lockedDraft(tx: Tx, id: string) {
  const change = await ruleChanges.lockForUpdate(tx, id, 'edit', null)
  if (change.state !== 'draft') throw conflict('ruleChange.problem.notDraft')
  return change
}

export async function scheduleImpactJob(tx: Tx, id: string): Promise<void> {
  const change = await lockedDraft(tx, id)
  const impactJobId = await scheduleJob(tx.db, {kind: ruleChangeImpactJobName, payload: {id}, slot: `impact ${id}`})
  await ruleChanges.change(tx, change, {impactJobId, impactOn: null}, 'impact-asked')
}

/**
 * Submits a draft rule change for approval, with a freshly calculated impact.
 * @returns the ID of the approval request
 */
export async function proposeRuleChange(tx: Tx, deps: Deps, id: string, input: ApprovalSubmissionInput) {
  const change = await lockedDraft(tx, id)
  if (change.impactOn === null) throw conflict('ruleChange.problem.noImpact')
  const {impactOn, removed} = await recalculateChangeImpact(tx, deps, change)
  const removes = JSON.stringify(await labelRemovedBreaches(tx, deps, change, removed))
  const subjects = listRuleSubjects(deps.modules).flatMap(({subject, secret}) => (secret ? [] : subject.name))
  const counts = await countRuleChangeImpactByOutcome(
    tx.db,
    buildVisibleResultsCondition(tx.db, withRulesForImpactPreview(deps, change), tx.ability, subjects),
    id,
  )
  const impactCount = counts.reduce((sum, {count}) => sum + Number(count), 0)
  await ruleChanges.change(tx, change, {state: 'proposed', impactOn, impactCount, removes}, 'proposed')
  return submitForApproval(tx, deps, {matter: ruleChangeApprovalKey, subjectId: id, ...input})
}

/**
 * Labels the breaches that a proposed rule change would remove, for the change's approval document. A breach's record
 * is named only if both the submitter and the governor may see it. A record about a person must also be visible to the
 * Chief of the Provincial Office, because others handle the document too. The unit is shown unless the breach is
 * secret.
 */
async function labelRemovedBreaches(
  tx: Tx,
  deps: Deps,
  change: RuleChangeTable,
  rows: RuleImpactTable[],
): Promise<BreachRemovedByChange[]> {
  const {db} = tx
  const signers = await Array.fromAsync(['governor', 'head-of-office'] as const, (role) => {
    const grant = {id: role, role, scopeKind: 'unit', scopeId: change.unitId, from: tx.today, to: null}
    return deps.abilityOf({...anonymousActor, kind: 'account', accountId: role, grants: [grant]}, db)
  })
  const known = await Array.fromAsync([tx.ability, ...signers], async (ability) => {
    const visible = buildVisibleResultsCondition(db, withRulesForImpactPreview(deps, change), ability)
    return new Set(pluckIds(await listRuleChangeImpactIds(db, visible, change.id)))
  })
  const units = await loadUnitNamesById(db, [...new Set(rows.flatMap(({unitId}) => unitId ?? []))])
  return Array.fromAsync(rows, async (row) => {
    const readers = (await findOfficialOfResult({...deps, db}, row)) ? known : known.slice(0, 2)
    const label = readers.every((ids) => ids.has(row.id)) ? row.label : translator('th')('statement.unnamed')
    const name = (await isSecretResult({...deps, db}, row)) ? null : {label, unit: units.get(row.unitId ?? '') ?? ''}
    return {key: formatResultKey(row), missed: row.outcomeBefore === 'missed', name}
  })
}

export async function withdrawRuleChange(tx: Tx, id: string): Promise<void> {
  const change = await ruleChanges.lockForUpdate(tx, id, 'edit', null)
  if (!isRuleChangeOpen(change)) throw conflict('ruleChange.problem.closed')
  await withdrawRequest(tx, 'RuleChange', id)
  await deleteChangeImpact(tx.db, id)
  await ruleChanges.change(tx, change, {state: 'withdrawn'}, 'withdrawn')
}

const alertValues = (change: RuleChangeTable) => ({
  kind: {key: `ruleChange.kind.${change.kind}`},
  rule: parseChangeSummary(change, 'th').title,
  from: change.fromDay,
})

export async function applyRuleChangeDecision(
  tx: Tx,
  id: string,
  {state, on}: ApprovalResult,
  deps: Deps,
): Promise<void> {
  const change = await ruleChanges.locked(tx, id, null)
  if (state !== 'approved') return ruleChanges.change(tx, change, {state: 'draft'}, 'returned')
  const {removed} = await recalculateChangeImpact(tx, deps, change)
  const [request] = await listRecordDecisions(tx.db, 'RuleChange', id)
  const alert = {key: 'ruleChange.alert.approved', values: alertValues(change), concerns: request?.proposedBy ?? null}
  const isAlerted = removed.length > 0 || isRetroactiveChange(change, tx.today)
  await ruleChanges.change(tx, change, {state, approvedOn: on}, 'approved', isAlerted ? {alert} : {})
}

/**
 * Returns a rule change to the proposed status, after its signature was recorded by mistake.
 * @throws Refusal conflict: a later change depends on this one
 */
export async function reopenRuleChange(tx: Tx, id: string): Promise<void> {
  const change = await ruleChanges.locked(tx, id, null)
  await lockProvince(tx.db, change.unitId)
  if ((await listChangesOfRule(tx.db, change.ruleId)).at(-1)?.id !== id) throw conflict('ruleChange.problem.notLatest')
  const alert =
    change.state === 'approved' ? {key: 'ruleChange.alert.reopened', values: alertValues(change)} : undefined
  await ruleChanges.change(tx, change, {state: 'proposed', approvedOn: null}, 'proposed', {alert})
}
