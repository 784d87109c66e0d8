import {type DatedStep, defineInvariant, listStepsOutOfOrder, type Violation} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {matterSubject} from '../matter/matter.ts'
import {loadDisputesWithMeetings} from './consumer.store.ts'
import {type DisputeCase, disputeSubject} from './consumer.ts'

type Dates<Name extends string> = {[Each in Name]?: Day | null | undefined}
type DisputeDate = 'noticesToldOn' | 'evidenceAskedOn' | 'settledOn' | 'unsettledKnownOn' | 'referredOn' | 'decidedOn'
type MeetingDate = 'invitedOn' | 'plannedOn' | 'heldOn'
type Meeting = Dates<MeetingDate> & {round: number}
type DisputeDates = Dates<DisputeDate> & {receivedOn: Day; meetings: readonly Meeting[]}

const toStep = <Name extends string>(
  row: Dates<Name> & {round?: number},
  name: Name,
  ...more: string[]
): DatedStep => ({
  day: row[name],
  label: `consumer.field.${name}`,
  fields: [name, ...more],
  id: String(row.round),
})

/** A dispute is received, mediated, settled or given up, referred and decided in this order. */
export const disputeDateOrder = defineInvariant({
  name: 'damrongtham.consumer',
  record: matterSubject,
  table: 'matter',
  correctedBy: 'edit',
  touchedBy: {hears: [disputeSubject], ids: async (_, events) => events.map(({subjectId}) => subjectId)},
  load: loadDisputesWithMeetings,
  check(dispute: DisputeDates) {
    const receipt = {day: dispute.receivedOn, label: 'matter.field.receivedOn', fields: ['receivedOn']}
    const held = dispute.meetings.map((meeting) => toStep(meeting, 'heldOn'))
    const invitations = dispute.meetings.flatMap((meeting, at): Violation[] => {
      const invited = toStep(meeting, 'invitedOn', 'signedOn')
      return [
        ...listStepsOutOfOrder(held[at - 1] ?? receipt, invited, toStep(meeting, 'plannedOn')),
        ...listStepsOutOfOrder(invited, toStep(meeting, 'heldOn')).map((each) => ({...each, asks: true as const})),
      ]
    })
    return [
      ...listStepsOutOfOrder(receipt, toStep(dispute, 'noticesToldOn')),
      ...listStepsOutOfOrder(receipt, toStep(dispute, 'evidenceAskedOn', 'signedOn')),
      ...invitations,
      ...listStepsOutOfOrder(
        receipt,
        ...held,
        toStep(dispute, 'settledOn'),
        toStep(dispute, 'unsettledKnownOn'),
        toStep(dispute, 'referredOn', 'signedOn'),
        toStep(dispute, 'decidedOn'),
      ),
    ]
  },
})

/** Lists the errors that a form's dates would cause. With `round`, the form is about that mediation meeting. */
export function listDisputeDateProblems(
  input: Dates<DisputeDate | MeetingDate>,
  {matter, dispute, meetings, today}: DisputeCase,
  round?: number,
): Problem[] {
  const stored: DisputeDates = {...dispute, receivedOn: matter.receivedOn, meetings}
  const changed = round ? stored.meetings.toSpliced(round - 1, 1, {...meetings[round - 1], ...input, round}) : meetings
  return disputeDateOrder.listProblems(today, {...stored, ...input, meetings: changed}, stored)
}
