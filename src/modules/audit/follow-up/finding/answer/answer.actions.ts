import type {Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {lockEngagementForTeam} from '../../../fieldwork/engagement/engagement.actions.ts'
import {assertAuditorIndependent} from '../../../fieldwork/team/unimpaired.ts'
import type {EngagementTable} from '../../../tables.ts'
import {findings} from '../finding.store.ts'
import {findingResponses, listFindingResponses} from '../follow-up/follow-up.store.ts'
import {listConfirmedResponses} from './answer.store.ts'
import {canReplyToResponse, isResponseConfirmed} from './answer.ts'

/** The auditors' reply to a response. `answer` is the id of the agency response that the auditor saw. */
type Reply = {reply: string; answer: string | null; version: number}

/**
 * Saves or corrects the auditors' reply to the agency's latest response. The agency sees the reply at once.
 * @throws Refusal not-found, forbidden; conflict: there is no response, there is a newer response, it has changed
 * meanwhile, or the submitted report includes the reply
 */
export async function replyToAgencyResponse(tx: Tx, id: string, {reply, answer, version}: Reply): Promise<void> {
  const seen = orNotFound(await findings.one(tx.db, tx.ability, id))
  const engagement = seen.engagementId === null ? null : await lockEngagementForTeam(tx, seen.engagementId)
  const finding = await findings.lockForUpdate(tx, id, 'follow-up', null)
  if (engagement) await assertAuditorIndependent(tx, engagement)
  if (finding.state === 'closed' || finding.state === 'withdrawn') throw conflict('finding.problem.over')
  const latest = (await listFindingResponses(tx.db, id)).findLast(isResponseConfirmed)
  if (!latest) throw conflict('answer.problem.none')
  if (answer !== latest.id) throw conflict('answer.problem.newer')
  if (!canReplyToResponse(latest, engagement?.reportSubmittedOn ?? null)) throw conflict('answer.problem.reported')
  if (latest.version !== version) throw conflict('refusal.changed')
  const payload = {reply, repliedOn: tx.today, repliedByName: tx.actor.name}
  await findingResponses.change(tx, latest, payload, 'response-replied', {unitId: finding.unitId})
}

/**
 * Marks the responses that the submitted report includes, so that the governor can be shown responses that arrive
 * later.
 */
export async function markResponsesIncludedInReport(tx: Tx, {id, unitId}: EngagementTable): Promise<void> {
  for (const own of Map.groupBy(await listConfirmedResponses(tx.db, id), ({findingId}) => findingId).values()) {
    const latest = await findingResponses.locked(tx, own.at(-1)?.id ?? '', null)
    await findingResponses.change(tx, latest, {reportedOn: tx.today}, 'response-reported', {unitId})
  }
}
