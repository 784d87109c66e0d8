// Whether the selected assessors are eligible: they need the required qualifications and no conflict of interest with
// the office.

import type {Message} from '#lib'
import {findExternalAssessmentKind} from '../assessment/external-kind.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {parseAssessorQualifications, type Qualification} from './assessor.ts'
import type {AssessorConflict} from './conflict-of-interest.ts'
import type {AssessmentAssessorTable, AssessorTable} from './tables.ts'

/** The qualifications that this kind of assessment needs and the assessor lacks. */
function qualificationsMissing(kind: string, assessor: Pick<AssessorTable, 'qualifications'>): Qualification[] {
  const has: readonly string[] = parseAssessorQualifications(assessor)
  return (findExternalAssessmentKind(kind)?.assessors.needs ?? []).filter(
    (each): each is Qualification => !has.includes(each),
  )
}

/**
 * Lists the reasons why the assessor is ineligible for this type of assessment. The list is empty for an eligible
 * assessor.
 */
export const listAssessorIneligibilityReasons = (
  kind: string,
  assessor: AssessorTable,
  ties: readonly AssessorConflict[],
): Message[] => [
  ...ties.map(({message}) => message),
  ...qualificationsMissing(kind, assessor).map((word) => ({
    key: 'assessor.problem.qualificationMissing',
    values: {what: `assessor.qualifications.${word}`},
  })),
]

export type SelectedAssessor = {
  part: AssessmentAssessorTable
  assessor: AssessorTable
  ties: readonly AssessorConflict[]
}

/**
 * Whether the report names an assessor as an author. Every assessor is an author, except those who left before the
 * conclusion.
 */
export const isAssessmentAuthor = (
  {endedOn, staysAuthor}: AssessmentAssessorTable,
  completedOn: string | null,
): boolean => endedOn === null || staysAuthor === 1 || (completedOn !== null && endedOn > completedOn)

/**
 * Whether this assessor is missing from the names in the report that the external assessors sent. False if no such
 * report is recorded. Personal titles and spaces are ignored when comparing names.
 */
export function isAssessorOmittedFromReport(
  {assessorNames}: QualityAssessmentTable,
  {name}: Pick<AssessorTable, 'name'>,
): boolean {
  const bareName = name.replace(/\s/g, '').replace(/^(นางสาว|นาง|นาย|([^.]{1,4}\.)+)/, '')
  return assessorNames !== null && !assessorNames.replace(/\s/g, '').includes(bareName)
}

export const listAssessmentAuthors = (
  assessment: QualityAssessmentTable,
  team: readonly SelectedAssessor[],
): SelectedAssessor[] =>
  team.filter(
    ({part, assessor}) =>
      isAssessmentAuthor(part, assessment.completedOn) && !isAssessorOmittedFromReport(assessment, assessor),
  )

/**
 * Returns the facts about the team's independence and qualifications for the compliance rules. There are no facts until
 * an assessor is selected.
 */
export function buildAssessorTeamRuleFacts(kind: string, team: readonly SelectedAssessor[]) {
  if (team.length === 0) return {}
  const holdsCia = team.some(({assessor}) => parseAssessorQualifications(assessor).includes('cia'))
  return {
    assessorsIndependent: team.every(({ties}) => ties.length === 0),
    assessorsQualified:
      team.every(({assessor}) => qualificationsMissing(kind, assessor).length === 0) &&
      (holdsCia || findExternalAssessmentKind(kind)?.assessors.cia !== true),
    teamHoldsCia: holdsCia,
  }
}
