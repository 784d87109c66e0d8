// Matches each row of a score workbook to an official and validates it against the round, without writing anything.
import {type Ability, can, type Reader} from '#core'
import type {Keys, Problem} from '#lib'
import type {Table} from '#lib/tables'
import {nameInRow, officialFinder, provinceOfUnit} from '#modules/personnel'
import {atColumns} from '#services/imports'
import {field} from '#web'
import {problemAt} from '#web/fields'
import {appraisalSubject, isToldFromForm} from '../appraisal/appraisal.ts'
import {appraisedElsewhere, formsOfRound, peopleIn, sharesOfRound} from '../appraisal/forms.store.ts'
import {houseDuring, unitsUnder} from '../appraisal/house.store.ts'
import {gradeOf} from '../appraisal/score.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {weightPlaces, wholeWeight} from '../decimal.ts'
import {decimal} from '../decimal-field.ts'
import {bare, parseRow} from '../import/read-rows.ts'
import {unitsWithOwnRound} from '../round/round.store.ts'
import {bandsOf} from '../round/round.ts'
import {type ScoreRow, scoresForm} from './paper-scores.ts'

const scoreFields = {score: field.custom({kind: 'number'}, decimal({places: weightPlaces, min: 0, max: wholeWeight}))}

const wrong = (at: string, key: string, values = {}) => problemAt(at, `paperScores.problem.${key}`, values)

type Bands = Parameters<typeof gradeOf>[1]

/** Validates that the rating written in a row matches the rating that its score gives. */
export function gradeProblems(bands: Bands, score: number, written?: string): Problem[] {
  const grade = gradeOf(score, bands)
  return grade && written && bare(written) !== bare(grade) ? [wrong('grade', 'grade', {grade})] : []
}

type Sight = {db: Reader; ability: Ability}

export type Scoring = Awaited<ReturnType<typeof scoringOf>>

/**
 * Loads a round's officials and appraisals for a score import from any page. The returned `obstacle` gives the reason
 * why an official's score cannot be imported, or null.
 */
export async function scoringOf({db, ability}: Sight, round: AppraisalRoundTable) {
  const house = await houseDuring(db, round.unitId, round)
  const unitIds = unitsUnder(house, round.unitId, await unitsWithOwnRound(db, round))
  const people = new Map((await peopleIn(db, unitIds, round.staffKind)).map((person) => [person.id, person]))
  const known = new Map((await formsOfRound(db, round.id)).map((form) => [form.officialId, form]))
  const shares = await sharesOfRound(db, round.id)
  const isElsewhere = await appraisedElsewhere(db, round)

  function obstacle(officialId: string): string | null {
    const form = known.get(officialId)
    const unitId = (form ?? people.get(officialId))?.unitId
    if (!unitId) return 'outside'
    if (!can(ability, 'edit', appraisalSubject, {officialId, unitId})) return 'own'
    if (!form && isElsewhere(officialId)) return 'elsewhere'
    return form && isToldFromForm(form) ? 'scored' : null
  }

  return {round, people, known, shares, obstacle}
}

export async function checkScores({db, ability}: Sight, keys: Keys, round: AppraisalRoundTable, table: Table) {
  const scoring = await scoringOf({db, ability}, round)
  const find = await officialFinder(db, keys, table.rows, {
    provinceId: await provinceOfUnit(db, round.unitId),
    includes: () => true,
    unknown: 'paperScores.problem.unknown',
  })
  const found: (string | Problem)[] = []
  for (const row of table.rows) found.push(await find(row.values))
  const times = Map.groupBy(found, (each) => each)

  const obstacle = (id: string) => scoring.obstacle(id) ?? (times.get(id)?.length === 1 ? null : 'twice')
  const rows = table.rows.map((row, at): ScoreRow => {
    const who = found[at] ?? ''
    const {data, problems: ofScore} = parseRow(scoreFields, row.values)
    const grade = data && gradeOf(data.score, bandsOf(round))
    const why = typeof who === 'string' ? obstacle(who) : null
    const problems = atColumns(row, scoresForm.columns, [
      ...(typeof who === 'string' ? [] : [who]),
      ...(why ? [wrong('name', why)] : []),
      ...ofScore,
      ...(data ? gradeProblems(bandsOf(round), data.score, row.values.grade) : []),
    ])
    const about = {
      place: row.place,
      name: nameInRow(row.values),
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
