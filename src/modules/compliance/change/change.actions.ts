import type {Deps, Role, Tx} from '#core'
import {conflict, invalid, invalidField} from '#lib'
import {lockProvince} from '#modules/personnel'
import {type Ended, propose, withdrawRequest} from '#services/approvals'
import {storeFile} from '#services/files'
import {scanKinds} from '#services/from-paper'
import {planJob} from '#services/jobs'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {lawWithRuleOf, shippedCatalogue} from '../catalogue.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import {visibleResults} from '../visible-results.store.ts'
import {applyChanges, shippedFingerprint} from './apply.ts'
import {changesOfRule, forgetImpact, impactCounts, ruleChanges} from './change.store.ts'
import {changeMatter, type Edit, impactJob, isOpen, unrevoked} from './change.ts'
import {summarise} from './summary.ts'

type Draft = {
  unitId: string
  keeper: Role
  ruleId: string
  edit: Edit
  fromDay: Day
  reason: string
  scans?: readonly Upload[]
  typed: {path: string; values: object}
}

/**
 * Stores a change that fits its rule, and has its impact worked out. A rule has one open change at a time, so that the
 * impact which its approver sees is not overtaken by another. @throws Refusal forbidden; invalid; conflict
 */
export async function draftChange(tx: Tx, deps: Deps, draft: Draft): Promise<string> {
  const {unitId, keeper, ruleId, edit, fromDay, reason} = draft
  tx.require('edit', 'RuleChange', {unitId, keeper})
  await lockProvince(tx.db, unitId)
  const earlier = await changesOfRule(tx.db, ruleId)
  if (earlier.some(isOpen)) throw conflict('ruleChange.problem.open')
  const latest = unrevoked(earlier).at(-1)
  const shipped = shippedCatalogue(deps)
  const day = fromDay > tx.today ? fromDay : tx.today
  const before = applyChanges(shipped, earlier, day).rules.get(ruleId)
  const lastBegins = before?.versions.at(-1)?.from ?? ''
  if ((edit.kind === 'numbers' && fromDay < lastBegins) || (edit.kind === 'end' && fromDay <= lastBegins))
    throw invalidField('fromDay', 'ruleChange.problem.overlap', {day: lastBegins})
  const change = {
    ruleId,
    kind: edit.kind,
    fromDay,
    content: JSON.stringify(edit),
    shippedFingerprint: shippedFingerprint(shipped.rules.get(ruleId)),
  }
  const tried = applyChanges(shipped, [...earlier, {id: 'draft', ...change}], day)
  const problems = tried.broken.get('draft')
  if (problems) throw invalid([...problems])
  const summary = JSON.stringify(summarise({edit, fromDay, before, after: tried.rules.get(ruleId), latest}))
  const row = {unitId, keeper, ...change, summary, reason, typed: JSON.stringify(draft.typed), state: 'draft'} as const
  const id = await ruleChanges.add(tx, null, row, 'drafted')
  for (const {name, bytes, field} of draft.scans ?? [])
    await storeFile(tx, {subject: 'RuleChange', subjectId: id, unitId, kinds: scanKinds, name, bytes, field})
  await askForImpact(tx, id)
  return id
}

async function lockedDraft(tx: Tx, id: string) {
  const change = await ruleChanges.lockForUpdate(tx, id, 'edit', null)
  if (change.state !== 'draft') throw conflict('ruleChange.problem.notDraft')
  return change
}

export async function askForImpact(tx: Tx, id: string): Promise<void> {
  const change = await lockedDraft(tx, id)
  const impactJobId = await planJob(tx.db, {kind: impactJob, payload: {id}, slot: `impact ${id}`})
  await ruleChanges.change(tx, change, {impactJobId, impactOn: null}, 'impact-asked')
}

/** @returns the id of the approval request */
export async function proposeChange(
  tx: Tx,
  deps: Deps,
  id: string,
  input: {route: string | null; note: string | null},
) {
  const change = await lockedDraft(tx, id)
  if (change.impactOn === null) throw conflict('ruleChange.problem.noImpact')
  const subjects = ruleSubjectsOf(deps.modules).flatMap(({subject, secret}) => (secret ? [] : subject.name))
  const counts = await impactCounts(tx.db, visibleResults(tx.db, lawWithRuleOf(deps, change), tx.ability, subjects), id)
  const impactCount = counts.reduce((sum, {count}) => sum + Number(count), 0)
  await ruleChanges.change(tx, change, {state: 'proposed', impactCount}, 'proposed')
  return propose(tx, deps, {matter: changeMatter, subjectId: id, ...input})
}

export async function withdrawChange(tx: Tx, id: string): Promise<void> {
  const change = await ruleChanges.lockForUpdate(tx, id, 'edit', null)
  if (!isOpen(change)) throw conflict('ruleChange.problem.closed')
  await withdrawRequest(tx, 'RuleChange', id)
  await forgetImpact(tx.db, id)
  await ruleChanges.change(tx, change, {state: 'withdrawn'}, 'withdrawn')
}

export async function changeEnded(tx: Tx, id: string, {state, on}: Ended): Promise<void> {
  const change = await ruleChanges.locked(tx, id, null)
  if (state === 'approved') await ruleChanges.change(tx, change, {state, approvedOn: on}, 'approved')
  else await ruleChanges.change(tx, change, {state: 'draft'}, 'returned')
}

/** For a signature that was recorded wrongly. @throws Refusal conflict: a later change rests on this one */
export async function reopenChange(tx: Tx, id: string): Promise<void> {
  const change = await ruleChanges.locked(tx, id, null)
  await lockProvince(tx.db, change.unitId)
  if ((await changesOfRule(tx.db, change.ruleId)).at(-1)?.id !== id) throw conflict('ruleChange.problem.notLatest')
  await ruleChanges.change(tx, change, {state: 'proposed', approvedOn: null}, 'proposed')
}
