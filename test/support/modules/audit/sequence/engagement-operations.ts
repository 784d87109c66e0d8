// The operations that random sequences may try on the engagement itself.
import * as engagements from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import * as steps from '#modules/audit/fieldwork/engagement/step.actions.ts'
import * as meetings from '#modules/audit/fieldwork/meeting/audit-meeting.actions.ts'
import {fillerText, pickRow, type SequenceOperation} from './operation.ts'

export const engagementOperations = {
  plan:
    ({id, engagement}) =>
    (tx) =>
      engagements.planEngagement(tx, id, {scope: fillerText, criteria: null, risks: null, version: engagement.version}),
  objective:
    ({id}) =>
    (tx) =>
      engagements.addObjective(tx, id, {objective: fillerText}),
  'objective concluded':
    ({id, objectives}, {pick}) =>
    (tx) => {
      const row = objectives.find(({conclusion}) => conclusion === null) ?? pickRow(objectives, pick)
      return engagements.changeObjective(tx, id, row.id, {conclusion: fillerText, version: row.version})
    },
  conclude:
    ({id, engagement}) =>
    (tx) =>
      engagements.concludeEngagement(tx, id, {conclusion: fillerText, version: engagement.version}),
  notice:
    ({id, today, engagement}) =>
    (tx, deps) =>
      steps.issueAuditNotice(tx, deps, id, {onDay: today, letter: fillerText, version: engagement.version}),
  start:
    ({id, today, engagement}) =>
    (tx) =>
      steps.startFieldwork(tx, id, {onDay: today, version: engagement.version}),
  meeting:
    ({id, today}, {pick}) =>
    (tx) =>
      meetings.recordAuditMeeting(tx, id, {
        kind: pick % 2 === 0 ? 'opening' : 'closing',
        ...{heldOn: today, place: null, attendees: fillerText, minutes: fillerText, version: 0},
      }),
  'fieldwork ended':
    ({id, today, engagement}) =>
    (tx) =>
      steps.endFieldwork(tx, id, {onDay: today, version: engagement.version}),
  close:
    ({id, today, engagement}) =>
    (tx) =>
      steps.closeEngagement(tx, id, {onDay: today, version: engagement.version}),
  cancel:
    ({id, engagement}, {much}) =>
    (tx) =>
      // Cancel only rarely, because no operation can follow a cancellation.
      much % 8 === 0
        ? steps.cancelEngagement(tx, id, {reason: fillerText, version: engagement.version})
        : Promise.resolve(),
} satisfies Record<string, SequenceOperation>
