import {assertVersionUnchanged, hasChangedFields, type Tx} from '#core'
import {conflict, invalid, notFound, orNotFound, type Problem, Refusal} from '#lib'
import {requireStandardsEdition} from '../standard/standard.ts'
import type {PracticeScoreInput} from './assessment.fields.ts'
import {assessments} from './assessment.store.ts'
import {isOpenForScoring} from './assessment.ts'
import {practiceScores, saveDraftScores, scoresOfAssessments} from './practice-score.store.ts'
import {findScoreFieldRequiredForDraft, listEditionPractices, scoreFingerprint} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

/**
 * Locks an assessment that is being scored. @throws Refusal not-found; forbidden; conflict when nothing is being scored
 */
async function lockForScoring(tx: Tx, id: string): Promise<QualityAssessmentTable> {
  const row = await assessments.lockForUpdate(tx, id, 'score', null)
  if (!isOpenForScoring(row)) throw conflict('assessment.problem.notScoring')
  return row
}

const recordedByColumns = ({now, actor}: Tx) => ({recordedAt: now, recordedByName: actor.name})

/**
 * Loads the score row of a practice and checks its version. The assessment must already be locked.
 * @throws Refusal not-found; conflict
 */
async function requireScoreRow(tx: Tx, id: string, practice: string, version: number): Promise<PracticeScoreTable> {
  const row = (await scoresOfAssessments(tx.db, [id])).find((each) => each.practice === practice)
  if (!row) throw notFound()
  assertVersionUnchanged(row, version)
  return row
}

export async function savePracticeScore(tx: Tx, id: string, practice: string, text: PracticeScoreInput): Promise<void> {
  await lockForScoring(tx, id)
  const {version, ...input} = text
  const row = await requireScoreRow(tx, id, practice, version)
  await practiceScores.change(tx, row, {...input, ...recordedByColumns(tx)}, 'scored')
}

/**
 * A submitted row of the score table. `seen` is the fingerprint of the values that the form showed (see
 * `scoreFingerprint`).
 */
type ScoreEntry = {practice: string; score: string | null; reason: string | null; seen: string}

const formatScoreEntry = ({practice, score, reason}: Omit<ScoreEntry, 'seen'>) =>
  `${practice}: ${score ?? '-'}${reason === null ? '' : ` (${reason})`}`

/**
 * Writes many scores at once, but only those that were changed. @throws Refusal invalid at each line that somebody else
 * changed meanwhile
 */
export async function savePracticeScores(tx: Tx, id: string, items: readonly ScoreEntry[]): Promise<void> {
  const assessment = await lockForScoring(tx, id)
  const rows = new Map((await scoresOfAssessments(tx.db, [id])).map((row) => [row.practice, row]))
  const problems: Problem[] = []
  const before: string[] = []
  const after: string[] = []
  for (const {practice, seen, ...input} of items) {
    const row = rows.get(practice)
    const version = Number.parseInt(seen, 10)
    if (!row || !hasChangedFields(row, input) || scoreFingerprint({...input, version}) === seen) continue
    if (row.version !== version) {
      const values = {score: row.score ?? '-', name: row.recordedByName}
      problems.push({field: `score-${practice}`, message: {key: 'assessment.problem.scoredMeanwhile', values}})
      continue
    }
    await practiceScores.update(tx, row, {...input, ...recordedByColumns(tx)})
    before.push(formatScoreEntry(row))
    after.push(formatScoreEntry({practice, ...input}))
  }
  if (problems.length > 0) throw invalid(problems)
  if (after.length > 0) assessments.tell(tx, assessment, 'scored', {before: {scores: before}, after: {scores: after}})
}

/**
 * Sends the draft to the audit unit for its answers.
 * @throws Refusal conflict when a score is missing, or a low score has no gap or remedy
 */
export async function sendAssessmentDraft(tx: Tx, id: string, version: number): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'conclude', version)
  if (row.state !== 'scoring' || row.kind === 'self') throw conflict('assessment.problem.state')
  const rows = await scoresOfAssessments(tx.db, [id])
  if (rows.some(({score}) => score === null)) throw conflict('assessment.problem.incomplete')
  const {scale} = requireStandardsEdition(row.edition)
  const codes = rows.filter((each) => findScoreFieldRequiredForDraft(each, scale)).map(({practice}) => practice)
  if (codes.length > 0)
    throw new Refusal('conflict', {key: 'assessment.problem.lowWithoutGap', values: {codes: codes.sort().join(', ')}})
  await saveDraftScores(tx.db, id)
  await assessments.change(tx, row, {state: 'answering'}, 'draft-sent')
}

async function lockForAnswering(tx: Tx, id: string): Promise<QualityAssessmentTable> {
  const row = await assessments.lockForUpdate(tx, id, 'answer', null)
  if (row.state !== 'answering') throw conflict('assessment.problem.notAnswering')
  return row
}

export async function respondToPracticeScore(
  tx: Tx,
  id: string,
  practice: string,
  {answer, version}: {answer: string | null; version: number},
): Promise<void> {
  await lockForAnswering(tx, id)
  const row = await requireScoreRow(tx, id, practice, version)
  await practiceScores.change(tx, row, {answer, answeredByName: answer && tx.actor.name}, 'answered')
}

/**
 * Sends the audit unit's responses to the draft results back to the assessors. The unit is taken to accept every score
 * to which it did not respond.
 */
export async function submitResponsesToAssessors(tx: Tx, id: string): Promise<void> {
  const row = await lockForAnswering(tx, id)
  await assessments.change(tx, row, {state: 'finalising'}, 'answers-returned')
}

/**
 * Finds a practice by its code in the assessment's edition of the standards.
 * @throws Refusal not-found
 */
export function requirePractice({edition: id}: QualityAssessmentTable, code: string) {
  return orNotFound(listEditionPractices(requireStandardsEdition(id)).find(({practice}) => practice.code === code))
}
