// The scope of a role that is limited to one assessment: the assessment, its sampled engagements, and the unit's
// evidence.
import {type Ability, can, type ResolveScope} from '#core'
import {loadUnitIdByAssessmentId, readPreviousAssessments} from '../assessment/assessment.store.ts'
import {mapSampledEngagementIds} from '../sample/engagement-sample.store.ts'

/**
 * An external assessor's access scope is one list that mixes assessment, unit and engagement IDs. This prefix marks an
 * ID as an engagement that the assessor may read.
 */
const tagSampledEngagement = (engagementId: string): string => `sampled ${engagementId}`
/**
 * Marks an ID as that of the audit unit whose evidence an assessor may read. The prefix is needed because the
 * assessor's permission scope holds several kinds of ID in one list.
 */
const tagAssessedUnit = (unitId: string): string => `assessed ${unitId}`

export const resolveAssessmentScope: ResolveScope = async (db, grants) => {
  const ids = grants.flatMap(({scopeId}) => scopeId ?? [])
  const engagements = await mapSampledEngagementIds(db, ids)
  const units = await loadUnitIdByAssessmentId(db, ids)
  const previous = await readPreviousAssessments(db, ids)
  return new Map(
    grants.map(({id, scopeId}) => [
      id,
      scopeId === null
        ? []
        : [
            scopeId,
            ...(engagements.get(scopeId) ?? []).map(tagSampledEngagement),
            ...[units.get(scopeId) ?? []].flat().map(tagAssessedUnit),
            ...previous.filter(({laterId}) => laterId === scopeId).map((each) => `previous ${each.id}`),
          ],
    ]),
  )
}

/**
 * Splits the prefixed IDs from `resolveAssessmentScope` into assessments, engagements, units and previous external
 * assessments.
 */
export function parseAssessmentScope(ids: readonly string[]): {
  assessments: string[]
  engagements: string[]
  units: string[]
  previous: string[]
} {
  const of = (kind: string) => ids.flatMap((id) => (id.startsWith(`${kind} `) ? [id.slice(kind.length + 1)] : []))
  return {
    assessments: ids.filter((id) => !id.includes(' ')),
    engagements: of('sampled'),
    units: of('assessed'),
    previous: of('previous'),
  }
}

/**
 * Whether the user may see an assessment's fieldwork, as the office and the assessment's own team may. Assessors of a
 * later assessment see only the result.
 */
export const canSeeAssessmentFieldwork = (ability: Ability, assessment: {id: string; unitId: string}): boolean =>
  can(ability, 'inspect', 'QualityAssessment', assessment) || can(ability, 'sample', 'QualityAssessment', assessment)
