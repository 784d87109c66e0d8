// Builds a new appraisal: its segments according to the personnel register, the items scored in each segment, and its
// superiors.
import {newId, readJson} from '#lib'
import type {Day} from '#thai'
import {formatValue} from '../decimal.ts'
import {type Competencies, competenciesOf} from '../round/competencies.ts'
import type {OwnedIndicator, Person} from './forms.store.ts'
import {spread} from './score.ts'
import type {Share} from './shares.ts'
import {type AssessingHouse, type Superior, superiorsInOffice, unitsAbove} from './superiors.ts'
import type {AppraisalItemTable, AppraisalRoundTable, AppraisalShareTable, AppraisalTable} from './tables.ts'

/** The data that is shared when creating all appraisals of a round. */
export type Making = {
  round: AppraisalRoundTable
  competencies: Competencies
  house: AssessingHouse
  indicators: ReadonlyMap<string, OwnedIndicator[]>
  now: string
  by: string
}

const place = (superior: Superior | undefined | null) => ({
  id: superior?.officialId ?? null,
  office: superior?.office ?? null,
})

/**
 * Returns the columns for an appraisal's appraiser and reviewers, as of the end date of the segment. `assigned` is an
 * appraiser assigned by HR.
 */
export function placesOf(house: AssessingHouse, officialId: string, share: Share, assigned: Superior | null = null) {
  const assessor = assigned ?? share.assessor
  const after = [assessor?.officialId ?? assessor?.office ?? null]
  const [reviewer, upper] = superiorsInOffice(house, {officialId, unitId: share.unitId}, share.endsOn, after)
  return {
    assessorId: place(assessor).id,
    assessorOffice: place(assessor).office,
    reviewerId: place(reviewer).id,
    reviewerOffice: place(reviewer).office,
    upperId: place(upper).id,
    upperOffice: place(upper).office,
  }
}

const isOnProbation = ({onProbationSince}: Person, endsOn: Day): boolean =>
  onProbationSince !== null && onProbationSince <= endsOn

/**
 * Builds the columns that an appraisal copies from its round and from the personnel register: position, probation and
 * weights.
 */
export function termsOf(round: AppraisalRoundTable, person: Person) {
  const onProbation = isOnProbation(person, round.endsOn)
  return {
    roundId: round.id,
    officialId: person.id,
    positionTitle: person.positionTitle,
    positionLevel: person.positionLevel,
    onProbation: onProbation ? 1 : 0,
    resultsWeight: onProbation ? round.probationResultsWeight : round.resultsWeight,
    behaviourWeight: onProbation ? round.probationBehaviourWeight : round.behaviourWeight,
  }
}

export function newForm(making: Making, person: Person, shares: readonly Share[]) {
  const {round, now, by, house} = making
  const last = shares.at(-1)
  if (!last) return null
  const form: AppraisalTable = {
    id: newId(),
    ...termsOf(round, person),
    unitId: last.unitId,
    ...placesOf(house, person.id, last),
    state: 'under-way',
    resultsScore: null,
    behaviourScore: null,
    score: null,
    grade: null,
    scoredAt: null,
    toldOn: null,
    acknowledgedOn: null,
    refusalWitness: null,
    refusalReason: null,
    recordedAt: now,
    recordedByName: by,
    version: 1,
  }
  return {form, parts: shares.map((share, at) => newShare(making, person, form.id, share, at + 1))}
}

export function newShare(making: Making, person: Person, appraisalId: string, share: Share, number: number) {
  const {assessor, ...times} = share
  const row: AppraisalShareTable = {
    id: newId(),
    appraisalId,
    roundId: making.round.id,
    officialId: person.id,
    number,
    ...times,
    assessorId: place(assessor).id,
    assessorOffice: place(assessor).office,
    assigned: 0,
    state: 'agreeing',
    resultsScore: null,
    behaviourScore: null,
    comment: null,
    selfComment: null,
    selfAssessedAt: null,
    scoredAt: null,
    scoredByName: null,
    onPaper: 0,
    version: 1,
  }
  return {row, items: itemsOf(making, person, row)}
}

/**
 * Builds a segment's items: the competencies of the position, and the agreement indicators for which the official is
 * responsible in that office.
 */
function itemsOf({competencies, house, indicators}: Making, person: Person, share: AppraisalShareTable) {
  const offices = unitsAbove(house, share.unitId)
  const owned = (indicators.get(person.id) ?? []).filter(({unitId}) => offices.includes(unitId))
  const behaviour = competenciesOf(competencies, person)
  const resultWeights = spread(owned.map(({weight}) => weight))
  const behaviourWeights = spread(behaviour.map(() => 1))
  const item = (
    kind: AppraisalItemTable['kind'],
    at: number,
    more: Pick<AppraisalItemTable, 'indicatorId' | 'name' | 'target' | 'expected' | 'weight'>,
  ): AppraisalItemTable => ({
    id: newId(),
    shareId: share.id,
    kind,
    number: at + 1,
    indicatorId: more.indicatorId,
    name: more.name,
    target: more.target,
    expected: more.expected,
    weight: more.weight,
    selfScore: null,
    score: null,
    note: null,
  })
  return [
    ...owned.map(({id, name, ...of}, at) =>
      item('result', at, {indicatorId: id, name, target: targetOf(of), expected: null, weight: resultWeights[at] ?? 0}),
    ),
    ...behaviour.map(({name, expected}, at) =>
      item('competency', at, {indicatorId: null, name, target: null, expected, weight: behaviourWeights[at] ?? 0}),
    ),
  ]
}

/** The targets of an indicator, the lowest level first, with their unit of measurement. */
const targetOf = ({targets, measure}: Pick<OwnedIndicator, 'targets' | 'measure'>): string | null => {
  const values = readJson<number[]>(targets).map((value) => formatValue(value))
  return values.length > 0 ? `${values.join(' / ')} ${measure}`.trim() : null
}
