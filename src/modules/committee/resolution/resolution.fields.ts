import {field, type Input, toUntranslatedOptions} from '#web'
import {optionalChoice, optionalText, optionalWholeNumber, requiredChoice} from '#web/fields'
import type {Seat} from '../meeting/seat.store.ts'
import type {UnansweredRemark} from '../minutes/minutes.store.ts'
import {penaltyChoices} from './penalty.ts'
import {type VoteMethod, voteMethods} from './vote.ts'

const choices = ['for', 'against', 'abstain'] as const

/**
 * Builds the fields for each member's vote in a roll-call vote. They are optional here, because `tallyVote` reports
 * missing votes.
 */
export const buildRollCallVoteFields = (method: VoteMethod, seats: readonly Seat[]) =>
  field.rows({
    keys: method === 'by-name' ? seats.map(({id}) => id) : [],
    nameOf: (_, memberId) => `choice-${memberId}`,
    fieldsOf(memberId) {
      const values = {name: seats.find(({id}) => id === memberId)?.name ?? ''}
      const radios = field.radios(choices, 'resolution.choice', {label: 'resolution.field.member', values})
      return {choice: field.withSchema(radios, optionalChoice(choices).catch(null))}
    },
  })

/** The fields of a vote count. Which are required depends on the voting method, so `tallyVote` checks that. */
export const voteCountFields = {
  way: field.hidden(requiredChoice(voteMethods)),
  choices: buildRollCallVoteFields('assent', []),
  for: field.custom({kind: 'number', label: 'resolution.choice.for'}, optionalWholeNumber(0, 200)),
  against: field.custom({kind: 'number', label: 'resolution.choice.against'}, optionalWholeNumber(0, 200)),
  abstained: field.custom(
    {kind: 'number', label: 'resolution.choice.abstain', help: 'resolution.field.abstainHelp', optional: true},
    optionalWholeNumber(0, 200),
  ),
  casting: field.select(['for', 'against'], 'resolution.choice', {
    help: 'resolution.field.castingHelp',
    blank: 'resolution.field.noCasting',
    optional: true,
  }),
}

/** Hides the fields that do not apply to a voting method. */
export const adaptWidgetsToVoteMethod = (method: VoteMethod) => ({
  ...((method === 'assent' || method === 'by-name') && {for: null, against: null, abstained: null}),
  ...(method === 'assent' && {casting: null, instead: null}),
  ...(method !== 'assent' && {text: {label: 'resolution.field.motion', help: 'resolution.field.motionHelp'}}),
})

export const alternativeDecisionField = field.textarea(8000, {
  help: 'resolution.field.insteadHelp',
  optional: true,
  rows: 3,
})

export const voteFields = {
  ...voteCountFields,
  text: field.withSchema(field.textarea(20_000, {rows: 5}), optionalText(20_000)),
  instead: alternativeDecisionField,
  penalty: field.custom(
    {
      kind: 'radios',
      help: 'resolution.field.penaltyHelp',
      options: toUntranslatedOptions(penaltyChoices),
    },
    optionalChoice(penaltyChoices),
  ),
}
export type VoteInput = Input<typeof voteFields>

/**
 * When a meeting confirms earlier minutes, it answers the members' remarks on them. This builds one answer field for
 * each remark.
 */
export const buildRemarkAnswerFields = (remarks: readonly UnansweredRemark[]) =>
  field.rows({
    keys: remarks.map(({id}) => id),
    nameOf: (_, remarkId) => `answer-${remarkId}`,
    fieldsOf(remarkId) {
      const {memberName: name = '', text = ''} = remarks.find(({id}) => id === remarkId) ?? {}
      const messages = {label: 'resolution.field.remark', help: 'resolution.field.remarkHelp', values: {name, text}}
      return {answer: field.textarea(8000, {...messages, optional: true, rows: 2})}
    },
  })

export const dissentFields = {
  memberId: field.reference({label: 'resolution.dissent.member'}),
  reason: field.textarea(8000, {label: 'resolution.dissent.reason', optional: true}),
  withoutReason: field.checkbox({label: 'resolution.dissent.withoutReason'}),
}
export type DissentInput = Omit<Input<typeof dissentFields>, 'withoutReason'>

export const resolutionTaskFields = {
  what: field.textarea(2000, {label: 'resolution.task.what'}),
  who: field.text(240, {label: 'resolution.task.who', help: 'assignment.help.who'}),
  dueOn: field.plannedDay({label: 'resolution.task.dueOn', optional: true}),
}
