// Matches each row of a score workbook to an official and validates it against the round, without writing anything.
import {type Ability, can, type Reader} from '#core'
import type {Keys, Problem} from '#lib'
import type {ParsedTable} from '#lib/tables'
import {createImportRowOfficialFinder, joinImportRowName, provinceOfUnit} from '#modules/personnel'
import {collectColumnProblems} from '#services/imports'
import {field} from '#web'
import {buildFieldError} from '#web/fields'
import {appraisalSubject, isScoredAndReleased} from '../appraisal/appraisal.ts'
import {
  listOfficialsToAppraise,
  listRoundAppraisalSegments,
  listRoundAppraisals,
  loadAppraisalOverlapPredicate,
} from '../appraisal/forms.store.ts'
import {listRoundUnitIds, loadAppraisalHierarchy} from '../appraisal/hierarchy.store.ts'
import {findGradeForScore} from '../appraisal/score.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {hundredPercentWeight, weightDecimalPlaces} from '../decimal.ts'
import {requiredScaledDecimalSchema} from '../decimal-field.ts'
import {normaliseImportText, parseRowWithFields} from '../import/read-rows.ts'
import {listUnitIdsWithOwnRound} from '../round/round.store.ts'
import {parseRatingBands} from '../round/round.ts'
import {type ScoreImportRow, scoreImportFormat} from './paper-scores.ts'

const scoreFields = {
  score: field.custom(
    {kind: 'number'},
    requiredScaledDecimalSchema({places: weightDecimalPlaces, min: 0, max: hundredPercentWeight}),
  ),
}

const buildProblem = (at: string, key: string, values = {}) => buildFieldError(at, `paperScores.problem.${key}`, values)

type Bands = Parameters<typeof findGradeForScore>[1]

/** Validates that the rating written in a row matches the rating that its score gives. */
export function validateGradeMatchesScore(bands: Bands, score: number, written?: string): Problem[] {
  const grade = findGradeForScore(score, bands)
  return grade && written && normaliseImportText(written) !== normaliseImportText(grade)
    ? [buildProblem('grade', 'grade', {grade})]
    : []
}

type ReadContext = {db: Reader; ability: Ability}

export type ScoreImportContext = Awaited<ReturnType<typeof loadScoreImportContext>>

/**
 * Loads a round's officials and appraisals for a score import from any page. The returned `obstacle` gives the reason
 * why an official's score cannot be imported, or null.
 */
export async function loadScoreImportContext({db, ability}: ReadContext, round: AppraisalRoundTable) {
  const hierarchy = await loadAppraisalHierarchy(db, round.unitId, round)
  const unitIds = listRoundUnitIds(hierarchy, round.unitId, await listUnitIdsWithOwnRound(db, round))
  const people = new Map(
    (await listOfficialsToAppraise(db, unitIds, round.staffKind)).map((person) => [person.id, person]),
  )
  const known = new Map((await listRoundAppraisals(db, round.id)).map((form) => [form.officialId, form]))
  const shares = await listRoundAppraisalSegments(db, round.id)
  const isElsewhere = await loadAppraisalOverlapPredicate(db, round)

  function obstacle(officialId: string): string | null {
    const form = known.get(officialId)
    const unitId = (form ?? people.get(officialId))?.unitId
    if (!unitId) return 'outside'
    if (!can(ability, 'edit', appraisalSubject, {officialId, unitId})) return 'own'
    if (!form && isElsewhere(officialId)) return 'elsewhere'
    return form && isScoredAndReleased(form) ? 'scored' : null
  }

  return {round, people, known, shares, obstacle}
}

export async function validateScoreRows(
  {db, ability}: ReadContext,
  keys: Keys,
  round: AppraisalRoundTable,
  table: ParsedTable,
) {
  const scoring = await loadScoreImportContext({db, ability}, round)
  const find = await createImportRowOfficialFinder(db, keys, table.rows, {
    provinceId: await provinceOfUnit(db, round.unitId),
    includes: () => true,
    unknown: 'paperScores.problem.unknown',
  })
  const found: (string | Problem)[] = []
  for (const row of table.rows) found.push(await find(row.values))
  const times = Map.groupBy(found, (each) => each)

  const obstacle = (id: string) => scoring.obstacle(id) ?? (times.get(id)?.length === 1 ? null : 'twice')
  const rows = table.rows.map((row, at): ScoreImportRow => {
    const who = found[at] ?? ''
    const {data, problems: ofScore} = parseRowWithFields(scoreFields, row.values)
    const grade = data && findGradeForScore(data.score, parseRatingBands(round))
    const why = typeof who === 'string' ? obstacle(who) : null
    const problems = collectColumnProblems(row, scoreImportFormat.columns, [
      ...(typeof who === 'string' ? [] : [who]),
      ...(why ? [buildProblem('name', why)] : []),
      ...ofScore,
      ...(data ? validateGradeMatchesScore(parseRatingBands(round), data.score, row.values.grade) : []),
    ])
    const about = {
      place: row.place,
      name: joinImportRowName(row.values),
      problems,
      unmatched: typeof who === 'string' ? null : who.message,
    }
    if (typeof who !== 'string' || !data || problems.length > 0) return {...about, outcome: 'refused', result: null}
    const before = scoring.known.get(who)
    const outcome = !before || before.score === null ? 'new' : before.score === data.score ? 'same' : 'changed'
    return {...about, outcome, result: {officialId: who, score: data.score, grade, before}}
  })
  return {rows, scoring}
}
