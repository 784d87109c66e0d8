// The fields of a committee member's forms. They depend on how the seat is filled, on its capacity and on the type of
// committee.
import {field, type Input, type VersionedInput} from '#web'
import {multipleChoiceSchema} from '#web/fields'
import {committeeLetterField, committeeReasonField} from './committee.actions.ts'
import type {CommitteeRequirements} from './committee-kind.ts'
import type {SeatAppointmentType} from './member.ts'

const {asRemovableField} = field

const expertise = (values: readonly string[]) =>
  field.withSchema(
    field.checkboxes(values, 'committee.field', {label: 'committee.fields', help: 'committee.fieldsHelp'}),
    multipleChoiceSchema(values).refine((chosen) => chosen.length > 0, 'form.required'),
  )

const detailFields = {
  name: asRemovableField(field.text(255, {label: 'committee.personName'})),
  post: field.text(255, {label: 'committee.post', help: 'committee.postHelp', optional: true}),
  inspector: field.yesNo({label: 'committee.inspector'}),
  accountName: field.text(40, {label: 'committee.accountName', help: 'committee.accountNameHelp', optional: true}),
  fields: asRemovableField(expertise([])),
  otherCommittees: asRemovableField(
    field.integer(0, 99, {label: 'committee.otherCommittees', help: 'committee.otherCommitteesHelp', optional: true}),
  ),
  ministry: field.text(255, {label: 'committee.ministry', help: 'committee.ministryHelp', optional: true}),
  localExecutive: asRemovableField(
    field.radios(['yes', 'no'], 'layout', {
      label: 'committee.localExecutive',
      help: 'committee.localExecutiveHelp',
      optional: true,
    }),
  ),
}

/**
 * Adapts the detail fields to a seat, hiding those that do not apply. An official's ministry is optional, because the
 * personnel register supplies it.
 */
export function adaptMemberDetailFields({way, capacity}: SeatAppointmentType, {expertFields}: CommitteeRequirements) {
  const isExpert = capacity === 'expert' && expertFields.length > 0
  const ministry = way === 'person' ? field.text(255, {label: 'committee.ministry'}) : detailFields.ministry
  return {
    ...(way !== 'person' && {name: null, post: null, accountName: null}),
    ...(!(way === 'person' && capacity === 'chair') && {inspector: null}),
    ...(isExpert ? {fields: expertise(expertFields)} : {fields: null, otherCommittees: null}),
    ministry: capacity === 'elected' ? ministry : null,
    ...(capacity !== 'local-council' && {localExecutive: null}),
  }
}

const toDay = field.date({label: 'committee.toDay', help: 'committee.toDayHelp', optional: true})
export const termFields = {letter: committeeLetterField, fromDay: field.date({label: 'committee.fromDay'}), toDay}

export const newMemberFields = {
  officialId: asRemovableField(field.reference({label: 'committee.officialId'})),
  positionId: asRemovableField(field.reference({label: 'committee.positionId'})),
  ...detailFields,
  replacesId: field.reference({label: 'committee.replacesId', help: 'committee.replacesHelp', optional: true}),
  ...termFields,
}
export type NewMember = Partial<Input<typeof newMemberFields>> & Input<typeof termFields> & {replacesId: string | null}

/**
 * The fields for editing a membership. They cannot replace the person, although an external member's name can be
 * corrected.
 */
export const memberChangeFields = {...detailFields, ...termFields}
export type MemberChange = VersionedInput<typeof memberChangeFields>

export const termRenewalFields = {
  fromDay: field.date({label: 'committee.fromDay', help: 'committee.renewedFromHelp'}),
  toDay,
  letter: committeeLetterField,
}
export type TermRenewal = VersionedInput<typeof termRenewalFields>

export const membershipEndFields = {
  lastDay: field.date({label: 'committee.lastDay', help: 'committee.lastDayHelp'}),
  reason: committeeReasonField,
}
export type MembershipEndInput = VersionedInput<typeof membershipEndFields>
