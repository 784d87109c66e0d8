// What people may try on the engagement itself.
import * as engagements from '#modules/audit/engagement/engagement.actions.ts'
import * as steps from '#modules/audit/engagement/step.actions.ts'
import * as meetings from '#modules/audit/meeting/audit-meeting.actions.ts'
import {type Deed, one, words} from './deed.ts'

export const engagementDeeds = {
  plan:
    ({id, engagement}) =>
    (work) =>
      engagements.planEngagement(work, id, {scope: words, criteria: null, risks: null, version: engagement.version}),
  objective:
    ({id}) =>
    (work) =>
      engagements.addObjective(work, id, {objective: words}),
  'objective concluded':
    ({id, objectives}, {pick}) =>
    (work) => {
      const row = objectives.find(({conclusion}) => conclusion === null) ?? one(objectives, pick)
      return engagements.changeObjective(work, id, row.id, {conclusion: words, version: row.version})
    },
  conclude:
    ({id, engagement}) =>
    (work) =>
      engagements.concludeEngagement(work, id, {conclusion: words, version: engagement.version}),
  notice:
    ({id, today, engagement}) =>
    (work, deps) =>
      steps.issueNotice(work, deps, id, {onDay: today, letter: words, version: engagement.version}),
  start:
    ({id, today, engagement}) =>
    (work) =>
      steps.startFieldwork(work, id, {onDay: today, version: engagement.version}),
  meeting:
    ({id, today}, {pick}) =>
    (work) =>
      meetings.recordMeeting(work, id, {
        kind: pick % 2 === 0 ? 'opening' : 'closing',
        ...{heldOn: today, place: null, attendees: words, minutes: words, version: 0},
      }),
  'fieldwork ended':
    ({id, today, engagement}) =>
    (work) =>
      steps.endFieldwork(work, id, {onDay: today, version: engagement.version}),
  close:
    ({id, today, engagement}) =>
    (work) =>
      steps.closeEngagement(work, id, {onDay: today, version: engagement.version}),
  cancel:
    ({id, engagement}, {much}) =>
    (work) =>
      // rarely, because nothing can follow it
      much % 8 === 0
        ? steps.cancelEngagement(work, id, {reason: words, version: engagement.version})
        : Promise.resolve(),
} satisfies Record<string, Deed>
