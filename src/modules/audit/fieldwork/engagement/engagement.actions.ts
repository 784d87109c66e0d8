import {type Action, assertVersionUnchanged, can, type NewRow, type Tx} from '#core'
import {conflict, invalid, notFound, type Problem} from '#lib'
import {type Day, fiscalYearOf} from '#thai'
import {listAuditableAgencies} from '../../agencies.ts'
import {listOpenAuditUnits} from '../../planning/auditor/auditor.store.ts'
import {findApprovedPlanItem} from '../../planning/plan/annual-audit-plan.store.ts'
import {listPlanItemAgencyIds} from '../../planning/plan/annual-audit-plan.ts'
import {isAuditDropped} from '../../planning/plan/carry-over.store.ts'
import {engagementAgencies} from '../agency/engagement-agency.store.ts'
import {requireTeamMember} from '../team/team.ts'
import type {ConsultingAgreementInput, EngagementPlanInput, SpecialEngagement} from './engagement.fields.ts'
import {
  engagementObjectives,
  engagementSteps,
  engagements,
  listEngagementObjectives,
  nextEngagementNumber,
} from './engagement.store.ts'
import {isEngagementClosedOrCancelled} from './engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/**
 * Locks an open engagement and checks that the actor may perform `action`. `version` is null if the change does not
 * replace fields of the engagement itself.
 * @throws Refusal not-found, forbidden; conflict: the engagement has changed meanwhile, or is closed or cancelled
 */
export async function lockOpenEngagement(
  tx: Tx,
  id: string,
  action: Action<'Engagement'>,
  version: number | null,
): Promise<EngagementTable> {
  const row = await engagements.lockForUpdate(tx, id, action, null)
  if (isEngagementClosedOrCancelled(row)) throw conflict('engagement.problem.over')
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

/**
 * Locks an open engagement for work by a team member or the chief audit executive.
 * @throws Refusal forbidden: the actor is neither
 */
export async function lockEngagementForTeam(
  tx: Tx,
  id: string,
  version: number | null = null,
): Promise<EngagementTable> {
  const row = await lockOpenEngagement(tx, id, 'work', version)
  await requireTeamMember(tx, row)
  return row
}

async function createEngagement(
  tx: Tx,
  opened: Omit<NewRow<'engagement'>, 'number' | 'state'>,
  otherAgencyIds: readonly string[] = [],
): Promise<string> {
  const {unitId, fiscalYear, specialReason: reason} = opened
  const number = await nextEngagementNumber(tx.db, unitId, fiscalYear)
  const row = {...opened, number, state: 'planned'} as const
  const id = await engagements.add(tx, 'lead', row, 'opened', reason ? {reason} : {})
  await recordEngagementStep(tx, id, 'planned', tx.today, null)
  const audited = {engagementId: id, isAudited: 1}
  await engagementAgencies.insert(tx, {...audited, agencyId: opened.agencyId, position: 0}, id)
  for (const [at, agencyId] of otherAgencyIds.entries())
    await engagementAgencies.add(tx, {...audited, agencyId, position: at + 1}, 'agency-added', {unitId})
  return id
}

export const recordEngagementStep = (
  tx: Tx,
  engagementId: string,
  state: EngagementState,
  onDay: Day,
  note: string | null,
) => engagementSteps.insert(tx, {engagementId, state, onDay, note, accountId: tx.actor.accountId})

/** @throws Refusal conflict: the governor has dropped the plan item */
export async function assertPlanItemNotDropped({db}: Tx, lineageId: string): Promise<void> {
  if (await isAuditDropped(db, lineageId)) throw conflict('carryOver.problem.dropped')
}

/**
 * Opens an engagement for an item of the approved plan.
 * @throws Refusal not-found, forbidden; conflict: the item already has an engagement
 */
export async function openPlannedEngagement(tx: Tx, lineageId: string): Promise<string> {
  const found = await findApprovedPlanItem(tx.db, lineageId)
  if (!found || !can(tx.ability, 'read', 'Engagement', found.plan)) throw notFound()
  const {plan, item} = found
  tx.require('lead', 'Engagement', plan)
  await assertPlanItemNotDropped(tx, lineageId)
  if ((await engagements.one(tx.db, tx.ability, lineageId))?.state === 'cancelled')
    throw conflict('carryOver.problem.cancelled')
  const {unitId, provinceId, fiscalYear} = plan
  const {what: title, kind, agencyId, personDays, objective} = item
  const planned = {title, agencyId, kind, personDays, fiscalYear, unitId, provinceId}
  const engagementId = await createEngagement(
    tx,
    {...planned, planId: plan.id, planItemId: lineageId},
    listPlanItemAgencyIds(item).slice(1),
  )
  await engagementObjectives.insert(tx, {engagementId, position: 1, objective})
  return engagementId
}

/**
 * Opens an engagement outside the plan, with the person who ordered it and the reason.
 * @throws Refusal invalid at `agencyId`
 */
export async function openSpecialEngagement(tx: Tx, unitId: string, input: SpecialEngagement): Promise<string> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit) throw notFound()
  tx.require('lead', 'Engagement', {unitId})
  const agency = (await listAuditableAgencies(tx.db)).find(({id}) => id === input.agencyId)
  const problems: Problem[] = []
  if (!agency) problems.push({field: 'agencyId', message: {key: 'form.choiceUnknown'}})
  else if (agency.closedOn !== null) problems.push({field: 'agencyId', message: {key: 'audit.problem.agencyClosed'}})
  if (problems.length > 0) throw invalid(problems)
  return createEngagement(tx, {...input, fiscalYear: fiscalYearOf(tx.today), unitId, provinceId: unit.provinceId})
}

export async function planEngagement(tx: Tx, id: string, {version, ...input}: EngagementPlanInput): Promise<void> {
  const row = await lockEngagementForTeam(tx, id, version)
  await engagements.change(tx, row, input, 'planned')
}

/** Records who requested a consulting engagement, and the agreed scope. */
export async function recordConsultingAgreement(
  tx: Tx,
  id: string,
  {version, ...input}: ConsultingAgreementInput,
): Promise<void> {
  const row = await lockEngagementForTeam(tx, id, version)
  if (input.askedOn > tx.today) throw invalid([{field: 'askedOn', message: {key: 'audit.problem.notYet'}}])
  await engagements.change(tx, row, input, 'advice-agreed')
}

export async function recordConsultingAdvice(tx: Tx, id: string, {version, answer}: {answer: string; version: number}) {
  const row = await lockEngagementForTeam(tx, id, version)
  await engagements.change(tx, row, {answer}, 'advice-given')
}

/** Saves the overall conclusion of the engagement. */
export async function concludeEngagement(
  tx: Tx,
  id: string,
  {version, conclusion}: {conclusion: string; version: number},
): Promise<void> {
  const row = await lockEngagementForTeam(tx, id, version)
  await engagements.change(tx, row, {conclusion}, 'concluded')
}

export async function addObjective(tx: Tx, id: string, {objective}: {objective: string}): Promise<void> {
  const row = await lockEngagementForTeam(tx, id)
  const last = (await listEngagementObjectives(tx.db, id)).at(-1)?.position ?? 0
  const {unitId} = row
  await engagementObjectives.add(tx, {engagementId: id, position: last + 1, objective}, 'objective-added', {unitId})
}

/** Changes an objective or its conclusion. @throws Refusal conflict: changed meanwhile */
export async function changeObjective(
  tx: Tx,
  id: string,
  objectiveId: string,
  {version, ...input}: {objective?: string; conclusion?: string; version: number},
): Promise<void> {
  const row = await lockEngagementForTeam(tx, id)
  const before = await engagementObjectives.locked(tx, objectiveId, version, {engagementId: id})
  await engagementObjectives.change(tx, before, input, 'objective-changed', {unitId: row.unitId})
}

export const objectiveWithdrawal = engagementObjectives.withdrawal({
  parent: lockEngagementForTeam,
  version: 'none',
  apply: (tx, objective, _, {parent: {unitId}}) =>
    engagementObjectives.remove(tx, objective, 'objective-removed', {unitId}),
})
