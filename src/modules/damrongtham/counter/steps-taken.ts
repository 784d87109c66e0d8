// The steps of a dispute or a request stand in an order: their days keep it, and later ones fall with an earlier one.
import type {Translate} from '#core'
import {conflict, type Problem} from '#lib'
import type {Day} from '#thai'
import {type Consequence, correctionReason, field, type Input} from '#web'
import {problemAt, requiredText} from '#web/fields'
import {dayConsequence} from '../matter/consequences.ts'
import type {Due} from './law.ts'

/** A step that was taken. `label` is a message key; `round` tells meetings, or letters, apart. */
export type Taken = {name: string; label: string; round?: number}

const keyOf = ({name, round}: Taken) => (round ? `${name}-${round}` : name)
const labelOf = ({label, round}: Taken, t: Translate) => (round ? `${t(label)} (${round})` : t(label))

export const stepWithdrawalFields = {
  step: field.custom({kind: 'radios', label: 'centreCorrection.step'}, requiredText(40)),
  reason: correctionReason,
}
export type StepWithdrawal = Input<typeof stepWithdrawalFields>

export const stepChoice = (steps: readonly Taken[], t: Translate) => ({
  step: {options: steps.map((step) => ({value: keyOf(step), label: labelOf(step, t)}))},
})

/** The chosen step and all after it. @throws Refusal conflict */
export function stepsFrom<T extends Taken>(steps: readonly T[], key: string): T[] {
  const at = steps.findIndex((step) => keyOf(step) === key)
  if (at < 0) throw conflict('centreCorrection.problem.withdrawn')
  return steps.slice(at)
}

export const stepConsequences = (steps: readonly Taken[], dues: readonly Due[], t: Translate): Consequence[] => [
  ...steps.map((step) => ({label: labelOf(step, t), value: t('centreCorrection.recorded')})),
  ...dues.map(({what, dueOn}) => ({
    ...dayConsequence(what, dueOn, t),
    label: t('centreCorrection.due', {what: t(what)}),
  })),
]

export const correctionPaths = (under: string) => ({correct: `${under}/correction`, withdraw: `${under}/mistake`})

type Dated = Day | null | undefined

/** The typed days, given with the names of their fields, must keep their places among the others. */
export function orderProblems(chain: readonly (Dated | [field: string, day: Dated])[]): Problem[] {
  const days = chain.map((each) => (Array.isArray(each) ? each[1] : each))
  return chain.flatMap((each, at) => {
    if (!Array.isArray(each) || !each[1]) return []
    const [name, day] = each
    const before = days.slice(0, at).findLast((other) => other && other > day)
    const after = days.slice(at + 1).find((other) => other && other < day)
    if (after) return problemAt(name, 'counter.notAfter', {day: after})
    return before ? problemAt(name, 'counter.notBefore', {day: before}) : []
  })
}
