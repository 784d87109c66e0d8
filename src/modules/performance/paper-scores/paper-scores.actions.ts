// Records total scores signed on paper as appraisal results. An official sees the result once it has a notification
// date or the round has been screened.
import {type Caller, can, type Deps, type NewRow, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import type {ParsedTable} from '#lib/tables'
import {isOwnPersonnelFile, listOfficialIdsAndNames} from '#modules/personnel'
import type {ImportHandler, ImportParameters} from '#services/imports'
import {listDisabledModules} from '#services/settings'
import {
  buildSignerCheckContext,
  isSamePerson,
  type PaperEntryTarget,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
  type SignerCheckContext,
} from '#services/signatures'
import type {Day} from '#thai'
import {deleteAppraisalReviews, listAppraisalSegments} from '../appraisal/appraisal.store.ts'
import {appraisalResultSubject, isImportedAppraisal} from '../appraisal/appraisal.ts'
import {addResultsToPersonnelFiles, removeResultFromPersonnelFile} from '../appraisal/file-results.actions.ts'
import {deleteAppraisalSegments, listFullyReleasedOpenRounds, listRoundAppraisals} from '../appraisal/forms.store.ts'
import {buildAppraisalPositionAndWeights} from '../appraisal/new-form.ts'
import {appraisalForms, appraisalResultEntity, appraisalSegments} from '../appraisal/records.store.ts'
import {findGradeForScore} from '../appraisal/score.ts'
import {formatAppraisalScore} from '../appraisal/share-card.page.ts'
import type {AppraisalRoundTable, AppraisalSegmentTable} from '../appraisal/tables.ts'
import {
  canManageRoundPaperRecord,
  loadRoundSigningPolicy,
  lockEditableAppraisalRound,
  mayEditRound,
} from '../round/round.actions.ts'
import {appraisalRounds} from '../round/round.store.ts'
import {parseRatingBands, roundSubject} from '../round/round.ts'
import {isAppraisalReferenced, updateImportedReleaseDate} from './paper-scores.store.ts'
import {buildScoreImportFormat, paperScoresPath} from './paper-scores.ts'
import {
  loadScoreImportContext,
  type ScoreImportContext,
  validateGradeMatchesScore,
  validateScoreRows,
} from './score-rows.ts'

const announcedStates = ['announced', 'open', 'told'] as const

/**
 * Returns the message key of the reason why a round cannot take scores yet, or null. The round must have ended and be
 * announced, because ratings follow from the announced bands.
 */
function whyNotScorable({state, endsOn}: AppraisalRoundTable, today: Day): string | null {
  if (!announcedStates.some((each) => each === state)) return 'paperScores.problem.notAnnounced'
  return today < endsOn ? 'paperScores.problem.notOver' : null
}

/**
 * Checks that a round can take imported scores.
 * @throws Refusal conflict if it is not announced or has not ended.
 */
export function assertRoundAcceptsScores(round: AppraisalRoundTable, today: Day): void {
  const why = whyNotScorable(round, today)
  if (why) throw conflict(why)
}

export async function createAppraisalScoreImportHandler(
  {db, clock}: Deps,
  {ability}: Caller,
  {id = ''}: ImportParameters,
): Promise<ImportHandler> {
  const round = await appraisalRounds.require(db, ability, id, 'edit')
  assertRoundAcceptsScores(round, clock.today())
  const href = paperScoresPath(id)
  return {
    office: {area: 'performance', unitId: round.unitId},
    from: {label: 'paperScores.form.upload.title', href},
    form: await buildScoreImportFormat(db, round),
    take: async (_, table) => ({location: `${href}/${table.id}`}),
  }
}

function assertAfterEnd({endsOn}: AppraisalRoundTable, doneOn: Day): void {
  if (doneOn < endsOn) throw invalidField('doneOn', 'appraisal.problem.beforeEnd', {day: endsOn})
}

/** Recalculates a round's status and first release date from its appraisals. */
export async function syncAppraisalRoundState(
  tx: Tx,
  round: AppraisalRoundTable,
  verb: string,
  after: {count?: number} = {},
) {
  const all = await listRoundAppraisals(tx.db, round.id)
  const days = all.flatMap(({toldOn}) => toldOn ?? []).sort()
  const state = all.length === 0 ? 'announced' : days.length < all.length ? 'open' : 'told'
  await appraisalRounds.change(tx, round, {state, toldOn: days[0] ?? null}, verb, {after})
}

/**
 * Completes each open appraisal round in which all results have been released. A round can reach that point when its
 * last pending appraisal is removed, because the personnel file was merged or voided.
 */
export async function completeFullyReleasedRounds(tx: Tx): Promise<void> {
  for (const round of await listFullyReleasedOpenRounds(tx.db))
    await syncAppraisalRoundState(tx, round, 'scores-corrected')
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
 * Returns the rules on who may sign a paper list of appraisal scores, which may also come from the screening committee.
 * If the list includes the score of the user who enters it, a second user must verify the entry and is shown only that
 * score.
 */
async function loadScoresSigningPolicy(
  typing: SignerCheckContext,
  on: PaperEntryTarget,
  scored: {officialId: string; score: number | null}[],
) {
  const scores = new Map(scored.map(({officialId, score}) => [officialId, score]))
  const listed = await listOfficialIdsAndNames(typing.db, [...scores.keys()])
  const facts = listed
    .filter((each) => isSamePerson(each, typing.actor))
    .map(({officialId}) => ({
      label: 'paperScores.ownScore',
      value: formatAppraisalScore(scores.get(officialId) ?? null) ?? '',
      isPublic: true,
    }))
  return {...(await loadRoundSigningPolicy(typing, on, ['deputy-governor', 'head-of-office'])), listed, facts}
}

/**
 * The details of a signed list of scores. `doneOn` is the date on which officials were notified of their results, or
 * null if they have not been.
 */
type ScoresPaper = Omit<ScannedPaper, 'doneOn'> & {doneOn: Day | null}

/**
 * Imports every new or changed row of a score workbook.
 * @returns The number of rows imported.
 * @throws Refusal conflict if there are none.
 */
export async function importAppraisalScores(
  tx: Tx,
  deps: Deps,
  id: string,
  table: ParsedTable,
  paper: ScoresPaper,
): Promise<number> {
  const round = await lockEditableAppraisalRound(tx, id, ...announcedStates)
  const {rows, scoring} = await validateScoreRows(tx, deps.keys, round, table)
  const taken = rows.flatMap(({outcome, result}) => (result && outcome !== 'same' ? [result] : []))
  if (taken.length === 0) throw conflict('paperScores.problem.nothing')
  await recordResults(tx, deps, scoring, taken, paper)
  return taken.length
}

type OfficialScore = {officialId: string; score: number}

/**
 * When a list of scores is uploaded to a salary round, the scores can also be saved in the appraisal rounds. This locks
 * those rounds and prepares the import. Rounds that the user may not edit, or that cannot take scores now, receive
 * none.
 */
export async function prepareRoundsForScoreImport(tx: Tx, deps: Deps, roundIds: readonly string[]) {
  const scorings: ScoreImportContext[] = []
  const onForms = new Map<string, number | null>()
  for (const id of (await listDisabledModules(tx.db, tx.today)).includes('performance') ? [] : roundIds) {
    const round = await appraisalRounds.locked(tx, id, null)
    if (mayEditRound(tx.ability, round) && !whyNotScorable(round, tx.today))
      scorings.push(await loadScoreImportContext(tx, round))
    for (const form of await listRoundAppraisals(tx.db, id))
      if (can(tx.ability, 'read', appraisalResultSubject, form)) onForms.set(form.officialId, form.score)
  }
  const scoringFor = (officialId: string) => scorings.find(({obstacle}) => obstacle(officialId) === null)
  return {
    exists: scorings.length > 0,
    /**
     * Whether this official's score will be imported into an appraisal round. It is not imported if the official was
     * already appraised in Mukda with the same total. That appraisal then keeps its reviews and is released as usual.
     */
    takes(officialId: string, score: number) {
      const scoring = scoringFor(officialId)
      const form = scoring?.known.get(officialId)
      return scoring !== undefined && !(form?.score === score && !isImportedAppraisal(form))
    },
    /** Returns the score in the official's appraisal, released or not, if the user may read it. */
    scoreOnForm: (officialId: string) => onForms.get(officialId) ?? null,
    /**
     * Checks that the rating in an uploaded list matches the score beside it. The score range of each rating comes from
     * the official's appraisal round. If no round will import this official's score, `bands` is used instead.
     */
    gradeProblem(officialId: string, ...[bands, score, written]: Parameters<typeof validateGradeMatchesScore>) {
      const scoring = scoringFor(officialId)
      return validateGradeMatchesScore(scoring ? parseRatingBands(scoring.round) : bands, score, written)[0]
    },
    async record(scores: OfficialScore[], doneOn: Day | null) {
      for (const [scoring, own] of Map.groupBy(scores, ({officialId}) => scoringFor(officialId)))
        if (scoring) await recordResults(tx, deps, scoring, own, {doneOn, signer: null, paperNumber: null, scans: []})
    },
  }
}

/**
 * When an appraisal's total score is imported, marks each of its segments (one period under one appraiser) as scored.
 * Their indicators, levels and self-assessment are kept.
 * @returns The IDs of the segments to delete instead, if the appraisal was never started.
 */
async function closeShares(tx: Tx, own: readonly AppraisalSegmentTable[]): Promise<string[]> {
  if (own.every(({state}) => state === 'agreeing')) return own.map(({id}) => id)
  for (const share of own) if (share.state !== 'scored') await appraisalSegments.update(tx, share, {state: 'scored'})
  return []
}

async function recordResults(
  tx: Tx,
  deps: Deps,
  scoring: ScoreImportContext,
  taken: OfficialScore[],
  input: ScoresPaper,
) {
  const {round, people, known, shares} = scoring
  const paper = {...input, doneOn: input.doneOn ?? tx.today}
  assertAfterEnd(round, paper.doneOn)
  const on = {subjectId: round.id, unitId: round.unitId}
  await recordSignature(tx, deps, 'appraisal-scores', on, paper, {
    power: await loadScoresSigningPolicy(buildSignerCheckContext(tx, deps), on, taken),
  })
  const sharesByOfficial = Map.groupBy(shares, ({officialId}) => officialId)
  const dropped: string[] = []
  const added: NewRow<'appraisal'>[] = []
  for (const {officialId, score} of taken) {
    const before = known.get(officialId)
    const grade = findGradeForScore(score, parseRatingBands(round))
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
      await appraisalResultEntity.change(
        tx,
        await appraisalResultEntity.locked(tx, before.id, before.version),
        changes,
        'recorded-from-paper',
      )
    } else if (person)
      added.push({...buildAppraisalPositionAndWeights(round, person), ...result, unitId: person.unitId})
  }
  await deleteAppraisalSegments(tx.db, dropped)
  if (added.length > 0) await appraisalResultEntity.addAll(tx, added, 'recorded-from-paper')
  await syncAppraisalRoundState(tx, round, 'scores-recorded', {count: taken.length})
  await addResultsToPersonnelFiles(tx, round)
}

/**
 * Withdraws an imported result, such as one recorded for the wrong person. An appraisal that had been started in Mukda
 * resumes.
 * @throws Refusal conflict if the result was not imported or other records depend on it.
 */
export async function withdrawImportedScore(tx: Tx, {id, roundId}: {id: string; roundId: string}, reason: string) {
  const round = await lockEditableAppraisalRound(tx, roundId, ...announcedStates)
  const form = await appraisalForms.lockForUpdate(tx, id, 'edit', null)
  if (await isOwnPersonnelFile(tx, form.officialId)) throw forbidden()
  if (!isImportedAppraisal(form)) throw conflict('paperScores.problem.notFromPaper')
  const own = await listAppraisalSegments(tx.db, id)
  if (own.length > 0) {
    // The imported total may have replaced ratings entered in Mukda. Those ratings are kept, so that the appraiser can
    // submit them again.
    const reopened = {state: 'under-way', scoredAt: null, scoredByName: null, onPaper: 0} as const
    const closedByTotal = own.filter(({scoredAt}) => scoredAt === null)
    for (const share of closedByTotal.length > 0 ? closedByTotal : own)
      await appraisalSegments.update(tx, share, reopened)
    await deleteAppraisalReviews(tx.db, id)
    const unscored = {state: 'under-way', score: null, grade: null, scoredAt: null, toldOn: null} as const
    await appraisalResultEntity.change(tx, form, unscored, 'withdrawn', {reason})
  } else {
    if (await isAppraisalReferenced(tx.db, id)) throw conflict('paperScores.problem.inUse')
    await appraisalResultEntity.remove(tx, form, 'withdrawn', {before: {appraisalRoundId: roundId}, reason})
  }
  appraisalForms.tell(tx, form, 'withdrawn', {reason})
  await removeResultFromPersonnelFile(tx, round, form, reason)
  await syncAppraisalRoundState(tx, round, 'scores-corrected')
}

export const appraisalScoresOnPaperHandler: SignatureHandler = {
  label: 'paperScores.act',
  subject: roundSubject,
  power: async (typing, on) =>
    loadScoresSigningPolicy(
      typing,
      on,
      (await listRoundAppraisals(typing.db, on.subjectId)).filter(isImportedAppraisal),
    ),
  mayKeep: canManageRoundPaperRecord,
  async correct(tx, entry, {doneOn}) {
    const round = await lockEditableAppraisalRound(tx, entry.subjectId, ...announcedStates)
    assertAfterEnd(round, doneOn)
    await updateImportedReleaseDate(tx.db, round.id, entry.doneOn, doneOn)
    await syncAppraisalRoundState(tx, round, 'scores-corrected')
  },
}
