// The thirty states of a docket as a few stages on one line.
import type {Translate} from '#core'
import {formatDay, type Lang} from '#thai'
import {stagesOf} from '#web'
import {type DocketState, docketStates} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {stateAfter} from './standing.ts'

/** Each stage is named by its first state, and lasts until the next stage. */
const stages = ['received', 'grieved', 'investigating', 'minor', 'report', 'no-grounds', 'appealed', 'final'] as const
type Stage = (typeof stages)[number]

const expected: Stage[] = ['investigating', 'minor', 'report', 'no-grounds', 'final']

const stageOf = (state: DocketState): Stage =>
  stages.findLast((first) => docketStates.indexOf(first) <= docketStates.indexOf(state)) ?? 'received'

/** A stage that was skipped is left out, so that it does not look done. */
export function docketStages({docket, steps}: Dossier, lang: Lang, t: Translate) {
  const days = new Map<Stage, string>([['received', docket.receivedOn]])
  for (const step of steps) {
    const state = stateAfter(step)
    if (state && !days.has(stageOf(state))) days.set(stageOf(state), step.onDay)
  }
  if (docket.closedOn) days.set('final', docket.closedOn)
  const reached = stageOf(docket.state)
  const ahead: Stage[] = docket.kind === 'grievance' ? ['grieved', 'final'] : expected
  const path = stages.filter(
    (stage, at) => stage === reached || (at < stages.indexOf(reached) ? days.has(stage) : ahead.includes(stage)),
  )
  return stagesOf(path, reached, (stage) => {
    const day = days.get(stage)
    return {label: t(`docket.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}
