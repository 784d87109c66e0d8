// Actions on an engagement's team: adding and removing members, changing the lead, appointing peer reviewers, and
// declaring impairments.

import {type Actor, assertVersionUnchanged, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem} from '#lib'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import {findOpenAccountId, reconcileRecordGrants} from '#services/accounts'
import {addDays, type Day, fullName} from '#thai'
import {field} from '#web'
import {loadAuditorNames, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {listAuditedAgencies} from '../agency/engagement-agency.store.ts'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {engagements, findVisibleEngagement} from '../engagement/engagement.store.ts'
import {readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {EngagementMemberTable, EngagementTable} from '../engagement/tables.ts'
import {impairments, listImpairments} from './impairment.store.ts'
import {endDepartedMemberships} from './join-team.ts'
import type {NewPeerReviewerInput, NewTeamMember} from './team.fields.ts'
import {teamPeriods} from './team.invariants.ts'
import {
  engagementMembers,
  engagementPeerReviewers,
  hasSignedOff,
  listEngagementPeerReviewers,
  listTeamMemberships,
  loadAccountWithOfficial,
  mapPreparersToOfficials,
} from './team.store.ts'
import {isMembershipActiveOn, isMembershipActiveOnOrAfter, type memberRoles} from './team.ts'

type MemberRole = (typeof memberRoles)[number]

/**
 * Adds an auditor of the unit to the team from a day on.
 * @throws Refusal invalid at `officialId`: not an auditor of this unit, on the team already, or barred, with the
 * reason; at `role`: the team has a lead
 */
export async function assignTeamMember(tx: Tx, id: string, input: NewTeamMember): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', null)
  const {auditor, problems} = await loadCandidate(tx, row, input.officialId, input.fromDay)
  if (input.role === 'lead') await endDepartedMemberships(tx, row, input.fromDay)
  const members = await listTeamMemberships(tx.db, id)
  problems.push(...teamPeriods.listProblems(tx.today, {members: [...members, {...input, toDay: null}]}, {members}))
  if (problems.length > 0) throw invalid(problems)
  const after = {auditor: fullName(auditor)}
  await engagementMembers.add(tx, {engagementId: id, ...input}, 'member-assigned', {unitId: row.unitId, after})
}

/**
 * Loads a candidate for the team, with a validation error for each impairment that bars the candidate.
 * @throws Refusal invalid at `officialId`: the official is not an auditor of this unit on that date
 */
async function loadCandidate(tx: Tx, row: EngagementTable, officialId: string, day: Day) {
  const auditor = await visibleAuditor(tx.db, tx.ability, officialId)
  if (!auditor || auditor.unitId !== row.unitId) throw invalidField('officialId', 'schedule.problem.notInService')
  await assertOfficialRemainsInUnit(tx.db, 'officialId', {officialId, unitId: row.unitId, name: fullName(auditor)}, day)
  const problems: Problem[] = (await listImpairments(tx.db, row, [auditor.id], tx.today))
    .filter(({bars}) => bars)
    .map(({message}) => ({
      field: 'officialId',
      message: {key: 'team.problem.barred', values: {why: message.key, ...message.values}},
    }))
  return {auditor, problems}
}

/**
 * Returns the team membership of an auditor who takes over a colleague's work, and adds the auditor to the team if
 * necessary. Eligibility and independence are checked even if the auditor is already a member.
 * @throws Refusal as `assignTeamMember`
 */
export async function ensureTeamMember(
  tx: Tx,
  id: string,
  officialId: string,
  fromDay: Day,
): Promise<EngagementMemberTable> {
  const {problems} = await loadCandidate(tx, await lockOpenEngagement(tx, id, 'lead', null), officialId, fromDay)
  if (problems.length > 0) throw invalid(problems)
  const place = async () =>
    (await listTeamMemberships(tx.db, id)).findLast(
      (it) => it.officialId === officialId && isMembershipActiveOnOrAfter(it, fromDay),
    )
  if (!(await place())) await assignTeamMember(tx, id, {officialId, role: 'member', fromDay})
  return orNotFound(await place())
}

/** Makes a member the lead from a day. The previous lead stays as a member. @throws Refusal conflict: changed meanwhile */
export async function changeTeamLead(
  tx: Tx,
  id: string,
  memberId: string,
  {version}: {version: number},
  day: Day = tx.today,
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', null)
  const chosen = await engagementMembers.locked(tx, memberId, version, {engagementId: id})
  if (chosen.role === 'lead' || !isMembershipActiveOn(chosen, day)) throw conflict('refusal.changed')
  await loadCandidate(tx, row, chosen.officialId, day)
  await endDepartedMemberships(tx, row, day)
  const leads = (await listTeamMemberships(tx.db, id)).filter(
    (member) => member.role === 'lead' && isMembershipActiveOnOrAfter(member, day),
  )
  for (const lead of leads) await changeMemberRole(tx, lead, 'member', day)
  await changeMemberRole(tx, chosen, 'lead', day)
  const names = await loadMemberNames(tx, [chosen, ...leads])
  engagements.tell(tx, row, 'lead-changed', {
    before: {auditor: leads.map(({officialId}) => names.get(officialId)).join(', ') || null},
    after: {auditor: names.get(chosen.officialId) ?? null},
  })
}

/** Changes a member's team role from the given date. The earlier role stays on record. */
async function changeMemberRole(tx: Tx, member: EngagementMemberTable, role: MemberRole, day: Day): Promise<void> {
  const {engagementId, officialId, fromDay, toDay} = member
  const isNew = fromDay >= day
  await engagementMembers.update(tx, member, isNew ? {role} : {toDay: addDays(day, -1)})
  if (!isNew) await engagementMembers.insert(tx, {engagementId, officialId, role, fromDay: day, toDay})
}

/**
 * Ends a team membership on `toDay`, with a reason. The member's working papers and signatures are kept.
 * @throws Refusal invalid at `toDay`
 */
export async function removeTeamMember(
  tx: Tx,
  id: string,
  memberId: string,
  {toDay, reason, version}: {toDay: Day; reason: string; version: number},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', null)
  const member = await engagementMembers.locked(tx, memberId, version, {engagementId: id})
  if (toDay < member.fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
  const after = {auditor: (await loadMemberNames(tx, [member])).get(member.officialId) ?? null}
  await engagementMembers.change(tx, member, {toDay, reason}, 'member-removed', {unitId: row.unitId, after, reason})
}

type MemberDays = {fromDay: Day; toDay: Day | null; reason: string}

/** Corrects the dates of a team membership. */
export const teamMemberCorrection = engagementMembers.correction({
  parent: (tx, id) => lockOpenEngagement(tx, id, 'lead', null),
  async apply(tx, member, {reason, ...days}: MemberDays, {parent: {unitId}}) {
    const after = {auditor: (await loadMemberNames(tx, [member])).get(member.officialId) ?? null}
    await engagementMembers.change(tx, member, days, 'member-corrected', {unitId, after, reason})
  },
})

/**
 * Deletes a team membership that was entered by mistake.
 * @throws Refusal conflict: the auditor has worked on the engagement, and so must remain subject to the independence
 * checks
 */
export const teamMemberWithdrawal = engagementMembers.withdrawal({
  parent: (tx, id) => lockOpenEngagement(tx, id, 'lead', null),
  version: 'none',
  async apply(tx, member, {reason}: ReasonOnlyInput, {parent: engagement}) {
    const {signOffs, procedures, small} = await readEngagementWithRelatedRecords(tx.db, engagement, tx.today)
    const workers = [
      ...[...signOffs, ...procedures].map(({officialId}) => officialId),
      ...[...small.hours, ...small.slot].map(({who}) => who),
      ...(await mapPreparersToOfficials(tx.db, engagement.id)).values(),
    ]
    if (workers.includes(member.officialId)) throw conflict('auditCorrection.problem.memberWorked')
    const before = {auditor: (await loadMemberNames(tx, [member])).get(member.officialId) ?? null}
    await engagementMembers.remove(tx, member, 'member-withdrawn', {unitId: engagement.unitId, before, reason})
  },
})

const loadMemberNames = (tx: Tx, some: readonly EngagementMemberTable[]): Promise<Map<string, string>> =>
  loadAuditorNames(
    tx.db,
    some.map(({officialId}) => officialId),
  )

/** Gives an account access to an engagement for exactly the periods of its appointments that have not been ended. */
async function syncPeerAccess(tx: Tx, {id, unitId}: EngagementTable, accountId: string, reason: string): Promise<void> {
  const appointments = (await listEngagementPeerReviewers(tx.db, id)).filter((peer) => peer.reason === null)
  const over = {role: 'peer-reviewer', scopeKind: 'engagement', scopeId: id} as const
  await reconcileRecordGrants(tx, over, appointments, {unitId, reason, accountId})
}

/**
 * Appoints an outside auditor as the engagement's peer reviewer, using an account that the administrator has created.
 * @throws Refusal invalid at `accountName`: the account does not exist, belongs to this unit or the audited agency, or
 * is already a reviewer
 */
export async function appointPeerReviewer(tx: Tx, id: string, input: NewPeerReviewerInput): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'lead', null)
  const accountId = await findOpenAccountId(tx.db, input.accountName.toLowerCase())
  const account = accountId === null ? undefined : await loadAccountWithOfficial(tx.db, accountId)
  if (!accountId || !account) throw invalidField('accountName', 'team.problem.noAccount')
  const isOurs =
    account.unitId !== null &&
    [row.unitId, ...(await listAuditedAgencies(tx.db, row.id)).map(({agencyId}) => agencyId)].includes(account.unitId)
  if (isOurs || accountId === tx.actor.accountId) throw invalidField('accountName', 'team.problem.notOutside')
  if (input.toDay !== null && input.toDay < tx.today) throw invalidField('toDay', 'team.problem.overAlready')
  const {office, fromDay, toDay} = input
  const peer = {engagementId: id, accountId, name: account.name, office, fromDay, toDay}
  await engagementPeerReviewers.add(tx, peer, 'peer-named', {unitId: row.unitId})
  await syncPeerAccess(tx, row, accountId, office)
}

/**
 * Ends a peer reviewer's access, even if the engagement is closed. The peer's reviews are kept.
 * @throws Refusal conflict: the appointment has changed meanwhile
 */
export async function endPeerReview(
  tx: Tx,
  id: string,
  peerId: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const row = orNotFound(await findVisibleEngagement(tx.db, tx.ability, id))
  tx.require('lead', 'Engagement', row)
  const peer = await engagementPeerReviewers.locked(tx, peerId, version, {engagementId: id})
  if (peer.reason !== null || !isMembershipActiveOnOrAfter(peer, tx.today)) throw conflict('refusal.changed')
  const toDay = peer.fromDay > tx.today ? peer.fromDay : tx.today
  await engagementPeerReviewers.change(tx, peer, {toDay, reason}, 'peer-ended', {unitId: row.unitId, reason})
  await syncPeerAccess(tx, row, peer.accountId, reason)
}

/**
 * Removes a peer reviewer who was appointed by mistake.
 * @throws Refusal conflict: the peer has already signed a review
 */
export const peerReviewerWithdrawal = engagementPeerReviewers.withdrawal({
  parent: (tx, id) => engagements.lockForUpdate(tx, id, 'lead', null),
  async apply(tx, peer, {reason}: ReasonOnlyInput, {parent}) {
    const {id, unitId} = parent
    if (await hasSignedOff(tx.db, id, peer.accountId)) throw conflict('team.problem.peerSigned')
    await engagementPeerReviewers.remove(tx, peer, 'peer-withdrawn', {unitId, reason})
    await syncPeerAccess(tx, parent, peer.accountId, reason)
  },
})

/**
 * The checkbox with which a team member confirms that they know of nothing that impairs their independence. Ticking it
 * does not override an impairment that Mukda detects from its records.
 */
export const independenceCheckbox = field.checkbox({label: 'stage.independence.text', help: 'stage.independence.help'})

/**
 * Returns the actor's team membership if the actor can still affirm independence. Returns null if the actor has already
 * affirmed it, or has a barring or disclosed impairment.
 */
export async function findPendingIndependenceAffirmation(
  db: Reader,
  engagement: EngagementTable,
  {officialId}: Actor,
  today: Day,
): Promise<EngagementMemberTable | null> {
  const own = (await listTeamMemberships(db, engagement.id)).filter((each) => each.officialId === officialId)
  const member = own.find((each) => isMembershipActiveOnOrAfter(each, today))
  if (!member || own.some(({affirmedOn}) => affirmedOn !== null)) return null
  const impairments = await listImpairments(db, engagement, [member.officialId], today)
  return impairments.some(({bars, disclosed}) => bars || disclosed) ? null : member
}

/**
 * Records the current auditor's statement that they are independent in this engagement.
 * @throws Refusal conflict if they are not on the team, their objectivity is impaired, or they have already made the
 * statement
 */
export async function affirmIndependence(tx: Tx, id: string): Promise<void> {
  const engagement = await lockOpenEngagement(tx, id, 'work', null)
  const member = await findPendingIndependenceAffirmation(tx.db, engagement, tx.actor, tx.today)
  if (!member) throw conflict('stage.independence.notOpen')
  const event = {unitId: engagement.unitId, after: {auditor: tx.actor.name}}
  await engagementMembers.change(tx, member, {affirmedOn: tx.today}, 'independence-affirmed', event)
}

/**
 * Declares an impairment of the actor's own objectivity. No one can declare on another auditor's behalf.
 * @throws Refusal forbidden; invalid at `declaredOn`
 */
export async function declareImpairment(
  tx: Tx,
  id: string,
  {what, declaredOn}: {what: string; declaredOn: Day},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'work', null)
  const officialId = tx.actor.officialId ?? ''
  tx.require('declare', 'Impairment', {officialId, unitId: row.unitId})
  if (declaredOn > tx.today) throw invalidField('declaredOn', 'audit.problem.notYet')
  const {unitId} = row
  await impairments.add(tx, {engagementId: id, officialId, kind: 'declared', what, declaredOn}, 'declared', {unitId})
  engagements.tell(tx, row, 'impairment-declared', {after: {auditor: tx.actor.name}})
}

/** Ends an impairment on a day, with a reason. @throws Refusal invalid at `endedOn`; conflict: changed meanwhile */
export async function endImpairment(
  tx: Tx,
  id: string,
  impairmentId: string,
  {endedOn, endReason, version}: {endedOn: Day; endReason: string; version: number},
): Promise<void> {
  const row = await lockOpenEngagement(tx, id, 'work', null)
  const impairment = await impairments.locked(tx, impairmentId, null, {engagementId: id, kind: 'declared'})
  tx.require('declare', 'Impairment', {officialId: impairment.officialId, unitId: row.unitId})
  assertVersionUnchanged(impairment, version)
  if (impairment.endedOn !== null) throw conflict('refusal.changed')
  if (endedOn < impairment.declaredOn) throw invalidField('endedOn', 'team.problem.endsBeforeDeclared')
  const more = {unitId: row.unitId, reason: endReason}
  await impairments.change(tx, impairment, {endedOn, endReason}, 'ended', more)
  engagements.tell(tx, row, 'impairment-ended', {after: {auditor: tx.actor.name, toDay: endedOn}})
}

/**
 * Withdraws an auditor's own declaration or disclosure of an impairment to their objectivity. If Mukda detected the
 * impairment from the records, only the disclosure allowed the auditor to work, so the auditor is barred again.
 */
export const impairmentWithdrawal = impairments.withdrawal({
  parent: (tx, id) => lockOpenEngagement(tx, id, 'work', null),
  of: 'engagementId',
  version: 'none',
  async apply(tx, impairment, {reason}: ReasonOnlyInput, {parent: engagement}) {
    const {unitId} = engagement
    tx.require('declare', 'Impairment', {officialId: impairment.officialId, unitId})
    await impairments.change(tx, impairment, {withdrawnReason: reason}, 'withdrawn', {unitId, reason})
    engagements.tell(tx, engagement, 'impairment-withdrawn', {after: {auditor: tx.actor.name}})
  },
})
