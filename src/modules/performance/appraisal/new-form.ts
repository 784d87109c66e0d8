// Builds a new appraisal for an official. The appraisal period is divided into segments according to the personnel
// register, and each segment has its own items to score. Also determines who appraises and who reviews.
import {newId, readJson} from '#lib'
import type {Day} from '#thai'
import {formatIndicatorNumber} from '../decimal.ts'
import {type Competencies, listPositionCompetencies} from '../round/competencies.ts'
import type {AppraisedOfficial, IndicatorWithOwner} from './forms.store.ts'
import {normaliseWeights} from './score.ts'
import type {AppraisalSegment} from './shares.ts'
import {
  type AppraisalHierarchy,
  type AppraisalSuperior,
  listReportingLineUnits,
  listSuperiorsOrSuccessors,
} from './superiors.ts'
import type {AppraisalItemTable, AppraisalRoundTable, AppraisalSegmentTable, AppraisalTable} from './tables.ts'

/** The data that is shared when creating all appraisals of a round. */
export type AppraisalCreationContext = {
  round: AppraisalRoundTable
  competencies: Competencies
  house: AppraisalHierarchy
  indicators: ReadonlyMap<string, IndicatorWithOwner[]>
  now: string
  by: string
}

const toSuperiorColumns = (superior: AppraisalSuperior | undefined | null) => ({
  id: superior?.officialId ?? null,
  office: superior?.office ?? null,
})

/**
 * Determines an official's appraiser and reviewers for one segment of the appraisal period, and returns them as table
 * columns. The superiors in office on the segment's last day are used. Pass `assigned` if HR chose the appraiser by
 * hand.
 */
export function resolveAppraisalSuperiors(
  house: AppraisalHierarchy,
  officialId: string,
  share: AppraisalSegment,
  assigned: AppraisalSuperior | null = null,
) {
  const assessor = assigned ?? share.assessor
  const after = [assessor?.officialId ?? assessor?.office ?? null]
  const [reviewer, upper] = listSuperiorsOrSuccessors(house, {officialId, unitId: share.unitId}, share.endsOn, after)
  return {
    assessorId: toSuperiorColumns(assessor).id,
    assessorOffice: toSuperiorColumns(assessor).office,
    reviewerId: toSuperiorColumns(reviewer).id,
    reviewerOffice: toSuperiorColumns(reviewer).office,
    upperId: toSuperiorColumns(upper).id,
    upperOffice: toSuperiorColumns(upper).office,
  }
}

const isOnProbation = ({onProbationSince}: AppraisedOfficial, endsOn: Day): boolean =>
  onProbationSince !== null && onProbationSince <= endsOn

/**
 * Builds the columns that an appraisal copies from its round and from the personnel register: position, probation and
 * weights.
 */
export function buildAppraisalPositionAndWeights(round: AppraisalRoundTable, person: AppraisedOfficial) {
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

export function buildNewAppraisal(
  context: AppraisalCreationContext,
  person: AppraisedOfficial,
  shares: readonly AppraisalSegment[],
) {
  const {round, now, by, house} = context
  const last = shares.at(-1)
  if (!last) return null
  const form: AppraisalTable = {
    id: newId(),
    ...buildAppraisalPositionAndWeights(round, person),
    unitId: last.unitId,
    ...resolveAppraisalSuperiors(house, person.id, last),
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
  return {form, parts: shares.map((share, at) => buildNewAppraisalSegment(context, person, form.id, share, at + 1))}
}

export function buildNewAppraisalSegment(
  context: AppraisalCreationContext,
  person: AppraisedOfficial,
  appraisalId: string,
  share: AppraisalSegment,
  number: number,
) {
  const {assessor, ...times} = share
  const row: AppraisalSegmentTable = {
    id: newId(),
    appraisalId,
    roundId: context.round.id,
    officialId: person.id,
    number,
    ...times,
    assessorId: toSuperiorColumns(assessor).id,
    assessorOffice: toSuperiorColumns(assessor).office,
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
  return {row, items: buildSegmentItems(context, person, row)}
}

/**
 * Builds a segment's items: the competencies of the position, and the agreement indicators for which the official is
 * responsible in that office.
 */
export function buildSegmentItems(
  {competencies, house, indicators}: AppraisalCreationContext,
  person: AppraisedOfficial,
  share: AppraisalSegmentTable,
) {
  const owned = listOwnedIndicators({house, indicators}, share)
  const behaviour = listPositionCompetencies(competencies, person)
  const resultWeights = normaliseWeights(owned.map(({weight}) => weight))
  const behaviourWeights = normaliseWeights(behaviour.map(() => 1))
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
    ...owned.map(({id, name, target}, at) =>
      item('result', at, {
        indicatorId: id,
        name,
        target,
        expected: null,
        weight: resultWeights[at] ?? 0,
      }),
    ),
    ...behaviour.map(({name, expected}, at) =>
      item('competency', at, {indicatorId: null, name, target: null, expected, weight: behaviourWeights[at] ?? 0}),
    ),
  ]
}

/** Lists the agreement indicators for which the official is responsible in the segment's office. */
export function listOwnedIndicators(
  {house, indicators}: Pick<AppraisalCreationContext, 'house' | 'indicators'>,
  share: AppraisalSegmentTable,
) {
  const offices = listReportingLineUnits(house, share.unitId)
  return (indicators.get(share.officialId) ?? [])
    .filter(({unitId}) => offices.includes(unitId))
    .map((indicator) => ({...indicator, target: formatTargets(indicator)}))
}

/** The targets of an indicator, the lowest level first, with their unit of measurement. */
const formatTargets = ({targets, measure}: Pick<IndicatorWithOwner, 'targets' | 'measure'>): string | null => {
  const values = readJson<number[]>(targets).map((value) => formatIndicatorNumber(value))
  return values.length > 0 ? `${values.join(' / ')} ${measure}`.trim() : null
}
