import {field, type Versioned} from '#web'

export const planFields = {
  remedy: field.textarea(8000, {label: 'improvement.remedy'}),
  ownerId: field.reference({label: 'improvement.fact.owner'}),
  dueOn: field.plannedDay({label: 'improvement.fact.dueOn'}),
}
export type PlanText = Versioned<typeof planFields>

const outcomeFields = <const V extends string>(outcomes: readonly V[]) => ({
  outcome: field.radios(outcomes, 'improvement.followed', {label: 'improvement.outcome'}),
  onDay: field.actDay({label: 'improvement.onDay'}),
  words: field.textarea(8000, {label: 'improvement.words'}),
})

export const followUpFields = outcomeFields(['progress', 'done'])
export type FollowUpText = Versioned<typeof followUpFields>

export const verificationFields = outcomeFields(['closed', 'not-done'])
export type VerificationText = Versioned<typeof verificationFields>
