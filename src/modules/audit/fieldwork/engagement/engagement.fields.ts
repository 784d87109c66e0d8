import {field, type Input, type VersionedInput} from '#web'
import {auditKinds} from '../../audit-kind.ts'

/** The fields for opening an engagement outside the annual plan, including who ordered it and why. */
export const specialEngagementFields = {
  title: field.text(240, {label: 'engagement.form.special.name'}),
  agencyId: field.reference({label: 'engagement.fact.agency'}),
  kind: field.select(auditKinds, 'audit.kind', {label: 'audit.planForm.item.kind'}),
  specialReason: field.textarea(2000, {
    label: 'engagement.form.special.reason',
    help: 'engagement.form.special.reasonHelp',
    rows: 3,
  }),
  specialLetter: field.text(120, {label: 'engagement.form.special.letter', optional: true}),
  specialDueOn: field.plannedDay({label: 'engagement.fact.specialDueOn', optional: true}),
  personDays: field.integer(1, 2000, {label: 'audit.planForm.item.personDays'}),
}
export type SpecialEngagement = Omit<Input<typeof specialEngagementFields>, 'specialDueOn'> & {
  specialDueOn?: string | null
}

const planPart = (name: string, extras: {neededWhen?: string} = {}) =>
  field.textarea(8000, {
    ...extras,
    label: `engagement.plan.${name}`,
    help: `engagement.plan.${name}Help`,
    optional: true,
    rows: 5,
  })

/** The fields of the engagement plan: scope, criteria and risks. */
export const engagementPlanFields = {
  scope: planPart('scope', {neededWhen: 'stage.needed.notice'}),
  criteria: planPart('criteria'),
  risks: planPart('risks'),
}
export type EngagementPlanInput = VersionedInput<typeof engagementPlanFields>

/** The fields that record who requested a consulting engagement, and the agreed scope. */
export const consultingAgreementFields = {
  askedBy: field.text(200, {label: 'engagement.advice.askedBy'}),
  askedOn: field.actDay({label: 'engagement.advice.askedOn'}),
  scope: field.textarea(8000, {label: 'engagement.plan.scope', rows: 5}),
}
export type ConsultingAgreementInput = VersionedInput<typeof consultingAgreementFields>

const stepDay = (name: string) => field.asRemovableField(field.actDay({label: `engagement.fact.${name}`}))
const letter = (label: string) => field.asRemovableField(field.text(120, {label, width: 'medium'}))

/**
 * All fields of an engagement that can be corrected. The form shows only the fields that were entered for the
 * engagement.
 */
export const engagementCorrectionFields = {
  title: specialEngagementFields.title,
  personDays: field.asRemovableField(specialEngagementFields.personDays),
  specialReason: field.asRemovableField(specialEngagementFields.specialReason),
  specialLetter: specialEngagementFields.specialLetter,
  specialDueOn: specialEngagementFields.specialDueOn,
  notifiedOn: stepDay('notifiedOn'),
  noticeLetter: letter('auditPaper.field.noticeLetter'),
  programmeApprovedOn: stepDay('programmeApprovedOn'),
  signer: field.asRemovableField(field.choiceOrText(200, {label: 'auditPaper.field.signer'})),
  startedOn: stepDay('startedOn'),
  fieldworkEndedOn: stepDay('fieldworkEndedOn'),
  draftIssuedOn: stepDay('draftIssuedOn'),
  draftLetter: letter('auditCorrection.field.draftLetter'),
  responseDueOn: field.asRemovableField(field.plannedDay({label: 'engagement.fact.responseDueOn'})),
  reportSubmittedOn: field.actDay({label: 'engagement.fact.reportSubmittedOn', optional: true}),
  closedOn: stepDay('closedOn'),
}
export type EngagementCorrectionInput = Input<typeof engagementCorrectionFields>
