// The team of an engagement: who joins, leads and leaves it, and the reviewer from outside.

import type {Reasoned, Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem} from '#lib'
import {accountIdOf, endGrantsOverRecord, grantOverRecord} from '#services/accounts'
import {addDays, type Day, fullName} from '#thai'
import {auditorNames, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {engagementFor} from '../engagement/engagement.actions.ts'
import {engagements, visibleEngagement} from '../engagement/engagement.store.ts'
import {readEngagementFile} from '../engagement/read-engagement.ts'
import type {EngagementMemberTable} from '../engagement/tables.ts'
import {impairmentsOf} from './impairment.store.ts'
import type {NewMember, NewPeer} from './team.fields.ts'
import {hasSignedOff, members, membersOf, officialOfAccount, peers, peersOf, preparersOf} from './team.store.ts'
import {isOn, isOnFrom, type memberRoles, overlaps} from './team.ts'

type MemberRole = (typeof memberRoles)[number]

/**
 * Adds an auditor of the unit to the team from a day on.
 * @throws Refusal invalid at `officialId`: not an auditor of this unit, on the team already, or barred, with the
 * reason; at `role`: the team has a lead
 */
export async function assignMember(tx: Tx, id: string, input: NewMember): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', null)
  const auditor = await visibleAuditor(tx.db, tx.ability, input.officialId)
  if (!auditor || auditor.unitId !== row.unitId) throw invalidField('officialId', 'form.choiceUnknown')
  const team = (await membersOf(tx.db, id)).filter((member) => isOnFrom(member, input.fromDay))
  const problems: Problem[] = (await impairmentsOf(tx.db, row, [auditor.id], tx.today))
    .filter(({bars}) => bars)
    .map(({message}) => ({
      field: 'officialId',
      message: {key: 'team.problem.barred', values: {why: message.key, ...message.values}},
    }))
  if (team.some(({officialId}) => officialId === auditor.id))
    problems.push({field: 'officialId', message: {key: 'team.problem.memberAlready'}})
  if (input.role === 'lead' && team.some(({role}) => role === 'lead'))
    problems.push({field: 'role', message: {key: 'team.problem.leadAlready'}})
  if (problems.length > 0) throw invalid(problems)
  const after = {auditor: fullName(auditor)}
  await members.add(tx, {engagementId: id, ...input}, 'member-assigned', {unitId: row.unitId, after})
}

/** Makes a present member the lead. The previous lead stays as a member. @throws Refusal conflict: changed meanwhile */
export async function changeLead(tx: Tx, id: string, memberId: string, {version}: {version: number}): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', null)
  const chosen = await members.locked(tx, memberId, version, {engagementId: id})
  if (chosen.role === 'lead' || !isOn(chosen, tx.today)) throw conflict('refusal.changed')
  const leads = (await membersOf(tx.db, id)).filter((member) => member.role === 'lead' && isOnFrom(member, tx.today))
  for (const lead of leads) await standAs(tx, lead, 'member')
  await standAs(tx, chosen, 'lead')
  const names = await namesOf(tx, [chosen, ...leads])
  engagements.tell(tx, row, 'lead-changed', {
    before: {auditor: leads.map(({officialId}) => names.get(officialId)).join(', ') || null},
    after: {auditor: names.get(chosen.officialId) ?? null},
  })
}

/** Gives a member another role from today. His earlier role is kept on record. */
async function standAs(tx: Tx, member: EngagementMemberTable, role: MemberRole): Promise<void> {
  const {engagementId, officialId, fromDay, toDay} = member
  const isNew = fromDay >= tx.today
  await members.update(tx, member, isNew ? {role} : {toDay: addDays(tx.today, -1)})
  if (!isNew) await members.insert(tx, {engagementId, officialId, role, fromDay: tx.today, toDay})
}

/**
 * Removes a member after a day, with a reason. His papers and signatures are kept.
 * @throws Refusal invalid at `toDay`
 */
export async function removeMember(
  tx: Tx,
  id: string,
  memberId: string,
  {toDay, reason, version}: {toDay: Day; reason: string; version: number},
): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', null)
  const member = await members.locked(tx, memberId, version, {engagementId: id})
  if (toDay < member.fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
  const after = {auditor: (await namesOf(tx, [member])).get(member.officialId) ?? null}
  await members.change(tx, member, {toDay, reason}, 'member-removed', {unitId: row.unitId, after, reason})
}

type MemberDays = {fromDay: Day; toDay: Day | null; reason: string}

/** @throws Refusal invalid at `fromDay`: he would be on the team twice, or it would have two leads */
export const memberCorrection = members.correction({
  parent: (tx, id) => engagementFor(tx, id, 'lead', null),
  async apply(tx, member, {reason, ...days}: MemberDays, {parent: {unitId}}) {
    const others = (await membersOf(tx.db, member.engagementId)).filter(
      (each) => each.id !== member.id && overlaps(each, days),
    )
    if (others.some(({officialId}) => officialId === member.officialId))
      throw invalidField('fromDay', 'team.problem.memberAlready')
    if (member.role === 'lead' && others.some(({role}) => role === 'lead'))
      throw invalidField('fromDay', 'team.problem.leadAlready')
    const after = {auditor: (await namesOf(tx, [member])).get(member.officialId) ?? null}
    await members.change(tx, member, days, 'member-corrected', {unitId, after, reason})
  },
})

/** @throws Refusal conflict: he has worked on it, so the checks of independence must go on seeing him */
export const memberWithdrawal = members.withdrawal({
  parent: (tx, id) => engagementFor(tx, id, 'lead', null),
  version: 'none',
  async apply(tx, member, {reason}: Reasoned, {parent: engagement}) {
    const {signOffs, procedures, small} = await readEngagementFile(tx.db, engagement, tx.today)
    const workers = [
      ...[...signOffs, ...procedures].map(({officialId}) => officialId),
      ...[...small.hours, ...small.slot].map(({who}) => who),
      ...(await preparersOf(tx.db, engagement.id)).values(),
    ]
    if (workers.includes(member.officialId)) throw conflict('auditCorrection.problem.memberWorked')
    const before = {auditor: (await namesOf(tx, [member])).get(member.officialId) ?? null}
    await members.remove(tx, member, 'member-withdrawn', {unitId: engagement.unitId, before, reason})
  },
})

const namesOf = (tx: Tx, some: readonly EngagementMemberTable[]): Promise<Map<string, string>> =>
  auditorNames(
    tx.db,
    some.map(({officialId}) => officialId),
  )

const role = 'peer-reviewer'

/**
 * Opens the engagement to an auditor from outside, through the account the administrator created for him.
 * @throws Refusal invalid at `accountName`: no such account, one of this unit or of the agency, or a reviewer already
 */
export async function namePeer(tx: Tx, id: string, input: NewPeer): Promise<void> {
  const row = await engagementFor(tx, id, 'lead', null)
  const accountId = await accountIdOf(tx.db, input.accountName.toLowerCase())
  const account = accountId === null ? undefined : await officialOfAccount(tx.db, accountId)
  if (!accountId || !account) throw invalidField('accountName', 'team.problem.noAccount')
  const isOurs = account.unitId !== null && [row.unitId, row.agencyId].includes(account.unitId)
  if (isOurs || accountId === tx.actor.accountId) throw invalidField('accountName', 'team.problem.notOutside')
  if (input.toDay !== null && input.toDay < tx.today) throw invalidField('toDay', 'team.problem.overAlready')
  const there = (await peersOf(tx.db, id)).filter((each) => each.accountId === accountId)
  if (there.some((peer) => peer.reason === null && overlaps(peer, input)))
    throw invalidField('accountName', 'team.problem.peerAlready')
  const {office, fromDay, toDay} = input
  const grant = {role, scopeKind: 'engagement', scopeId: id, fromDay, toDay, reason: office} as const
  await grantOverRecord(tx, accountId, grant, row.unitId)
  const peer = {engagementId: id, accountId, name: account.name, office, fromDay, toDay}
  await peers.add(tx, peer, 'peer-named', {unitId: row.unitId})
}

/**
 * Ends a peer's access to the engagement, even if that is closed. His reviews are kept.
 * @throws Refusal conflict: changed meanwhile
 */
export async function endPeer(
  tx: Tx,
  id: string,
  peerId: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const row = orNotFound(await visibleEngagement(tx.db, tx.ability, id))
  tx.require('lead', 'Engagement', row)
  const peer = await peers.locked(tx, peerId, version, {engagementId: id})
  if (peer.reason !== null || !isOnFrom(peer, tx.today)) throw conflict('refusal.changed')
  await endGrantsOverRecord(
    tx,
    peer.accountId,
    {role, scopeKind: 'engagement', scopeId: id},
    {unitId: row.unitId, reason},
  )
  const toDay = peer.fromDay > tx.today ? peer.fromDay : tx.today
  await peers.change(tx, peer, {toDay, reason}, 'peer-ended', {unitId: row.unitId, reason})
}

/** Removes a peer who was named by mistake. @throws Refusal conflict: a review of his rests on it */
export const peerWithdrawal = peers.withdrawal({
  parent: (tx, id) => engagements.lockForUpdate(tx, id, 'lead', null),
  async apply(tx, peer, {reason}: Reasoned, {parent}) {
    const {id, unitId} = parent
    if (await hasSignedOff(tx.db, id, peer.accountId)) throw conflict('team.problem.peerSigned')
    if (peer.reason === null && isOnFrom(peer, tx.today))
      await endGrantsOverRecord(tx, peer.accountId, {role, scopeKind: 'engagement', scopeId: id}, {unitId, reason})
    await peers.remove(tx, peer, 'peer-withdrawn', {unitId, reason})
  },
})
