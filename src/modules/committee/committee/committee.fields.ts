// The fields of a committee's forms.
import {field, type Input, type Versioned} from '#web'
import {choice} from '#web/fields'
import {committeeKinds} from './committee-kind.ts'

export const letterField = field.text(255, {label: 'committee.letter', help: 'committee.letterHelp', optional: true})
export const reasonField = field.textarea(2000, {label: 'committee.reason'})

export const headFields = {
  name: field.text(255, {label: 'committee.name', help: 'committee.nameHelp'}),
  establishedOn: field.date({label: 'committee.establishedOn', optional: true}),
  letter: letterField,
}

export const newCommitteeFields = {
  kind: field.custom({kind: 'select', label: 'committee.kind', help: 'committee.kindHelp'}, choice(committeeKinds)),
  unitId: field.reference({label: 'committee.unitId', help: 'committee.unitHelp'}),
  ...headFields,
}
export type NewCommittee = Input<typeof newCommitteeFields>

export type CommitteeChange = Versioned<typeof headFields>

export const closureFields = {
  closedOn: field.date({label: 'committee.closedOn'}),
  reason: reasonField,
}
export type CommitteeClosure = Versioned<typeof closureFields>
