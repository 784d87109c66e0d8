// Sets the indicators of an appraisal segment (share), and records how the official and the appraiser rate them.
import {type Action, assertVersionUnchanged, can, type ExtraEventFields, type Tx} from '#core'
import {conflict, forbidden, newId, notFound, pluckIds} from '#lib'
import {isOwnPersonnelFile} from '#modules/personnel'
import {formatWeight} from '../decimal.ts'
import {roundById} from '../round/round.store.ts'
import {parseRatingBands} from '../round/round.ts'
import {
  deleteAppraisalItems,
  deleteAppraisalReviews,
  findVisibleAppraisalSegment,
  insertAppraisalItems,
  listAppraisalItems,
  listAppraisalSegments,
  updateAppraisalItem,
} from './appraisal.store.ts'
import {appraisalSegmentSubject, appraisalSubject} from './appraisal.ts'
import {appraisalForms, appraisalResultEntity, appraisalSegments} from './records.store.ts'
import {calculateAppraisalPartScore, calculateAppraisalScores, findGradeForScore} from './score.ts'
import type {AppraisalItemTable, AppraisalSegmentTable, AppraisalTable} from './tables.ts'

export type AppraisalSegmentRef = {appraisalId: string; shareId: string}

/**
 * The input for a segment's indicators, in order, with weights that add up to 100%. `agreed` is true if the appraiser
 * finalises them.
 */
type IndicatorsInput = {
  indicators: Pick<AppraisalItemTable, 'name' | 'target' | 'weight'>[]
  agreed: boolean
  version: number
}

type LevelsInput = {
  levels: {id: string; level: number | null; note: string | null}[]
  comment: string | null
  finished: boolean
  version: number
}

type LockedShare = {form: AppraisalTable; share: AppraisalSegmentTable; items: AppraisalItemTable[]}

/**
 * Locks an appraisal and loads one of its segments for editing. The user needs permission for one of `actions`.
 * @throws Refusal not-found or forbidden; conflict if someone else changed the segment or it is already scored.
 */
async function lockShare(
  tx: Tx,
  {appraisalId, shareId}: AppraisalSegmentRef,
  version: number,
  ...actions: Action<'AppraisalShare'>[]
): Promise<LockedShare> {
  if (!(await findVisibleAppraisalSegment(tx.db, tx.ability, appraisalId, shareId))) throw notFound()
  const form = await appraisalForms.locked(tx, appraisalId, null)
  const share = (await listAppraisalSegments(tx.db, appraisalId)).find(({id}) => id === shareId)
  if (!share) throw notFound()
  if (!actions.some((action) => can(tx.ability, action, appraisalSegmentSubject, share))) throw forbidden()
  if (isFromPaper(tx, share) && (await isOwnPersonnelFile(tx, form.officialId))) throw forbidden()
  assertVersionUnchanged(share, version)
  if (share.state === 'scored') throw conflict('appraisal.problem.scored')
  return {form, share, items: await listAppraisalItems(tx.db, [shareId])}
}

/**
 * Returns true if the user is HR recording what the appraiser signed on the printed form. The audit trail marks such
 * entries as recorded from paper.
 */
const isFromPaper = ({ability}: Tx, share: AppraisalSegmentTable) =>
  !can(ability, 'assess', appraisalSegmentSubject, share) && can(ability, 'transcribe', appraisalSegmentSubject, share)

/**
 * Saves the indicators of a segment. The official and the appraiser can both edit them until the appraiser finalises
 * them; afterwards only the appraiser can. An indicator whose name is unchanged keeps its levels and notes.
 * @throws Refusal conflict if the official edits finalised indicators.
 */
export async function saveAppraisalIndicators(
  tx: Tx,
  place: AppraisalSegmentRef,
  {indicators, agreed, version}: IndicatorsInput,
): Promise<void> {
  const {form, share, items} = await lockShare(tx, place, version, 'assess', 'transcribe', 'self-assess')
  const fromPaper = isFromPaper(tx, share)
  const assesses = fromPaper || can(tx.ability, 'assess', appraisalSegmentSubject, share)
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
  if (old.length > 0) await deleteAppraisalItems(tx.db, pluckIds(old))
  await insertAppraisalItems(tx.db, rows)
  const state = share.state === 'agreeing' && agreed && assesses ? 'under-way' : share.state
  const textOf = (all: readonly Pick<AppraisalItemTable, 'name' | 'target' | 'weight'>[]) =>
    all.map(({name, target, weight}) => `${name}${target ? `: ${target}` : ''} (${formatWeight(weight)}%)`).join(', ')
  const before = textOf(old)
  const after = textOf(rows)
  const verb = state === share.state ? 'indicators-written' : `indicators-agreed${fromPaper ? '-on-paper' : ''}`
  await appraisalSegments.change(tx, share, {state}, verb, {
    ...appraisalEventOptions(form),
    ...(before !== after && {before: {indicators: before}, after: {indicators: after}}),
  })
}

/**
 * Returns the options that log an audit trail event under the appraisal instead of under its result. Users who may read
 * the appraisal but not its scores can then see the event.
 */
const appraisalEventOptions = ({unitId}: AppraisalTable) => ({subject: appraisalSubject, unitId})

/** Records how the official rates their own work. @throws Refusal conflict: the indicators are not settled yet */
export async function saveAppraisalSelfAssessment(
  tx: Tx,
  place: AppraisalSegmentRef,
  input: LevelsInput,
): Promise<void> {
  const {form, share} = await lockShare(tx, place, input.version, 'self-assess')
  if (share.state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
  for (const {id, level} of input.levels) await updateAppraisalItem(tx.db, id, {selfScore: level})
  const own = {selfComment: input.comment, selfAssessedAt: input.finished ? tx.now : null}
  await appraisalSegments.change(
    tx,
    share,
    own,
    input.finished ? 'self-assessed' : 'self-assessment-written',
    appraisalEventOptions(form),
  )
}

/**
 * Saves the appraiser's ratings for one segment (part of the period) of an appraisal. `finished` closes the segment.
 * Closing the last segment sends the appraisal to the reviewer.
 * @throws Refusal conflict if the indicators are not finalised, or if the segment is closed before its period ends.
 */
export async function scoreAppraisalSegment(tx: Tx, place: AppraisalSegmentRef, input: LevelsInput): Promise<void> {
  const {form, share, items} = await lockShare(tx, place, input.version, 'assess', 'transcribe')
  if (share.state === 'agreeing') throw conflict('appraisal.problem.notAgreed')
  if (input.finished && share.endsOn > tx.today) throw conflict('appraisal.problem.notOver')
  const levels = new Map(input.levels.map(({id, ...rating}) => [id, rating]))
  for (const [id, {level, note}] of levels) await updateAppraisalItem(tx.db, id, {score: level, note})
  const scored = items.map((item) => ({...item, score: levels.get(item.id)?.level ?? null}))
  const scores = {
    resultsScore: calculateAppraisalPartScore(scored.filter(({kind}) => kind === 'result')),
    behaviourScore: calculateAppraisalPartScore(scored.filter(({kind}) => kind === 'competency')),
  }
  const fromPaper = isFromPaper(tx, share)
  const ended = {scoredAt: tx.now, scoredByName: tx.actor.name, onPaper: fromPaper ? 1 : 0}
  const changes = {...scores, comment: input.comment, ...(input.finished ? {state: 'scored' as const, ...ended} : {})}
  const verb = input.finished ? `share-scored${fromPaper ? '-on-paper' : ''}` : 'scores-written'
  const after = {from: share.startsOn, to: share.endsOn, ...appraisalSegments.fieldsOf(scores)}
  await appraisalSegments.change(tx, share, changes, verb, {unitId: form.unitId, after})
  if (input.finished) await finaliseScoreIfComplete(tx, form)
}

/**
 * Calculates an appraisal's total score and rating, and passes it to the reviewer, if any. Does nothing until all its
 * segments (parts of the appraisal period) are scored.
 */
async function finaliseScoreIfComplete(tx: Tx, form: AppraisalTable): Promise<void> {
  const all = await listAppraisalSegments(tx.db, form.id)
  const scores = calculateAppraisalScores(all, form)
  const round = await roundById(tx.db, form.roundId)
  if (all.some(({state}) => state !== 'scored') || scores.score === null || !round) return
  const grade = findGradeForScore(scores.score, parseRatingBands(round))
  const hasReviewer = form.reviewerId !== null || form.reviewerOffice !== null
  const state = hasReviewer ? 'scored' : 'reviewed'
  await appraisalResultEntity.change(tx, form, {...scores, grade, scoredAt: tx.now, state}, 'scored')
}

/**
 * Reopens a scored segment. HR may reopen only a segment that it recorded from paper.
 * @throws Refusal conflict if the segment is not scored or the appraisal has been reviewed.
 */
export async function reopenAppraisalSegment(tx: Tx, {appraisalId, shareId}: AppraisalSegmentRef): Promise<void> {
  if (!(await findVisibleAppraisalSegment(tx.db, tx.ability, appraisalId, shareId))) throw notFound()
  const form = await appraisalForms.locked(tx, appraisalId, null)
  const share = (await listAppraisalSegments(tx.db, appraisalId)).find(({id}) => id === shareId)
  if (!share) throw notFound()
  tx.require(isFromPaper(tx, share) ? 'transcribe' : 'assess', appraisalSegmentSubject, share)
  if (share.state !== 'scored') throw conflict('appraisal.problem.notScored')
  if (form.state !== 'under-way' && form.state !== 'scored') throw conflict('appraisal.problem.reviewed')
  appraisalResultEntity.tell(tx, form, 'share-reopened', await resetAppraisalScores(tx, form, [share]))
}

/**
 * Reopens the given segments of an appraisal for scoring, and clears the appraisal's result and reviews. The level
 * given to each item is kept, for the appraiser to reconsider.
 * @returns The changed values, for the audit trail event.
 */
export async function resetAppraisalScores(
  tx: Tx,
  form: AppraisalTable,
  scored: readonly AppraisalSegmentTable[],
): Promise<ExtraEventFields> {
  await deleteAppraisalReviews(tx.db, form.id)
  for (const share of scored)
    await appraisalSegments.update(tx, share, {state: 'under-way', scoredAt: null, scoredByName: null, onPaper: 0})
  const none = {resultsScore: null, behaviourScore: null, score: null, grade: null, scoredAt: null}
  return appraisalResultEntity.update(tx, form, {...none, state: 'under-way'})
}
