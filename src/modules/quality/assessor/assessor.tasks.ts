import {canSome} from '#core'
import {buildSummaryTask, type TaskLoader} from '#services/tasks'
import {visibleAssessments} from '../assessment/assessment.store.ts'
import {
  assessmentPath,
  assessmentSubject,
  isAssessmentCompleted,
  isAwaitingAssessorAction,
  selfAssessmentKind,
} from '../assessment/assessment.ts'
import {canSeeAssessmentFieldwork} from './assessment-scope.ts'
import {assessorSelectionState, assessorTeamPath} from './assessor.ts'
import {readAssessorTeam} from './read-team.ts'

/**
 * Lists the tasks concerning assessors. The head of the audit unit is warned of assessors with a conflict of interest,
 * and an external assessor gets a link to the assigned assessment.
 */
export const assessorTasks: TaskLoader = async ({db, clock}, {ability, actor}) => {
  const today = clock.today()
  if (actor.grants.some(({role, scopeKind}) => role === 'external-assessor' && scopeKind === 'quality-assessment'))
    return (await visibleAssessments(db, ability))
      .filter((row) => row.kind !== selfAssessmentKind && canSeeAssessmentFieldwork(ability, row))
      .map(({id, state}) => {
        const awaitsAssessor = isAwaitingAssessorAction(state)
        return {
          label: {key: `assessor.tile.${awaitsAssessor ? state : 'invited'}`},
          href: assessmentPath(id),
          tone: awaitsAssessor ? ('due' as const) : ('info' as const),
        }
      })
  if (!canSome(ability, 'edit', assessmentSubject)) return []
  const open = (await visibleAssessments(db, ability)).filter(
    (row) => row.kind !== selfAssessmentKind && !isAssessmentCompleted(row),
  )
  const teams = await Promise.all(open.map((assessment) => readAssessorTeam(db, assessment, today)))
  return teams.flatMap((team, at) => {
    const tied = team.filter(({part, ties}) => ties.length > 0 && assessorSelectionState(part, today) !== 'ended')
    return buildSummaryTask('assessor.tile.tied', tied.length, assessorTeamPath(open[at]?.id ?? ''))
  })
}
