import {field, type Input, type Versioned} from '#web'
import {optionalText, problemAt} from '#web/fields'

export const requestFields = {
  purpose: field.text(200, {label: 'certificate.purpose', help: 'certificate.purposeHelp', optional: true}),
  withSalary: field.checkbox({label: 'certificate.withSalary', optional: true}),
}

export const answerFields = {
  outcome: field.radios(['issue', 'refuse'], 'certificate.verb', {label: 'certificate.outcome'}),
  signer: field.custom({kind: 'select', label: 'certificate.signer', help: 'certificate.signerHelp'}, optionalText(60)),
  reason: field.textarea(2000, {label: 'certificate.reason', help: 'certificate.reasonHelp', rows: 2, optional: true}),
}

export type CertificateRequest = Input<typeof requestFields>
export type CertificateAnswer = Versioned<typeof answerFields>

/** A certificate is issued with a signer, or refused with a reason. */
export const checkAnswer = ({outcome, signer, reason}: Partial<CertificateAnswer>) => [
  ...(outcome === 'issue' && signer === null ? [problemAt('signer', 'form.choiceRequired')] : []),
  ...(outcome === 'refuse' && reason === null ? [problemAt('reason', 'form.required')] : []),
]
