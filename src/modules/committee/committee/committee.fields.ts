// The fields of a committee's forms.
import {z} from 'zod'
import {field, type Input} from '#web'
import {choice} from '#web/fields'
import {committeeKinds} from './committee-kind.ts'

/** These forms refuse a missing version as invalid. The page carries it already, so `widgets` leaves this one out. */
export const versionField = field.hidden(z.coerce.number('form.unreadable').int())

export const letterField = field.text(255, {label: 'committee.letter', help: 'committee.letterHelp', optional: true})
export const reasonField = field.textarea(2000, {label: 'committee.reason'})

const headFields = {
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

export const changeFields = {...headFields, version: versionField}
export type CommitteeChange = Input<typeof changeFields>

export const closureFields = {
  closedOn: field.date({label: 'committee.closedOn'}),
  reason: reasonField,
  version: versionField,
}
export type CommitteeClosure = Input<typeof closureFields>
