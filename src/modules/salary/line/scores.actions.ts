// Imports appraisal scores from a spreadsheet into a salary round. Each score is saved as the official's result in the
// matching appraisal round. If no appraisal round can take it, it is saved on the official's line in the salary round
// instead.
import {type Caller, can, type Deps, type Tx} from '#core'
import {invalidField, type Message} from '#lib'
import type {ParsedTable} from '#lib/tables'
import {
  listScoreScaleWarnings,
  loadAppraisalRoundsEndingOn,
  loadScoresForSalaryIncrease,
  prepareRoundsForScoreImport,
} from '#modules/performance'
import {createImportRowOfficialFinder, joinImportRowName, listOfficialIdsAndNames} from '#modules/personnel'
import {
  addRowNote,
  countRowNotes,
  type ImportHandler,
  type ImportParameters,
  type RowCheckResult,
  readAllRowsOrReject,
} from '#services/imports'
import {isSamePerson} from '#services/signatures'
import type {Day} from '#thai'
import {parseFields} from '#web'
import {formatHundredthsAsDecimal} from '../increase.ts'
import {loadEligibilityContext} from '../round/changes.ts'
import {assertSalaryRoundOpen, lockOpenSalaryRound} from '../round/round.actions.ts'
import {salaryRoundEntity} from '../round/round.store.ts'
import {parseRoundGrades, roundPath, salaryRoundDates} from '../round/round.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {diffEligibilityAnswers} from './line.actions.ts'
import {salaryEligibilityFields} from './line.fields.ts'
import {listSalaryLineVersionsInRound, salaryLines, updateSalaryLines} from './line.store.ts'
import {
  deriveLineColumns,
  type HrEnteredEligibilityFacts,
  meanScore,
  mergeSalaryEligibilityData,
  parseEligibilityAnswers,
  parseSalaryFactsFromPersonnelFile,
} from './line.ts'
import {buildSalaryScoreImportLayout} from './scores.ts'
import {buildScoreOverwriteWarning, isCompleteScore} from './typed-score.actions.ts'

const scoreFields = {firstScore: salaryEligibilityFields.firstScore, score: salaryEligibilityFields.score}

export async function createSalaryScoreImportHandler(
  deps: Deps,
  {ability}: Caller,
  {id = '', doneOn}: ImportParameters,
): Promise<ImportHandler> {
  const round = await salaryRoundEntity.require(deps.db, ability, id, 'edit')
  assertSalaryRoundOpen(round)
  return {
    office: {area: 'personnel', unitId: round.unitId},
    from: {label: 'salaryRound.form.scores.title', href: `${roundPath(id)}/scores`},
    form: buildSalaryScoreImportLayout(round),
    atOnce: true,
    async take(tx, _, table) {
      const {people, hasOwn} = await importScores(tx, deps, id, table, doneOn || null)
      return {
        location: roundPath(id),
        flash: {key: `salaryRound.form.scores.${hasOwn ? 'withoutOwn' : 'said'}`, values: {people}},
      }
    },
  }
}

/** One imported row. `result` is the score to record in the appraisal round. */
type Row = {line: SalaryLineTable; answers: HrEnteredEligibilityFacts; result?: number}

/**
 * Imports appraisal scores from a spreadsheet into a salary round. Users may not enter their own score, but the
 * uploader is usually in the spreadsheet too. That row is skipped without an error, and left for a colleague to enter.
 */
async function importScores(tx: Tx, deps: Deps, id: string, table: ParsedTable, toldOn: Day | null) {
  const round = await lockOpenSalaryRound(tx, id)
  const byOfficial = new Map((await listSalaryLineVersionsInRound(tx.db, id)).map((line) => [line.officialId, line]))
  const find = await createImportRowOfficialFinder(tx.db, deps.keys, table.rows, {
    provinceId: round.unitId,
    includes: (officialId) => byOfficial.has(officialId),
    unknown: 'salaryRound.problem.notInRound',
  })
  const {ids} = await loadAppraisalRoundsEndingOn(tx.db, round.unitId, round.staffKind, salaryRoundDates(round).to)
  const appraisal = await prepareRoundsForScoreImport(tx, deps, ids)
  const released = await loadScoresForSalaryIncrease(tx.db, ids)
  const own = (await listOfficialIdsAndNames(tx.db, [...byOfficial.keys()])).filter((each) =>
    isSamePerson(each, tx.actor),
  )
  const seen = new Set<string>()
  let hasOwn = false
  const rows = await readAllRowsOrReject<Row>(
    table,
    buildSalaryScoreImportLayout(round).columns,
    async (values, {place}) => {
      const skip = (key: string) => {
        addRowNote(table.reading, 'skipped', {place, name: joinImportRowName(values), message: {key}})
        return {}
      }
      const who = await find(values)
      if (typeof who !== 'string') return {unmatched: who}
      if (seen.has(who)) throw invalidField('name', 'personnel.row.twice')
      seen.add(who)
      const line = byOfficial.get(who)!
      if (line.state !== 'open') return skip('salaryRound.problem.settled')
      const scores = parseFields(scoreFields, values)
      const score = meanScore(scores)
      if (score === null && mergeSalaryEligibilityData(line, round).score === null)
        return skip('salaryRound.form.scores.empty')
      const isResult = score !== null && isCompleteScore(scores, round) && appraisal.takes(who, score)
      const checked = checkRow(line, scores, released.get(who)?.score ?? null, isResult)
      const isOwn = !can(tx.ability, 'edit', 'SalaryLine', line) || own.some(({officialId}) => officialId === who)
      if (checked.known) return checked
      hasOwn ||= isOwn
      if (isOwn) return skip('paperScores.problem.own')
      const skipped = score !== null && appraisal.gradeProblem(who, parseRoundGrades(round), score, values.grade)
      if (skipped) return {skipped}
      const onForm = released.has(who) ? null : appraisal.scoreOnForm(who)
      const replaced = score === null || onForm === null ? [] : [buildScoreOverwriteWarning(onForm, score)]
      const remarks = checked.data?.result === undefined ? explainUnrecordedScore(appraisal, who, score) : replaced
      return {
        ...checked,
        noted: [listScoreScaleWarnings(scores.firstScore, scores.score), checked.noted ?? [], remarks].flat(),
      }
    },
  )
  await appraisal.record(
    rows.flatMap(({line: {officialId}, result}) => (result === undefined ? [] : {officialId, score: result})),
    toldOn,
  )
  await updateLines(tx, deps, round, rows, await loadScoresForSalaryIncrease(tx.db, ids))
  const people = rows.length - countRowNotes(table.reading, 'known')
  salaryRoundEntity.tell(tx, round, 'scores-imported', {after: {count: people}})
  return {people, hasOwn}
}

/**
 * Returns a note on why a score imported into a salary round is not also saved as the official's appraisal result. For
 * example, the appraisal may already have a different score that is not released yet.
 */
function explainUnrecordedScore(
  appraisal: Awaited<ReturnType<typeof prepareRoundsForScoreImport>>,
  who: string,
  score: number | null,
): Message[] {
  if (score === null) return []
  const other = appraisal.scoreOnForm(who)
  if (other === score) return []
  if (other !== null)
    return [
      {
        key: 'salaryRound.form.scores.unreleased',
        values: {score: formatHundredthsAsDecimal(score), other: formatHundredthsAsDecimal(other)},
      },
    ]
  if (appraisal.takes(who, score)) return [{key: 'salaryRound.form.scores.halfYear'}]
  return appraisal.exists ? [{key: 'salaryRound.form.scores.outside'}] : []
}

function checkRow(
  line: SalaryLineTable,
  scores: HrEnteredEligibilityFacts,
  released: number | null,
  isResult: boolean,
): RowCheckResult<Row> {
  const answers = parseEligibilityAnswers(line)
  const score = meanScore(scores)
  if (released !== null && (score ?? released) === released) return {known: true, data: {line, answers}}
  const before = released ?? meanScore(answers)
  const replaces = before !== null &&
    before !== score && {
      noted: {key: 'salaryRound.form.scores.replaces', values: {score: formatHundredthsAsDecimal(before)}},
    }
  if (isResult && score !== null)
    return {...replaces, data: {line, answers: {...answers, firstScore: null, score: null}, result: score}}
  if (released !== null)
    throw invalidField('score', 'salaryRound.problem.otherScore', {score: formatHundredthsAsDecimal(released)})
  const known = Object.keys(diffEligibilityAnswers(answers, scores).after).length === 0
  return {...replaces, known, data: {line, answers: {...answers, ...scores}}}
}

type ReleasedScores = Awaited<ReturnType<typeof loadScoresForSalaryIncrease>>

/**
 * Copies the appraisal scores to the officials' rows in the salary round. Other changes in the officials' records are
 * not copied, so that HR can review them first.
 */
async function updateLines(tx: Tx, deps: Deps, round: SalaryRoundTable, rows: Row[], released: ReleasedScores) {
  const judging = await loadEligibilityContext(deps, tx.db, round)
  const changed = rows.flatMap(({line, answers}) => {
    const was = parseSalaryFactsFromPersonnelFile(line)
    const {score = null, grade = null} = released.get(line.officialId) ?? {}
    const change = diffEligibilityAnswers(
      {...parseEligibilityAnswers(line), ...(was.score !== null && {score: was.score})},
      {...answers, score: score ?? answers.score ?? null},
    )
    if (Object.keys(change.after).length === 0 && was.score === score) return []
    salaryLines.tell(tx, line, 'changed', change)
    return {line, next: {recorded: JSON.stringify({...was, score, grade}), answers: JSON.stringify(answers)}}
  })
  await updateSalaryLines(
    tx.db,
    changed.map(({line, next}) => [line, {...next, ...deriveLineColumns(next, judging)}]),
  )
}
