// What is done at one item: its answer, an action for its gap, and both as a new year takes them over.

import {type Deps, type Tx, translator} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem, readJson} from '#lib'
import {copyFiles, filesOfRecord} from '#services/files'
import type {Day} from '#thai'
import {evidence, evidenceOf, items} from '../duty.store.ts'
import {evidenceSubject, type ItemTable} from '../duty.ts'
import {addEvidence} from '../evidence/evidence.actions.ts'
import {drawLive} from '../evidence/live.ts'
import {addItem, finishItem, lockItem, reopenItem, waiveItem} from '../item/item.actions.ts'
import type {DutyKindHooks} from '../work-of-kind.ts'
import {answers, assessments, standingById, standingsOf} from './pmqa.store.ts'
import {answerParts, type Claims, hasReached, pageLimits, printedLineCount, profileParts, type Texts} from './pmqa.ts'
import {type Criterion, gapOf, type Standing} from './standing.ts'

const thai = translator('th')

/** @throws Refusal not-found: the item is none that is scored */
export function criterionIn({asked}: Standing, itemId: string): Criterion {
  return orNotFound(asked.find(({item}) => item.id === itemId))
}

/** In place of a piece of evidence: a check point is met, and its evidence is to come. */
export const bare = 'bare'
export const pageChoice = (page: string): string => `page:${page}`

/** `field`: where a problem with it is told. `by`: the id of evidence, an offered page, or `bare`. */
type Claim = {point: string; field: string; by: string}
export type NewAnswer = Texts & {ties: string[]; claims: Claim[]; done: boolean; version: number}

/** What is wrong with the texts together. */
export function textProblems(input: Partial<Texts>, done: boolean): Problem[] {
  const lines = answerParts.map((part) => printedLineCount([input[part] ?? null]))
  const all = lines.reduce((sum, each) => sum + each)
  const values = {lines: all, most: pageLimits.lines, letters: (all - pageLimits.lines) * pageLimits.letters}
  return answerParts.flatMap((field, at): Problem[] => {
    if (all > pageLimits.lines && at === lines.indexOf(Math.max(...lines)))
      return [{field, message: {key: 'pmqa.problem.tooLong', values}}]
    return done && !input[field] ? [{field, message: {key: 'pmqa.problem.partMissing'}}] : []
  })
}

async function evidenceFor(tx: Tx, deps: Deps, criterion: Criterion, fiscalYear: number, {field, by}: Claim) {
  if (by === bare) return ''
  if (criterion.evidence.some(({id}) => id === by)) return by
  const live = {form: 'page', page: criterion.pages.find((page) => pageChoice(page) === by) ?? '', fiscalYear} as const
  if (!(await drawLive(deps, tx.db, criterion.item.unitId, live)))
    throw invalidField(field, 'pmqa.problem.evidenceGone')
  return addEvidence(tx, deps, criterion.item.id, live)
}

/** An offered live page that is chosen for a check point becomes the item's evidence. @throws Refusal */
export async function writeAnswer(tx: Tx, deps: Deps, itemId: string, input: NewAnswer): Promise<void> {
  const {dutyId, unitId, state} = await lockItem(tx, itemId, 'answer')
  const standing = await standingById(tx.db, dutyId)
  const criterion = criterionIn(standing, itemId)
  if (hasReached(standing.stage, 'reviewed')) throw conflict('pmqa.problem.reviewed')
  if ((criterion.answer?.version ?? 0) !== input.version) throw conflict('refusal.changed')
  const problems = textProblems(input, input.done)
  if (problems.length > 0) throw invalid(problems)
  // While the form hides the check points, their claims stay for the day when the list is confirmed.
  const isHidden = !standing.computed && input.claims.length === 0
  const claims: Claims = isHidden ? readJson(criterion.answer?.claims ?? '{}') : {}
  for (const claim of input.claims)
    claims[claim.point] = await evidenceFor(tx, deps, criterion, standing.duty.fiscalYear, claim)
  const {approach, deployment, outcome} = input
  const payload = {approach, deployment, outcome, ties: JSON.stringify(input.ties), claims: JSON.stringify(claims)}
  await answers.put(tx, criterion.answer, {itemId, dutyId, unitId, ...payload}, 'pmqa-answered')
  if (input.done && state !== 'done') await finishItem(tx, itemId)
  if (!input.done && state === 'done') await reopenItem(tx, itemId)
}

export type Gap = {opportunity: string; action: string; ownerId: string; dueOn: Day}

/** The action is an item of the year, and is followed up as any other. @returns its id. @throws Refusal */
export async function planGap(tx: Tx, itemId: string, {opportunity, action, ownerId, dueOn}: Gap): Promise<string> {
  const {dutyId, code} = await lockItem(tx, itemId, 'edit')
  criterionIn(await standingById(tx.db, dutyId), itemId)
  const demands = [thai('pmqa.closes', {code, opportunity: opportunity.replaceAll('\n', ' ')})]
  const id = await addItem(tx, dutyId, {title: action, demands, ownerId, dueOn})
  await items.update(tx, await items.locked(tx, id, null), {more: JSON.stringify({gap: code})})
  return id
}

/** An action that is not done moves on with its own day and its evidence so far; one that is settled stays behind. */
async function carryOn(tx: Tx, {keys}: Deps, from: ItemTable, to: ItemTable, year: number): Promise<void> {
  if (from.state !== 'open') return items.remove(tx, to, 'pmqa-settled')
  await items.change(tx, to, {dueOn: from.dueOn})
  for (const {id, form, title, url, page, fiscalYear, onDay, withdrawnOn} of await evidenceOf(
    tx.db,
    'itemId',
    from.id,
  )) {
    if (withdrawnOn !== null) continue
    const copy = {form, title, url, page, fiscalYear, onDay, itemId: to.id, dutyId: to.dutyId}
    const owner = {subject: evidenceSubject, subjectId: await evidence.add(tx, copy, 'evidenced'), unitId: to.unitId}
    await copyFiles(tx, keys, await filesOfRecord(tx.db, evidenceSubject, id), owner)
  }
  await waiveItem(tx, from.id, null, thai('pmqa.carried', {year}))
}

/** Last year's profile and answers are drafts: no check point counts before it has this year's evidence. */
export const copyYear: NonNullable<DutyKindHooks['copy']> = async (tx, years, pairs, deps) => {
  const [last] = await standingsOf(tx.db, [years.from])
  const ofYear = {dutyId: years.to.id, unitId: years.to.unitId}
  const profile = Object.fromEntries(profileParts.map((part) => [part, last?.assessment?.[part] ?? null]))
  if (last?.assessment) await assessments.add(tx, {...ofYear, ...profile, state: 'profile', staff: '[]'}, 'pmqa-copied')
  const copies = pairs.flatMap(({from, to}) => {
    const answer = last?.asked.find(({item}) => item.id === from.id)?.answer
    if (!answer) return []
    const {approach, deployment, outcome, ties} = answer
    const claims = JSON.stringify(Object.fromEntries(Object.keys(readJson(answer.claims)).map((point) => [point, ''])))
    return [{...ofYear, itemId: to.id, approach, deployment, outcome, ties, claims}]
  })
  await answers.addAll(tx, copies, 'pmqa-copied')
  for (const {from, to} of pairs) if (gapOf(from)) await carryOn(tx, deps, from, to, years.to.fiscalYear)
}
