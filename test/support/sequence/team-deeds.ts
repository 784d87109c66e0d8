// What people may try with the team of an engagement, its schedule and its impairments.
import {placeSlot, removeSlot} from '#modules/audit/schedule/slot.actions.ts'
import {warningKinds} from '#modules/audit/schedule/slot.ts'
import * as impairments from '#modules/audit/team/impairment.actions.ts'
import * as teams from '#modules/audit/team/team.actions.ts'
import {addDays} from '#thai'
import {type Deed, dayFrom, official, one, words} from './deed.ts'

export const teamDeeds = {
  assign:
    (scene, {pick, much}) =>
    (work) => {
      const role = pick % 2 === 0 ? 'lead' : 'member'
      return teams.assignMember(work, scene.id, {
        officialId: official(scene, much),
        role,
        fromDay: dayFrom(scene, pick),
      })
    },
  lead:
    ({id, members}, {pick}) =>
    (work) => {
      const row = one(members, pick)
      return teams.changeLead(work, id, row.id, {version: row.version})
    },
  dismiss:
    ({id, today, members}, {pick}) =>
    (work) => {
      const row = one(members, pick)
      return teams.removeMember(work, id, row.id, {toDay: today, reason: words, version: row.version})
    },
  slot:
    (scene, {pick, much}) =>
    (work) => {
      const fromDay = dayFrom(scene, pick)
      const days = {fromDay, toDay: addDays(fromDay, 9), personDays: 3, accept: [...warningKinds], reason: words}
      return placeSlot(work, {what: `engagement.${scene.id}`, officialId: official(scene, much), ...days})
    },
  'slot removed':
    ({slots}, {pick}) =>
    (work) =>
      removeSlot(work, one(slots, pick).id, one(slots, pick).version),
  'ask a peer':
    ({id, today, outsider}, {pick, much}) =>
    async (work) => {
      const accounts = await work.db.selectFrom('account').select('accountName').orderBy('id').execute()
      const accountName = pick % 2 === 0 ? outsider : (accounts[much % accounts.length]?.accountName ?? '')
      await teams.namePeer(work, id, {accountName, office: words, fromDay: today, toDay: null})
    },
  'end a peer':
    ({id, peers}, {pick}) =>
    (work) =>
      teams.endPeer(work, id, one(peers, pick).id, {reason: words, version: one(peers, pick).version}),
  declare:
    ({id, today}) =>
    (work) =>
      impairments.declareImpairment(work, id, {what: words, declaredOn: today}),
  'declaration ended':
    ({id, today, impairments: all}, {pick}) =>
    (work) =>
      impairments.endImpairment(work, id, one(all, pick).id, {
        endedOn: today,
        endReason: words,
        version: one(all, pick).version,
      }),
  disclose:
    ({id, today, impairments: all, engagement}, {pick}) =>
    (work) =>
      impairments.discloseImpairment(work, id, pick % 3 ? one(all, pick).id : `look-back.${engagement.agencyId}`, {
        ...{safeguard: words, disclosureLetter: words, disclosedOn: today},
        version: one(all, pick).version,
      }),
} satisfies Record<string, Deed>
