// The operations that random sequences may try on an engagement's team, schedule and impairments.

import {discloseImpairment} from '#modules/audit/fieldwork/team/disclosure.actions.ts'
import * as teams from '#modules/audit/fieldwork/team/team.actions.ts'
import {removeSlot, scheduleAuditor} from '#modules/audit/planning/schedule/slot.actions.ts'
import {slotWarningKinds} from '#modules/audit/planning/schedule/slot.ts'
import {addDays} from '#thai'
import {fillerText, pickDayFromToday, pickOfficialId, pickRow, type SequenceOperation} from './operation.ts'

export const teamOperations = {
  assign:
    (scene, {pick, much}) =>
    (tx) => {
      const role = pick % 2 === 0 ? 'lead' : 'member'
      return teams.assignTeamMember(tx, scene.id, {
        officialId: pickOfficialId(scene, much),
        role,
        fromDay: pickDayFromToday(scene, pick),
      })
    },
  lead:
    ({id, members}, {pick}) =>
    (tx) => {
      const row = pickRow(members, pick)
      return teams.changeTeamLead(tx, id, row.id, {version: row.version})
    },
  dismiss:
    ({id, today, members}, {pick}) =>
    (tx) => {
      const row = pickRow(members, pick)
      return teams.removeTeamMember(tx, id, row.id, {toDay: today, reason: fillerText, version: row.version})
    },
  slot:
    (scene, {pick, much}) =>
    (tx) => {
      const fromDay = pickDayFromToday(scene, pick)
      const days = {
        fromDay,
        toDay: addDays(fromDay, 9),
        personDays: 3,
        accept: [...slotWarningKinds],
        reason: fillerText,
      }
      return scheduleAuditor(tx, {what: `engagement.${scene.id}`, officialId: pickOfficialId(scene, much), ...days})
    },
  'slot removed':
    ({slots}, {pick}) =>
    (tx) =>
      removeSlot(tx, pickRow(slots, pick).id, pickRow(slots, pick).version),
  'ask a peer':
    ({id, today, outsider}, {pick, much}) =>
    async (tx) => {
      const accounts = await tx.db.selectFrom('account').select('accountName').orderBy('id').execute()
      const accountName = pick % 2 === 0 ? outsider : (accounts[much % accounts.length]?.accountName ?? '')
      await teams.appointPeerReviewer(tx, id, {accountName, office: fillerText, fromDay: today, toDay: null})
    },
  'end a peer':
    ({id, peers}, {pick}) =>
    (tx) =>
      teams.endPeerReview(tx, id, pickRow(peers, pick).id, {reason: fillerText, version: pickRow(peers, pick).version}),
  declare:
    ({id, today}) =>
    (tx) =>
      teams.declareImpairment(tx, id, {what: fillerText, declaredOn: today}),
  'declaration ended':
    ({id, today, impairments: all}, {pick}) =>
    (tx) =>
      teams.endImpairment(tx, id, pickRow(all, pick).id, {
        endedOn: today,
        endReason: fillerText,
        version: pickRow(all, pick).version,
      }),
  disclose:
    ({id, today, impairments: all, engagement}, {pick}) =>
    (tx, deps) =>
      discloseImpairment(
        tx,
        deps,
        {engagementId: id, key: pick % 3 ? pickRow(all, pick).id : `look-back.${engagement.agencyId}`},
        {
          ...{safeguard: fillerText, disclosureLetter: fillerText, disclosedOn: today},
          version: pickRow(all, pick).version,
        },
      ),
} satisfies Record<string, SequenceOperation>
