import {field, type Input, type VersionedInput} from '#web'
import {auditorKinshipTypes} from './auditor-kin.ts'
import {memberRoles} from './team.ts'

export const teamMemberFields = {
  officialId: field.reference({kind: 'radios', label: 'team.field.auditor'}),
  role: field.radios(memberRoles, 'team.role'),
  fromDay: field.date(),
}
export type NewTeamMember = Input<typeof teamMemberFields>

export const peerReviewerFields = {
  accountName: field.text(120, {help: 'team.field.accountNameHelp', autocomplete: 'off'}),
  office: field.text(240, {help: 'team.field.officeHelp'}),
  fromDay: field.date(),
  toDay: field.date({help: 'team.field.toDayHelp', optional: true}),
}
export type NewPeerReviewerInput = Input<typeof peerReviewerFields>

export const disclosureFields = {
  safeguard: field.textarea(4000, {help: 'team.field.safeguardHelp'}),
  disclosureLetter: field.text(120, {label: 'team.field.letter'}),
  disclosedOn: field.actDay(),
}
export type ImpairmentDisclosureInput = VersionedInput<typeof disclosureFields>

export const auditorRelativeFields = {
  relation: field.select(auditorKinshipTypes, 'team.relation'),
  name: field.text(160, {label: 'team.field.kinName'}),
  agencyId: field.reference({label: 'team.field.agency'}),
  post: field.text(160, {optional: true}),
}
export type NewAuditorRelative = Input<typeof auditorRelativeFields>
