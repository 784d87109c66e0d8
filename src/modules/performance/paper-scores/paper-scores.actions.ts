// Records total scores signed on paper as appraisal results. An official sees the result once it has a notification
// date or the round has been screened.
import {type Caller, can, type Deps, type NewRow, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import type {Table} from '#lib/tables'
import {isOwnFile, namedOfficials} from '#modules/personnel'
import {
  type ActedOn,
  isSamePerson,
  markFromPaper,
  type Paper,
  type PaperAct,
  type Typing,
  typingIn,
} from '#services/from-paper'
import type {About, Intake} from '#services/imports'
import {modulesOff} from '#services/settings'
import type {Day} from '#thai'
import {deleteReviews, sharesOfForm} from '../appraisal/appraisal.store.ts'
import {isFromPaper, resultSubject} from '../appraisal/appraisal.ts'
import {fileResults, unfileResult} from '../appraisal/file-results.actions.ts'
import {dropShares, formsOfRound, openRoundsAllTold} from '../appraisal/forms.store.ts'
import {termsOf} from '../appraisal/new-form.ts'
import {forms, results, shares as shareRecords} from '../appraisal/records.store.ts'
import {gradeOf} from '../appraisal/score.ts'
import {formatScore} from '../appraisal/share-card.page.ts'
import type {AppraisalRoundTable, AppraisalShareTable} from '../appraisal/tables.ts'
import {editableRound, keepsRound, mayEditRound, roundPower} from '../round/round.actions.ts'
import {rounds} from '../round/round.store.ts'
import {bandsOf, roundSubject} from '../round/round.ts'
import {isReferredTo, moveToldDay} from './paper-scores.store.ts'
import {paperScoresPath, scoresFormOf} from './paper-scores.ts'
import {checkScores, gradeProblems, type Scoring, scoringOf} from './score-rows.ts'

const announced = ['announced', 'open', 'told'] as const

/**
 * Returns the message key of the reason why a round cannot take scores yet, or null. The round must have ended and be
 * announced, because ratings follow from the announced bands.
 */
function whyNotScorable({state, endsOn}: AppraisalRoundTable, today: Day): string | null {
  if (!announced.some((each) => each === state)) return 'paperScores.problem.notAnnounced'
  return today < endsOn ? 'paperScores.problem.notOver' : null
}

/**
 * Checks that a round can take imported scores.
 * @throws Refusal conflict if it is not announced or has not ended.
 */
export function assertScorable(round: AppraisalRoundTable, today: Day): void {
  const why = whyNotScorable(round, today)
  if (why) throw conflict(why)
}

export async function scoresIntake({db, clock}: Deps, {ability}: Caller, {id = ''}: About): Promise<Intake> {
  const round = await rounds.require(db, ability, id, 'edit')
  assertScorable(round, clock.today())
  const href = paperScoresPath(id)
  return {
    office: {area: 'performance', unitId: round.unitId},
    from: {label: 'paperScores.form.upload.title', href},
    form: await scoresFormOf(db, round),
    take: async (_, table) => ({location: `${href}/${table.id}`}),
  }
}

function assertAfterEnd({endsOn}: AppraisalRoundTable, doneOn: Day): void {
  if (doneOn < endsOn) throw invalidField('doneOn', 'appraisal.problem.beforeEnd', {day: endsOn})
}

/** Recalculates a round's status and first release date from its appraisals. */
export async function followForms(tx: Tx, round: AppraisalRoundTable, verb: string, after: {count?: number} = {}) {
  const all = await formsOfRound(tx.db, round.id)
  const days = all.flatMap(({toldOn}) => toldOn ?? []).sort()
  const state = all.length === 0 ? 'announced' : days.length < all.length ? 'open' : 'told'
  await rounds.change(tx, round, {state, toldOn: days[0] ?? null}, verb, {after})
}

/**
 * Completes the open rounds whose results are all released. An appraisal removed with a merged or voided personnel file
 * may have been the last pending one.
 */
export async function followRemovedForms(tx: Tx): Promise<void> {
  for (const round of await openRoundsAllTold(tx.db)) await followForms(tx, round, 'scores-corrected')
  await tx.flush()
}

/** The empty superior columns of an imported result, whose appraiser and reviewers are unknown. */
const noSuperiors = {
  assessorId: null,
  assessorOffice: null,
  reviewerId: null,
  reviewerOffice: null,
  upperId: null,
  upperOffice: null,
}

/**
 * Returns who may sign a list of scores on paper, allowing for a list from the screening committee. If the list
 * includes the entering user's own score, the second person sees only that score for verification.
 */
async function scoresPower(typing: Typing, on: ActedOn, scored: {officialId: string; score: number | null}[]) {
  const scores = new Map(scored.map(({officialId, score}) => [officialId, score]))
  const listed = await namedOfficials(typing.db, [...scores.keys()])
  const facts = listed
    .filter((each) => isSamePerson(each, typing.actor))
    .map(({officialId}) => ({
      label: 'paperScores.ownScore',
      value: formatScore(scores.get(officialId) ?? null) ?? '',
      isPublic: true,
    }))
  return {...(await roundPower(typing, on, ['deputy-governor', 'head-of-office'])), listed, facts}
}

/**
 * The details of a signed list of scores. `doneOn` is the date on which officials were notified of their results, or
 * null if they have not been.
 */
type ScoresPaper = Omit<Paper, 'doneOn'> & {doneOn: Day | null}

/**
 * Imports every new or changed row of a score workbook.
 * @returns The number of rows imported.
 * @throws Refusal conflict if there are none.
 */
export async function recordScores(tx: Tx, deps: Deps, id: string, table: Table, paper: ScoresPaper): Promise<number> {
  const round = await editableRound(tx, id, ...announced)
  const {rows, scoring} = await checkScores(tx, deps.keys, round, table)
  const taken = rows.flatMap(({outcome, result}) => (result && outcome !== 'same' ? [result] : []))
  if (taken.length === 0) throw conflict('paperScores.problem.nothing')
  await recordResults(tx, deps, scoring, taken, paper)
  return taken.length
}

type Scored = {officialId: string; score: number}

/**
 * Prepares appraisal rounds to receive the scores of a list uploaded to a salary round. It locks the rounds, and
 * records scores only in those that accept them from this user now.
 */
export async function openForScores(tx: Tx, deps: Deps, roundIds: readonly string[]) {
  const scorings: Scoring[] = []
  const onForms = new Map<string, number | null>()
  for (const id of (await modulesOff(tx.db, tx.today)).includes('performance') ? [] : roundIds) {
    const round = await rounds.locked(tx, id, null)
    if (mayEditRound(tx.ability, round) && !whyNotScorable(round, tx.today)) scorings.push(await scoringOf(tx, round))
    for (const form of await formsOfRound(tx.db, id))
      if (can(tx.ability, 'read', resultSubject, form)) onForms.set(form.officialId, form.score)
  }
  const scoringFor = (officialId: string) => scorings.find(({obstacle}) => obstacle(officialId) === null)
  return {
    exists: scorings.length > 0,
    /**
     * Returns true if a round will import this official's score. An appraisal already scored in Mukda with the same
     * total is skipped, so it keeps its reviews and is released as usual.
     */
    takes(officialId: string, score: number) {
      const scoring = scoringFor(officialId)
      const form = scoring?.known.get(officialId)
      return scoring !== undefined && !(form?.score === score && !isFromPaper(form))
    },
    /** Returns the score in the official's appraisal, released or not, if the user may read it. */
    scoreOnForm: (officialId: string) => onForms.get(officialId) ?? null,
    /**
     * Validates a listed rating against its score, using the bands of the official's round, or `bands` if no round
     * accepts the official.
     */
    gradeProblem(officialId: string, ...[bands, score, written]: Parameters<typeof gradeProblems>) {
      const scoring = scoringFor(officialId)
      return gradeProblems(scoring ? bandsOf(scoring.round) : bands, score, written)[0]
    },
    async record(scores: Scored[], doneOn: Day | null) {
      for (const [scoring, own] of Map.groupBy(scores, ({officialId}) => scoringFor(officialId)))
        if (scoring) await recordResults(tx, deps, scoring, own, {doneOn, signer: null, paperNumber: null, scans: []})
    },
  }
}

/**
 * Closes the segments of an appraisal that receives an imported total, keeping their indicators, levels and
 * self-assessment.
 * @returns The IDs of the segments to delete, if the appraisal was never started.
 */
async function closeShares(tx: Tx, own: readonly AppraisalShareTable[]): Promise<string[]> {
  if (own.every(({state}) => state === 'agreeing')) return own.map(({id}) => id)
  for (const share of own) if (share.state !== 'scored') await shareRecords.update(tx, share, {state: 'scored'})
  return []
}

async function recordResults(tx: Tx, deps: Deps, scoring: Scoring, taken: Scored[], input: ScoresPaper) {
  const {round, people, known, shares} = scoring
  const paper = {...input, doneOn: input.doneOn ?? tx.today}
  assertAfterEnd(round, paper.doneOn)
  const on = {subjectId: round.id, unitId: round.unitId}
  await markFromPaper(tx, deps, 'appraisal-scores', on, paper, {
    power: await scoresPower(typingIn(tx, deps), on, taken),
  })
  const sharesByOfficial = Map.groupBy(shares, ({officialId}) => officialId)
  const dropped: string[] = []
  const added: NewRow<'appraisal'>[] = []
  for (const {officialId, score} of taken) {
    const before = known.get(officialId)
    const grade = gradeOf(score, bandsOf(round))
    const toldOn = input.doneOn ?? before?.toldOn ?? (round.screenedOn ? tx.today : null)
    const result = {score, grade, state: toldOn ? 'acknowledged' : 'reviewed', toldOn, scoredAt: tx.now} as const
    const person = people.get(officialId)
    if (before) {
      const own = sharesByOfficial.get(officialId) ?? []
      const unused = await closeShares(tx, own)
      dropped.push(...unused)
      const changes = {
        ...result,
        resultsScore: null,
        behaviourScore: null,
        ...(unused.length === own.length && noSuperiors),
      }
      await results.change(tx, await results.locked(tx, before.id, before.version), changes, 'recorded-from-paper')
    } else if (person) added.push({...termsOf(round, person), ...result, unitId: person.unitId})
  }
  await dropShares(tx.db, dropped)
  if (added.length > 0) await results.addAll(tx, added, 'recorded-from-paper')
  await followForms(tx, round, 'scores-recorded', {count: taken.length})
  await fileResults(tx, round)
}

/**
 * Withdraws an imported result, such as one recorded for the wrong person. An appraisal that had been started in Mukda
 * resumes.
 * @throws Refusal conflict if the result was not imported or other records depend on it.
 */
export async function withdrawScore(tx: Tx, {id, roundId}: {id: string; roundId: string}, reason: string) {
  const round = await editableRound(tx, roundId, ...announced)
  const form = await forms.lockForUpdate(tx, id, 'edit', null)
  if (await isOwnFile(tx, form.officialId)) throw forbidden()
  if (!isFromPaper(form)) throw conflict('paperScores.problem.notFromPaper')
  const own = await sharesOfForm(tx.db, id)
  if (own.length > 0) {
    // The total may have replaced scores that were given on screen. Their levels stay for the assessor to send again.
    const reopened = {state: 'under-way', scoredAt: null, scoredByName: null, onPaper: 0} as const
    const closedByTotal = own.filter(({scoredAt}) => scoredAt === null)
    for (const share of closedByTotal.length > 0 ? closedByTotal : own) await shareRecords.update(tx, share, reopened)
    await deleteReviews(tx.db, id)
    const unscored = {state: 'under-way', score: null, grade: null, scoredAt: null, toldOn: null} as const
    await results.change(tx, form, unscored, 'withdrawn', {reason})
  } else {
    if (await isReferredTo(tx.db, id)) throw conflict('paperScores.problem.inUse')
    await results.remove(tx, form, 'withdrawn', {before: {appraisalRoundId: roundId}, reason})
  }
  forms.tell(tx, form, 'withdrawn', {reason})
  await unfileResult(tx, round, form, reason)
  await followForms(tx, round, 'scores-corrected')
}

export const scoresRecorded: PaperAct = {
  label: 'paperScores.act',
  subject: roundSubject,
  power: async (typing, on) =>
    scoresPower(typing, on, (await formsOfRound(typing.db, on.subjectId)).filter(isFromPaper)),
  mayKeep: keepsRound,
  async correct(tx, entry, {doneOn}) {
    const round = await editableRound(tx, entry.subjectId, ...announced)
    assertAfterEnd(round, doneOn)
    await moveToldDay(tx.db, round.id, entry.doneOn, doneOn)
    await followForms(tx, round, 'scores-corrected')
  },
}
