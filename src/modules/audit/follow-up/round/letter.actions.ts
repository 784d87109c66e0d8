// Records, corrects and withdraws the signed letters of a round. A sent letter is a follow-up of each of its findings.

import {type Deps, hasChangedFields, type Reader, type ReasonOnlyInput, type Tx, translator} from '#core'
import {conflict, invalid, orNotFound, type Problem, pluckIds, readJson} from '#lib'
import {archiveCorrectedLetter, archiveSignedDocument} from '#services/documents'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {type LetterBatchInput, numberLetters} from '../../letter-batch.ts'
import {findings} from '../finding/finding.store.ts'
import {lockFindingForFollowUp, saveFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {listEffectiveFollowUps} from '../finding/follow-up/follow-up.store.ts'
import {followUpWithdrawal} from '../finding/follow-up/follow-up.withdrawal.actions.ts'
import type {FindingTable} from '../finding/tables.ts'
import {followUpLetter} from './letter.paper.ts'
import {findPrintedReplyTable} from './reply-table.store.ts'
import {assertRoundOpen, lockOpenRound, removeUnsentLetters} from './round.actions.ts'
import {
  findRoundLetter,
  listOpenOrOwingFindings,
  listRoundLetters,
  loadRoundProgress,
  type RoundLetter,
  type RoundProgress,
} from './round.store.ts'
import {type FollowUpLetterTable, followUpLetters, followUpRounds, formatQuarter, type Quarter} from './round.ts'

const t = translator('th')

const describeFollowUp = (round: Quarter, {remindsId}: FollowUpLetterTable, letter: string) =>
  t(remindsId ? 'followUpRound.step.reminder' : 'followUpRound.step.letter', {quarter: formatQuarter(round, t), letter})

/** A letter only asks for a report, so it leaves the finding's status as it is. */
function saveLetterStep(tx: Tx, finding: FindingTable, step: {onDay: Day; words: string}): Promise<string> {
  const isLatest = step.onDay > (finding.lastFollowedUpOn ?? '')
  return saveFollowUp(tx, finding, 'followed-up', step, isLatest ? {lastFollowedUpOn: step.onDay} : {})
}

/** A letter that is entered late cannot have listed the findings that came after its date. */
const listFindingsKnownOn = ({findings}: RoundLetter, day: Day) =>
  findings.filter(({issuedOn, reportDecidedOn}) => (issuedOn ?? '') <= day && (reportDecidedOn ?? '') <= day)

/** Checks a letter's date against today, its due date, its findings and the agency's other letters in the round. */
export function validateLetterDate(round: RoundProgress, letter: RoundLetter, sentOn: Day, today: Day): Problem[] {
  const {id, remindsId, dueOn, agencyName: agency} = letter
  const others = round.letters.filter((each) => (each.remindsId ?? each.id) === (remindsId ?? id) && each.id !== id)
  const crossed = others.find((each) => each.sentOn && (each.id < id ? each.sentOn > sentOn : each.sentOn < sentOn))
  const problem = (key: string, day: Day | null = null) => [
    buildFieldError('sentOn', `followUpRound.problem.${key}`, {agency, day: day ?? ''}),
  ]
  if (sentOn > today) return [buildFieldError('sentOn', 'audit.problem.notYet')]
  if (sentOn > dueOn) return problem(letter.sentOn ? 'afterStatedDue' : 'afterDue', dueOn)
  if (crossed) return problem('outOfOrder', crossed.sentOn)
  return listFindingsKnownOn(letter, sentOn).length === 0 ? problem('beforeFindings') : []
}

/**
 * Records the signed letters `letterIds`, except those that the input leaves for later.
 * @returns the recorded letters with their numbers
 * @throws Refusal conflict: a letter is no longer unsent; forbidden: the auditor is impaired; invalid
 */
export async function sendFollowUpLetters(
  tx: Tx,
  deps: Deps,
  roundId: string,
  letterIds: readonly string[],
  input: LetterBatchInput & {sentOn: Day},
) {
  const round = await lockOpenRound(tx, roundId, null)
  const {sentOn} = input
  const {unitId} = round
  const letters = round.unsent.filter(({id}) => letterIds.includes(id))
  if (letters.length === 0 || letters.length !== letterIds.length) throw conflict('refusal.changed')
  const numbered = numberLetters(letters, input)
  const problems = numbered.flatMap((letter) => validateLetterDate(round, letter, sentOn, tx.today))
  if (problems.length > 0) throw invalid(problems.slice(0, 1))
  const then = await loadRoundProgress(tx.db, round, sentOn)
  const listFindingIdsOnDate = (letter: RoundLetter) =>
    pluckIds(listFindingsKnownOn(then.unsent.find(({id}) => id === letter.id) ?? letter, sentOn))
  for (const {number, signed, ...letter} of numbered) {
    const {id, agencyId, dueOn} = letter
    const findingIds = (await findPrintedReplyTable(tx.db, id, sentOn))?.findingIds ?? listFindingIdsOnDate(letter)
    const step = {onDay: sentOn, words: describeFollowUp(round, letter, number)}
    const followUpIds: string[] = []
    for (const row of (await listOpenOrOwingFindings(tx.db, unitId)).filter((each) => findingIds.includes(each.id)))
      followUpIds.push(await saveLetterStep(tx, await lockFindingForFollowUp(tx, row.id, 'follow-up', null), step))
    const lists = {findingIds: JSON.stringify(findingIds), followUpIds: JSON.stringify(followUpIds)}
    const changes = {agencyId, dueOn, letter: number, sentOn, ...lists}
    await followUpLetters.change(tx, await followUpLetters.locked(tx, id, null), changes, 'letter-sent', {unitId})
    const record = {subject: 'FollowUpRound', subjectId: roundId, unitId}
    await archiveSignedDocument(tx, deps, followUpLetter, {subjectId: id, record, on: sentOn, isAnew: true}, signed)
  }
  return numbered
}

/** Withdraws the follow-up steps of a letter that still count. @returns the IDs of their findings */
async function withdrawLetterSteps(tx: Tx, deps: Deps, letter: RoundLetter, reason: string): Promise<string[]> {
  const stepIds = letter.followUpIds ? readJson(letter.followUpIds) : []
  const findingIds: string[] = []
  for (const {id: parentId} of letter.findings) {
    const step = (await listEffectiveFollowUps(tx.db, parentId)).find(({id}) => stepIds.includes(id))
    if (!step) continue
    await followUpWithdrawal.run(tx, deps, {id: step.id, parentId, version: null}, {reason, dueOn: null})
    findingIds.push(parentId)
  }
  return findingIds
}

const lockRound = (tx: Tx, id: string) => followUpRounds.lockForUpdate(tx, id, 'edit', null)

/** @throws Refusal conflict */
function assertLetterSent(_db: Reader, {sentOn}: FollowUpLetterTable): void {
  if (!sentOn) throw conflict('agencyLetter.problem.notSent')
}

/** Corrects a sent letter's number and date, in its archived copy and in the follow-up of its findings. */
export const followUpLetterCorrection = followUpLetters.correction({
  parent: lockRound,
  guard: assertLetterSent,
  async apply(tx, row, {reason, ...input}: {letter: string; sentOn: Day} & ReasonOnlyInput, {deps}) {
    const {round, letter} = orNotFound(await findRoundLetter(tx.db, row.id, tx.today))
    const {sentOn} = input
    if (!hasChangedFields(row, input)) throw conflict('followUp.problem.nothingCorrected')
    const problems = validateLetterDate(round, letter, sentOn, tx.today)
    if (problems.length > 0) throw invalid(problems)
    const step = {onDay: sentOn, words: describeFollowUp(round, row, input.letter)}
    const followUpIds = await Array.fromAsync(await withdrawLetterSteps(tx, deps, letter, reason), async (id) =>
      saveLetterStep(tx, await findings.locked(tx, id, null), step),
    )
    const changes = {...input, followUpIds: JSON.stringify(followUpIds)}
    await followUpLetters.change(tx, row, changes, 'letter-corrected', {unitId: round.unitId, reason})
    await archiveCorrectedLetter(tx, deps, followUpLetter, row.id, {...input, reason})
  },
})

/**
 * Makes a letter that was recorded by mistake a draft again. Its archived copy is kept as an earlier version.
 * @throws Refusal conflict: the letter is unsent, a later reminder has been sent, or the round has ended
 */
export const followUpLetterWithdrawal = followUpLetters.withdrawal({
  parent: lockRound,
  async guard(db, row) {
    assertLetterSent(db, row)
    const {id, roundId, remindsId} = row
    const reminders = (await listRoundLetters(db, roundId)).filter((each) => each.remindsId === (remindsId ?? id))
    if (reminders.some((each) => each.sentOn && each.id > id)) throw conflict('followUpRound.problem.reminded')
  },
  async apply(tx, row, {reason}: ReasonOnlyInput, {deps}) {
    const {round, letter} = orNotFound(await findRoundLetter(tx.db, row.id, tx.today))
    assertRoundOpen(round)
    await withdrawLetterSteps(tx, deps, letter, reason)
    await removeUnsentLetters(tx, round, ({remindsId}) => remindsId === (row.remindsId ?? row.id))
    const unsent = {letter: null, sentOn: null, findingIds: null, followUpIds: null}
    const changes = {...unsent, ...(row.remindsId === null && {dueOn: null})}
    await followUpLetters.change(tx, row, changes, 'letter-withdrawn', {unitId: round.unitId, reason})
  },
})

/** @throws Refusal conflict: the letter has been sent, or the round has ended */
export async function discardFollowUpLetter(tx: Tx, roundId: string, id: string): Promise<void> {
  const round = await lockOpenRound(tx, roundId, null)
  if (!pluckIds(round.unsent).includes(id)) throw conflict('refusal.changed')
  await removeUnsentLetters(tx, round, (letter) => letter.id === id)
}
