import {canSome, type Module} from '#core'
import {visibleAssessments} from '../assessment/assessment.store.ts'
import {assessmentPath, assessmentSubject, isAssessorsTurn, isCompleted, selfKind} from '../assessment/assessment.ts'
import {stateOf, teamPath} from './assessor.ts'
import {readTeam} from './read-team.ts'

/**
 * Tells the head of the audit unit about assessors who turned out to have ties, and an assessor where his assessment
 * is.
 */
export const assessorTiles: NonNullable<Module['tiles']> = async ({db, clock}, {ability, actor}) => {
  const today = clock.today()
  if (actor.grants.some(({role, scopeKind}) => role === 'external-assessor' && scopeKind === 'quality-assessment'))
    return (await visibleAssessments(db, ability))
      .filter(({kind}) => kind !== selfKind)
      .map(({id, state}) => {
        const his = isAssessorsTurn(state)
        return {
          label: {key: `assessor.tile.${his ? state : 'invited'}`},
          count: null,
          href: assessmentPath(id),
          tone: his ? ('due' as const) : ('info' as const),
          icon: 'clipboard',
        }
      })
  if (!canSome(ability, 'edit', assessmentSubject)) return []
  const open = (await visibleAssessments(db, ability)).filter((row) => row.kind !== selfKind && !isCompleted(row))
  const teams = await Promise.all(open.map((assessment) => readTeam(db, assessment, today)))
  return teams.flatMap((team, at) => {
    const tied = team.filter(({part, ties}) => ties.length > 0 && stateOf(part, today) !== 'ended')
    if (tied.length === 0) return []
    const href = teamPath(open[at]?.id ?? '')
    return [{label: {key: 'assessor.tile.tied'}, count: tied.length, href, tone: 'due' as const}]
  })
}
