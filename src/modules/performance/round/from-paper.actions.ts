// The announcement of a round that was signed on paper before it was typed.
import {assertUnchanged, type Deps, type Office, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {correctEarlierApproval, officePower, propose, withdrawEarlierApproval} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {type ActedOn, markFromPaper, type Paper, type PaperAct, type Typing} from '#services/from-paper'
import {announcement} from './announcement.paper.ts'
import {editableRound, mayEditRound, requireOwnNumber} from './round.actions.ts'
import {roundById, rounds} from './round.store.ts'
import {roundMatter, roundSubject} from './round.ts'

type Signed = Paper & {paperNumber: string; signer: string; signerPost: string | null; version: number}

/** @throws Refusal invalid at `doneOn` or `paperNumber`; conflict unless it is a draft */
export async function recordAnnouncement(tx: Tx, deps: Deps, id: string, input: Signed): Promise<void> {
  const round = await editableRound(tx, id, 'draft')
  assertUnchanged(round, input.version)
  const {doneOn, paperNumber} = input
  await markFromPaper(tx, deps, 'appraisal-announced', {subjectId: id, unitId: round.unitId}, input)
  await requireOwnNumber(tx, round, 'paperNumber', {text: paperNumber, on: doneOn})
  await rounds.change(tx, round, {state: 'proposed'}, 'proposed')
  const route = (await roundById(tx.db, id))?.unitKind === 'province' ? 'governor' : 'unit-head'
  await propose(tx, deps, {matter: roundMatter, subjectId: id, route, note: null, earlier: input})
  const announced = {state: 'announced', announcedOn: doneOn, announcementNumber: paperNumber} as const
  await rounds.change(tx, await rounds.locked(tx, id, null), announced, 'announced')
  await archiveIssued(tx, deps, announcement, id, {on: doneOn})
}

export const keepsRound: NonNullable<PaperAct['mayKeep']> = async (db, ability, {subjectId}) => {
  const round = await roundById(db, subjectId)
  return round !== undefined && mayEditRound(ability, round)
}

/** The governor's; for an agency's own round also its head's. */
export async function roundPower(typing: Typing, {subjectId, unitId}: ActedOn, others: Office[] = []) {
  const heads =
    (await roundById(typing.db, subjectId))?.unitKind === 'province' ? [] : (['unit-head', 'head-of-office'] as const)
  return officePower(typing, {offices: [...heads, 'governor', ...others], unitId, matter: roundMatter})
}

export const roundAnnounced: PaperAct = {
  label: 'appraisalRound.fromPaper.act',
  subject: roundSubject,
  power: roundPower,
  mayKeep: keepsRound,
  async correct(tx, entry, facts, deps) {
    const round = await editableRound(tx, entry.subjectId, 'announced', 'open', 'told')
    const {doneOn, paperNumber} = facts
    if (paperNumber === null) throw invalidField('paperNumber', 'form.required')
    await requireOwnNumber(tx, round, 'paperNumber', {text: paperNumber, on: doneOn})
    const days = {approvedOn: doneOn, announcedOn: doneOn}
    await rounds.change(tx, round, {...days, announcementNumber: paperNumber}, 'announcement-corrected')
    await correctEarlierApproval(tx, deps, entry, facts)
    await archiveIssued(tx, deps, announcement, round.id, {on: doneOn})
  },
  async withdraw(tx, entry, reason) {
    const round = await rounds.locked(tx, entry.subjectId, null)
    if (round.state !== 'announced') throw conflict('appraisalRound.fromPaper.inUse')
    await withdrawEarlierApproval(tx, entry, reason)
    const none = {approvedOn: null, announcedOn: null, announcementNumber: null, decisionId: null}
    await rounds.change(tx, round, {...none, state: 'draft'}, 'announcement-corrected', {reason})
  },
  async follows(db, {subjectId}, t) {
    const round = await roundById(db, subjectId)
    return [{label: t('appraisalRound.one'), value: round ? t(`appraisalRound.state.${round.state}`) : null}]
  },
}
