// Who may order a measure for a breach of conduct: a superior of the official, never he himself.
import type {Deps, Tx} from '#core'
import {postsHeldOn} from '#modules/personnel'
import {headPower} from '#services/approvals'
import {noteSignature, type Power, type Typing, typingIn, withdrawSignatures} from '#services/from-paper'
import type {Day} from '#thai'

const act = 'misconduct-ordered'

type Official = {officialId: string; unitId: string; name: string}

/** No measure is ordered on screen, so a keeper who is that superior records his own. */
export const superiorPower = (typing: Typing, {unitId, ...official}: Official): Power => ({
  concerned: [official],
  allowsTypist: true,
  async holders(day) {
    const [post] = await postsHeldOn(typing.db, [official.officialId], day)
    return (await headPower(typing, post?.agencyId ?? unitId, act, ['governor', 'deputy-governor'])).holders(day)
  },
})

type Order = {id: string; orderedBy: string; orderedOn: Day}

/** It takes the place of the one noted before. @throws Refusal invalid at `orderedBy` */
export async function noteMeasure(tx: Tx, deps: Deps, official: Official, {id, orderedBy, orderedOn}: Order) {
  const on = {subjectId: id, unitId: official.unitId}
  const options = {power: superiorPower(typingIn(tx, deps), official), field: 'orderedBy'}
  await withdrawSignatures(tx, on)
  await noteSignature(tx, deps, act, on, {signer: orderedBy, doneOn: orderedOn, paperNumber: null}, options)
}
