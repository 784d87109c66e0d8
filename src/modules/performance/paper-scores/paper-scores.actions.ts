// A signed total becomes the result of a form. Officials see it once it was told to them, or the round is screened.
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

/** Grades follow from the announced bands. */
function whyNotScorable({state, endsOn}: AppraisalRoundTable, today: Day): string | null {
  if (!announced.some((each) => each === state)) return 'paperScores.problem.notAnnounced'
  return today < endsOn ? 'paperScores.problem.notOver' : null
}

/** @throws Refusal conflict */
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

/** Brings the round's state and first day of telling in line with its forms. */
export async function followForms(tx: Tx, round: AppraisalRoundTable, verb: string, after: {count?: number} = {}) {
  const all = await formsOfRound(tx.db, round.id)
  const days = all.flatMap(({toldOn}) => toldOn ?? []).sort()
  const state = all.length === 0 ? 'announced' : days.length < all.length ? 'open' : 'told'
  await rounds.change(tx, round, {state, toldOn: days[0] ?? null}, verb, {after})
}

/** A form that went with a merged or voided file may have been the last one that its round waited for. */
export async function followRemovedForms(tx: Tx): Promise<void> {
  for (const round of await openRoundsAllTold(tx.db)) await followForms(tx, round, 'scores-corrected')
  await tx.flush()
}

/** Who assessed and reviewed on paper is not known. */
const noSuperiors = {
  assessorId: null,
  assessorOffice: null,
  reviewerId: null,
  reviewerOffice: null,
  upperId: null,
  upperOffice: null,
}

/** A list may also come from the screening committee. A second person sees only the score that he has to compare. */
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

/** `doneOn` is the day on which the results were told, or null if the officials do not know them yet. */
type ScoresPaper = Omit<Paper, 'doneOn'> & {doneOn: Day | null}

/** Takes every row that is new or changed. @returns how many @throws Refusal conflict: there is none */
export async function recordScores(tx: Tx, deps: Deps, id: string, table: Table, paper: ScoresPaper): Promise<number> {
  const round = await editableRound(tx, id, ...announced)
  const {rows, scoring} = await checkScores(tx, deps.keys, round, table)
  const taken = rows.flatMap(({outcome, result}) => (result && outcome !== 'same' ? [result] : []))
  if (taken.length === 0) throw conflict('paperScores.problem.nothing')
  await recordResults(tx, deps, scoring, taken, paper)
  return taken.length
}

type Scored = {officialId: string; score: number}

/** For a list that is sent to a salary round. Locks those of these rounds that take results from the sender now. */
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
    /** A form that its assessor gave the same total keeps its reviews, and is released as usual. */
    takes(officialId: string, score: number) {
      const scoring = scoringFor(officialId)
      const form = scoring?.known.get(officialId)
      return scoring !== undefined && !(form?.score === score && !isFromPaper(form))
    },
    /** Released or not, if the sender may read it. */
    scoreOnForm: (officialId: string) => onForms.get(officialId) ?? null,
    /** `bands` hold for whoever is taken by no round. */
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
 * Closes the shares of a form that gets a signed total. Agreed indicators, levels and a self-assessment stay on it.
 * @returns the shares to drop, which are those of a form that was never begun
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

/** For a result that was recorded for the wrong person. A form that was begun goes on. @throws Refusal conflict */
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
