// The operations that random sequences may try on an engagement's team, schedule and impairments.

import {discloseImpairment} from '#modules/audit/fieldwork/team/disclosure.actions.ts'
import * as teams from '#modules/audit/fieldwork/team/team.actions.ts'
import {placeSlot, removeSlot} from '#modules/audit/planning/schedule/slot.actions.ts'
import {warningKinds} from '#modules/audit/planning/schedule/slot.ts'
import {addDays} from '#thai'
import {type Deed, dayFrom, official, one, text} from './deed.ts'

export const teamDeeds = {
  assign:
    (scene, {pick, much}) =>
    (tx) => {
      const role = pick % 2 === 0 ? 'lead' : 'member'
      return teams.assignMember(tx, scene.id, {
        officialId: official(scene, much),
        role,
        fromDay: dayFrom(scene, pick),
      })
    },
  lead:
    ({id, members}, {pick}) =>
    (tx) => {
      const row = one(members, pick)
      return teams.changeLead(tx, id, row.id, {version: row.version})
    },
  dismiss:
    ({id, today, members}, {pick}) =>
    (tx) => {
      const row = one(members, pick)
      return teams.removeMember(tx, id, row.id, {toDay: today, reason: text, version: row.version})
    },
  slot:
    (scene, {pick, much}) =>
    (tx) => {
      const fromDay = dayFrom(scene, pick)
      const days = {fromDay, toDay: addDays(fromDay, 9), personDays: 3, accept: [...warningKinds], reason: text}
      return placeSlot(tx, {what: `engagement.${scene.id}`, officialId: official(scene, much), ...days})
    },
  'slot removed':
    ({slots}, {pick}) =>
    (tx) =>
      removeSlot(tx, one(slots, pick).id, one(slots, pick).version),
  'ask a peer':
    ({id, today, outsider}, {pick, much}) =>
    async (tx) => {
      const accounts = await tx.db.selectFrom('account').select('accountName').orderBy('id').execute()
      const accountName = pick % 2 === 0 ? outsider : (accounts[much % accounts.length]?.accountName ?? '')
      await teams.namePeer(tx, id, {accountName, office: text, fromDay: today, toDay: null})
    },
  'end a peer':
    ({id, peers}, {pick}) =>
    (tx) =>
      teams.endPeer(tx, id, one(peers, pick).id, {reason: text, version: one(peers, pick).version}),
  declare:
    ({id, today}) =>
    (tx) =>
      teams.declareImpairment(tx, id, {what: text, declaredOn: today}),
  'declaration ended':
    ({id, today, impairments: all}, {pick}) =>
    (tx) =>
      teams.endImpairment(tx, id, one(all, pick).id, {
        endedOn: today,
        endReason: text,
        version: one(all, pick).version,
      }),
  disclose:
    ({id, today, impairments: all, engagement}, {pick}) =>
    (tx, deps) =>
      discloseImpairment(
        tx,
        deps,
        {engagementId: id, key: pick % 3 ? one(all, pick).id : `look-back.${engagement.agencyId}`},
        {
          ...{safeguard: text, disclosureLetter: text, disclosedOn: today},
          version: one(all, pick).version,
        },
      ),
} satisfies Record<string, Deed>
