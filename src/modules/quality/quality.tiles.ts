// Tiles about quality: the external assessment and its preparation, and the improvements.

import {can, type Module} from '#core'
import {ownAuditUnits} from '#modules/audit'
import type {Tile} from '#services/tasks'
import {addMonths, type Day} from '#thai'
import {awaitingHead, countToAnswer} from './assessment/assessment.store.ts'
import {assessmentPath, assessmentsPath} from './assessment/assessment.ts'
import {stepsDue} from './cycle/cycle-step.store.ts'
import {unitCycle} from './cycle/unit-cycle.ts'
import {countLateActions, countUnplannedActions} from './improvement/improvement.store.ts'
import {improvementsPath} from './improvement/improvement.ts'

type Tiles = NonNullable<Module['tiles']>

const counted = (key: string, count: number, href: string, dueOn: Day | null = null): Tile[] =>
  count > 0 ? [{label: {key: `quality.tile.${key}`}, count, href, tone: 'due', dueOn}] : []

export const qualityTiles: Tiles = async (deps, {ability, actor}) => {
  if (actor.kind !== 'account') return []
  const {db, clock} = deps
  const units = await ownAuditUnits(db, ability, 'read', 'ImprovementAction')
  const [unit] = units
  if (!unit) return []
  const today = clock.today()
  // the governor is told when the assessment is due, but its preparation is the unit's own work
  const works = units.filter(({unitId}) => can(ability, 'improve', 'ImprovementAction', {unitId})).map(({id}) => id)
  const headed = units.filter(({unitId}) => can(ability, 'plan', 'ImprovementAction', {unitId})).map(({id}) => id)
  const [warning, steps, next, answers, unplanned, late] = await Promise.all([
    warningOf(deps, unit.id, today),
    stepsDue(db, works, addMonths(today, 1)),
    awaitingHead(db, headed),
    countToAnswer(db, works),
    countUnplannedActions(db, headed),
    countLateActions(db, works, today),
  ])
  return [
    ...warning,
    ...counted('answers', answers, assessmentsPath),
    ...next.map(({id, state}) => ({
      label: {key: `quality.tile.${state === 'concluded' ? 'report' : 'conclude'}`},
      count: null,
      href: assessmentPath(id),
      tone: 'due' as const,
    })),
    ...counted('unplanned', unplanned, improvementsPath),
    ...counted(
      'steps',
      steps.length,
      steps[0] ? assessmentPath(steps[0].assessmentId) : assessmentsPath,
      steps[0]?.dueOn,
    ),
    ...counted('late', late.count, improvementsPath, late.dueOn),
  ]
}

/** Begins a year before the assessment is due. */
async function warningOf(deps: Parameters<Tiles>[0], unitId: string, today: string): Promise<Tile[]> {
  const {dueOn, warnOn} = await unitCycle(deps, unitId)
  if (dueOn === null || warnOn === null || today < warnOn) return []
  const over = dueOn < today
  const label = {key: `quality.tile.${over ? 'over' : 'due'}`}
  return [{label, count: null, href: assessmentsPath, tone: over ? 'breached' : 'due', dueOn}]
}
