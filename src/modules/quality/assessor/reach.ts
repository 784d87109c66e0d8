// What a role limited to one assessment opens: the assessment, the engagements sampled for it, and the unit's evidence.
import {type Ability, can, type ResolveScope} from '#core'
import {readPreviousAssessments, unitsAssessed} from '../assessment/assessment.store.ts'
import {sampledFor} from '../sample/engagement-sample.store.ts'

/** Marks the id of an engagement that the assessor may look into. */
const sampled = (engagementId: string): string => `sampled ${engagementId}`
/** Marks the id of the unit whose evidence he may see. */
const assessed = (unitId: string): string => `assessed ${unitId}`

export const assessmentScope: ResolveScope = async (db, grants) => {
  const ids = grants.flatMap(({scopeId}) => scopeId ?? [])
  const engagements = await sampledFor(db, ids)
  const units = await unitsAssessed(db, ids)
  const previous = await readPreviousAssessments(db, ids)
  return new Map(
    grants.map(({id, scopeId}) => [
      id,
      scopeId === null
        ? []
        : [
            scopeId,
            ...(engagements.get(scopeId) ?? []).map(sampled),
            ...[units.get(scopeId) ?? []].flat().map(assessed),
            ...previous.filter(({laterId}) => laterId === scopeId).map((each) => `previous ${each.id}`),
          ],
    ]),
  )
}

/** Separates such a list into assessments, engagements, units and previous external assessments. */
export function reachOf(ids: readonly string[]): {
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

/** Whether the reader is of the office or of this assessment's team. A later assessor reads only the result. */
export const seesFieldwork = (ability: Ability, assessment: {id: string; unitId: string}): boolean =>
  can(ability, 'inspect', 'QualityAssessment', assessment) || can(ability, 'sample', 'QualityAssessment', assessment)
