// A consumer's dispute with a business. It goes from the complaint sheet through mediation to an agreement, or to the
// provincial sub-committee.

import {readJson} from '#lib'
import {addDays, type Day} from '#thai'
import type {Due, Law} from '../counter/law.ts'
import {matterPath, type Outcome} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {DisputeTable, MediationTable} from './tables.ts'

export const disputeSubject = 'ConsumerDispute'
export const disputePath = (id: string): string => `${matterPath(id)}/consumer`
export const meetingCorrectionPath = (id: string, meetingId: string): string =>
  `${disputePath(id)}/meetings/${meetingId}/correction`
export const documentPath = (id: string, documentName: string): string => `${disputePath(id)}/papers/${documentName}`

/** The outcomes of a matter after which nothing is left to mediate, refer or decide. */
export const drops: readonly (Outcome | null)[] = ['solved', 'withdrawn', 'in-court', 'mistaken']

export const notices = ['limitation', 'own-lawsuit', 'bankruptcy', 'follow-up'] as const

export function noticesMissing(dispute: Pick<DisputeTable, 'notices'>): string[] {
  const sent = readJson(dispute.notices)
  return notices.filter((notice) => !sent.includes(notice))
}

export type Case = {
  matter: MatterTable
  dispute: DisputeTable | null
  meetings: readonly MediationTable[]
  law: Law
  today: Day
}

type Standing = Omit<Case, 'matter' | 'today'> & {matter: Pick<MatterTable, 'receivedOn'>}

/** Returns the name of the dispute's next step, or null if the dispute has ended. */
export function awaited({dispute, meetings}: Pick<Case, 'dispute' | 'meetings'>) {
  if (!dispute) return 'sheet'
  if (dispute.decidedOn) return null
  if (dispute.referredOn) return 'outcome'
  if (dispute.unsettledKnownOn) return 'referral'
  if (dispute.settledOn) return null
  const last = meetings.at(-1)
  if (last) return last.heldOn === null ? 'record' : last.result === 'agreed' ? 'agreement' : 'invitation'
  if (dispute.evidenceComplete === 1) return 'invitation'
  return dispute.evidenceAskedOn ? 'evidence-came' : 'evidence'
}

export const mediationEndsOn = ({meetings, law}: Pick<Case, 'meetings' | 'law'>): Day | null =>
  law.dueOn('mediation', {firstMediationOn: meetings[0]?.heldOn ?? null})

export const mostMeetings = ({meetings, law, today}: Case): number =>
  law.number('mostMeetings', meetings[0]?.heldOn ?? today)

/** The referral is still owed if the matter was closed as referred or as not solved before the letter was written. */
export const owesReferralAfterClosing = ({outcome}: Pick<MatterTable, 'outcome'>): boolean =>
  outcome === 'referred' || outcome === 'not-solved'

export function duesOfDispute(it: Standing): Due[] {
  const {matter, dispute, law} = it
  if (!dispute || noticesMissing(dispute).length === 0) return duesOfNextStep(it)
  return [
    {what: 'consumer.due.notices', dueOn: law.dueOn('notices', {receivedOn: matter.receivedOn})},
    ...duesOfNextStep(it),
  ]
}

function duesOfNextStep(it: Standing): Due[] {
  const {matter, dispute, meetings, law} = it
  const step = awaited(it)
  const due = (what: string, dueOn: Day | null = null) => ({what: `consumer.due.${what}`, dueOn})
  if (step === null) return []
  if (step === 'sheet' || step === 'evidence')
    return [due(step, addDays(matter.receivedOn, law.number('evidenceDays', matter.receivedOn)))]
  if (step === 'referral') return [due(step, law.dueOn('referral', {unsettledKnownOn: dispute?.unsettledKnownOn}))]
  const endsOn = step === 'outcome' ? null : mediationEndsOn(it)
  const ending = endsOn ? [due('mediation', endsOn)] : []
  if (step === 'record') return [due(step, meetings.at(-1)?.plannedOn), ...ending]
  return endsOn ? ending : [due(step)]
}
