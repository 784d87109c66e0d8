// Sets the indicators of an appraisal segment (share), and records how the official and the appraiser rate them.
import {type Action, assertUnchanged, can, type EventExtras, type Tx} from '#core'
import {conflict, forbidden, idsOf, newId, notFound} from '#lib'
import {isOwnFile} from '#modules/personnel'
import {formatWeight} from '../decimal.ts'
import {roundById} from '../round/round.store.ts'
import {bandsOf} from '../round/round.ts'
import {
  deleteItems,
  deleteReviews,
  insertItems,
  itemsOfShares,
  sharesOfForm,
  updateItem,
  visibleShare,
} from './appraisal.store.ts'
import {appraisalSubject, shareSubject} from './appraisal.ts'
import {forms, results, shares} from './records.store.ts'
import {gradeOf, partScore, scoresOf} from './score.ts'
import type {AppraisalItemTable, AppraisalShareTable, AppraisalTable} from './tables.ts'

export type Place = {appraisalId: string; shareId: string}

/**
 * The input for a segment's indicators, in order, with weights that add up to 100%. `agreed` is true if the appraiser
 * finalises them.
 */
type Indicators = {
  indicators: Pick<AppraisalItemTable, 'name' | 'target' | 'weight'>[]
  agreed: boolean
  version: number
}

type Levels = {
  levels: {id: string; level: number | null; note: string | null}[]
  comment: string | null
  finished: boolean
  version: number
}

type LockedShare = {form: AppraisalTable; share: AppraisalShareTable; items: AppraisalItemTable[]}

/**
 * Locks an appraisal and loads one of its segments for editing. The user needs permission for one of `actions`.
 * @throws Refusal not-found or forbidden; conflict if someone else changed the segment or it is already scored.
 */
async function lockShare(
  tx: Tx,
  {appraisalId, shareId}: Place,
  version: number,
  ...actions: Action<'AppraisalShare'>[]
): Promise<LockedShare> {
  if (!(await visibleShare(tx.db, tx.ability, appraisalId, shareId))) throw notFound()
  const form = await forms.locked(tx, appraisalId, null)
  const share = (await sharesOfForm(tx.db, appraisalId)).find(({id}) => id === shareId)
  if (!share) throw notFound()
  if (!actions.some((action) => can(tx.ability, action, shareSubject, share))) throw forbidden()
  if (isFromPaper(tx, share) && (await isOwnFile(tx, form.officialId))) throw forbidden()
  assertUnchanged(share, version)
  if (share.state === 'scored') throw conflict('appraisal.problem.scored')
  return {form, share, items: await itemsOfShares(tx.db, [shareId])}
}

/**
 * Returns true if the user is HR recording what the appraiser signed on the printed form. The audit trail marks such
 * entries as recorded from paper.
 */
const isFromPaper = ({ability}: Tx, share: AppraisalShareTable) =>
  !can(ability, 'assess', shareSubject, share) && can(ability, 'transcribe', shareSubject, share)

/**
 * Saves the indicators of a segment. The official and the appraiser can both edit them until the appraiser finalises
 * them; afterwards only the appraiser can. An indicator whose name is unchanged keeps its levels and notes.
 * @throws Refusal conflict if the official edits finalised indicators.
 */
export async function agreeIndicators(tx: Tx, place: Place, {indicators, agreed, version}: Indicators): Promise<void> {
  const {form, share, items} = await lockShare(tx, place, version, 'assess', 'transcribe', 'self-assess')
  const fromPaper = isFromPaper(tx, share)
  const assesses = fromPaper || can(tx.ability, 'assess', shareSubject, share)
  if (!assesses && share.state !== 'agreeing') throw conflict('appraisal.problem.settled')
  const old = items.filter(({kind}) => kind === 'result')
  const rows = indicators.map((indicator, at): AppraisalItemTable => {
    const same = old.find(({name}) => name === indicator.name)
    return {
      id: newId(),
      shareId: share.id,
      kind: 'result',
      number: at + 1,
      indicatorId: same?.indicatorId ?? null,
      ...indicator,
      expected: null,
      selfScore: same?.selfScore ?? null,
      score: same?.score ?? null,
      note: same?.note ?? null,
    }
  })
  if (old.length > 0) await deleteItems(tx.db, idsOf(old))
  await insertItems(tx.db, rows)
  const state = share.state === 'agreeing' && agreed && assesses ? 'under-way' : share.state
  const textOf = (all: readonly Pick<AppraisalItemTable, 'name' | 'target' | 'weight'>[]) =>
    all.map(({name, target, weight}) => `${name}${target ? `: ${target}` : ''} (${formatWeight(weight)}%)`).join(', ')
  const before = textOf(old)
  const after = textOf(rows)
  const verb = state === share.state ? 'indicators-written' : `indicators-agreed${fromPaper ? '-on-paper' : ''}`
  await shares.change(tx, share, {state}, verb, {
    ...aboutForm(form),
    ...(before !== after && {before: {indicators: before}, after: {indicators: after}}),
  })
}

/**
 * Returns the event options that put an event in the appraisal's history, which more people may read than the result's
 * history.
 */
const aboutForm = ({unitId}: AppraisalTable) => ({subject: appraisalSubject, unitId})

/** Records how the official rates their own work. @throws Refusal conflict: the indicators are not settled yet */
export async function assessOneself(tx: Tx, place: Place, input: Levels): Promise<void> {
  const {form, share} = await lockShare(tx, place, input.version, 'self-assess')
  if (share.state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
  for (const {id, level} of input.levels) await updateItem(tx.db, id, {selfScore: level})
  const own = {selfComment: input.comment, selfAssessedAt: input.finished ? tx.now : null}
  await shares.change(tx, share, own, input.finished ? 'self-assessed' : 'self-assessment-written', aboutForm(form))
}

/**
 * Records the appraiser's levels for a segment. `finished` closes the segment, and closing the last one sends the
 * appraisal to the reviewer.
 * @throws Refusal conflict if the indicators are not finalised or the segment's period has not ended.
 */
export async function scoreShare(tx: Tx, place: Place, input: Levels): Promise<void> {
  const {form, share, items} = await lockShare(tx, place, input.version, 'assess', 'transcribe')
  if (share.state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
  if (input.finished && share.endsOn > tx.today) throw conflict('appraisal.problem.notOver')
  const levels = new Map(input.levels.map(({id, ...rating}) => [id, rating]))
  for (const [id, {level, note}] of levels) await updateItem(tx.db, id, {score: level, note})
  const scored = items.map((item) => ({...item, score: levels.get(item.id)?.level ?? null}))
  const scores = {
    resultsScore: partScore(scored.filter(({kind}) => kind === 'result')),
    behaviourScore: partScore(scored.filter(({kind}) => kind === 'competency')),
  }
  const fromPaper = isFromPaper(tx, share)
  const ended = {scoredAt: tx.now, scoredByName: tx.actor.name, onPaper: fromPaper ? 1 : 0}
  const changes = {...scores, comment: input.comment, ...(input.finished ? {state: 'scored' as const, ...ended} : {})}
  const verb = input.finished ? `share-scored${fromPaper ? '-on-paper' : ''}` : 'scores-written'
  const after = {from: share.startsOn, to: share.endsOn, ...shares.fieldsOf(scores)}
  await shares.change(tx, share, changes, verb, {unitId: form.unitId, after})
  if (input.finished) await settleForm(tx, form)
}

/** Once every segment is scored, calculates the appraisal's score and rating and passes it to the reviewer. */
async function settleForm(tx: Tx, form: AppraisalTable): Promise<void> {
  const all = await sharesOfForm(tx.db, form.id)
  const scores = scoresOf(all, form)
  const round = await roundById(tx.db, form.roundId)
  if (all.some(({state}) => state !== 'scored') || scores.score === null || !round) return
  const grade = gradeOf(scores.score, bandsOf(round))
  const hasReviewer = form.reviewerId !== null || form.reviewerOffice !== null
  const state = hasReviewer ? 'scored' : 'reviewed'
  await results.change(tx, form, {...scores, grade, scoredAt: tx.now, state}, 'scored')
}

/**
 * Reopens a scored segment. HR may reopen only a segment that it recorded from paper.
 * @throws Refusal conflict if the segment is not scored or the appraisal has been reviewed.
 */
export async function reopenShare(tx: Tx, {appraisalId, shareId}: Place): Promise<void> {
  if (!(await visibleShare(tx.db, tx.ability, appraisalId, shareId))) throw notFound()
  const form = await forms.locked(tx, appraisalId, null)
  const share = (await sharesOfForm(tx.db, appraisalId)).find(({id}) => id === shareId)
  if (!share) throw notFound()
  tx.require(isFromPaper(tx, share) ? 'transcribe' : 'assess', shareSubject, share)
  if (share.state !== 'scored') throw conflict('appraisal.problem.notScored')
  if (form.state !== 'under-way' && form.state !== 'scored') throw conflict('appraisal.problem.reviewed')
  results.tell(tx, form, 'share-reopened', await takeBack(tx, form, [share]))
}

/**
 * Reopens scored segments, and clears the appraisal's result and reviews. The levels are kept for the appraiser to
 * reconsider.
 * @returns The changed values, for the audit trail event.
 */
export async function takeBack(
  tx: Tx,
  form: AppraisalTable,
  scored: readonly AppraisalShareTable[],
): Promise<EventExtras> {
  await deleteReviews(tx.db, form.id)
  for (const share of scored)
    await shares.update(tx, share, {state: 'under-way', scoredAt: null, scoredByName: null, onPaper: 0})
  const none = {resultsScore: null, behaviourScore: null, score: null, grade: null, scoredAt: null}
  return results.update(tx, form, {...none, state: 'under-way'})
}
