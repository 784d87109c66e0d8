// A consumer's dispute with a business. It goes from the complaint sheet through mediation to an agreement, or to the
// provincial sub-committee.

import {readJson} from '#lib'
import {addDays, type Day} from '#thai'
import type {PendingActionWithDueDate, ServiceCounterDeadlines} from '../counter/law.ts'
import {type MatterOutcome, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {DisputeTable, MediationTable} from './tables.ts'

export const disputeSubject = 'ConsumerDispute'
export const disputePath = (id: string): string => `${matterPath(id)}/consumer`
export const mediationCorrectionPath = (id: string, meetingId: string): string =>
  `${disputePath(id)}/meetings/${meetingId}/correction`
export const disputeDocumentPath = (id: string, documentName: string): string =>
  `${disputePath(id)}/papers/${documentName}`

/** The outcomes of a matter after which nothing is left to mediate, refer or decide. */
export const disputeEndingOutcomes: readonly (MatterOutcome | null)[] = ['solved', 'withdrawn', 'in-court', 'mistaken']

export const consumerNotices = ['limitation', 'own-lawsuit', 'bankruptcy', 'follow-up'] as const

/** The choice on the complaint sheet which states that no notice was given. A sheet without any tick says nothing. */
export const noConsumerNotice = 'none'

export function listUnsentConsumerNotices(dispute: Pick<DisputeTable, 'notices'>): string[] {
  const sent = readJson(dispute.notices)
  return consumerNotices.filter((notice) => !sent.includes(notice))
}

export type DisputeCase = {
  matter: MatterTable
  dispute: DisputeTable | null
  meetings: readonly MediationTable[]
  law: ServiceCounterDeadlines
  today: Day
}

type DisputeProgress = Omit<DisputeCase, 'matter' | 'today'> & {matter: Pick<MatterTable, 'receivedOn'>}

/** Returns the name of the dispute's next step, or null if the dispute has ended. */
export function nextDisputeStep({dispute, meetings}: Pick<DisputeCase, 'dispute' | 'meetings'>) {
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

export const getMediationDeadline = ({meetings, law}: Pick<DisputeCase, 'meetings' | 'law'>): Day | null =>
  law.dueOn('mediation', {firstMediationOn: meetings[0]?.heldOn ?? null})

export const maxMediationMeetings = ({meetings, law, today}: DisputeCase): number =>
  law.number('mostMeetings', meetings[0]?.heldOn ?? today)

/**
 * Whether a closed matter's outcome leaves the centre obliged to refer the dispute to the provincial sub-committee.
 * Closing the matter as 'referred' or 'not-solved' does not remove the need for the referral letter.
 */
export const isReferralRequiredAfterClosing = ({outcome}: Pick<MatterTable, 'outcome'>): boolean =>
  outcome === 'referred' || outcome === 'not-solved'

export function listDisputeDeadlines(it: DisputeProgress): PendingActionWithDueDate[] {
  const {matter, dispute, law} = it
  if (!dispute || listUnsentConsumerNotices(dispute).length === 0) return nextStepDeadlines(it)
  return [
    {what: 'consumer.due.notices', dueOn: law.dueOn('notices', {receivedOn: matter.receivedOn})},
    ...nextStepDeadlines(it),
  ]
}

function nextStepDeadlines(it: DisputeProgress): PendingActionWithDueDate[] {
  const {matter, dispute, meetings, law} = it
  const step = nextDisputeStep(it)
  const due = (what: string, dueOn: Day | null = null) => ({what: `consumer.due.${what}`, dueOn})
  if (step === null) return []
  if (step === 'sheet' || step === 'evidence')
    return [due(step, addDays(matter.receivedOn, law.number('evidenceDays', matter.receivedOn)))]
  if (step === 'referral') return [due(step, law.dueOn('referral', {unsettledKnownOn: dispute?.unsettledKnownOn}))]
  const endsOn = step === 'outcome' ? null : getMediationDeadline(it)
  const ending = endsOn ? [due('mediation', endsOn)] : []
  if (step === 'record') return [due(step, meetings.at(-1)?.plannedOn), ...ending]
  return endsOn ? ending : [due(step)]
}
