import {can, type Deps, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound} from '#lib'
import {archiveSignedDocument, requireSigner, signedCopyFields} from '#services/documents'
import {certificateRegisterCode, issueRegisterNumber, type RegisterNumberRequest} from '#services/registers'
import {optionalSignerField} from '#services/signatures'
import {fullName} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {findVisibleOfficial, lockVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {isNotAppointed} from '../official/official-status.ts'
import {provinceOfUnit} from '../unit/unit.store.ts'
import {
  buildCertificateContent,
  buildCertificateHeadAndSignature,
  certificateTemplate,
  loadCertificateSigning,
} from './certificate.paper.ts'
import {certificates, findVisibleCertificate} from './certificate.store.ts'
import type {CertificatePayload} from './certificate.ts'

export const certificateRequestFields = {
  purpose: field.text(200, {label: 'certificate.purpose', help: 'certificate.purposeHelp', optional: true}),
  withSalary: field.checkbox({label: 'certificate.withSalary', optional: true}),
}

export const certificateAnswerFields = {
  outcome: field.radios(['issue', 'refuse'], 'certificate.verb', {label: 'certificate.outcome'}),
  signer: optionalSignerField,
  reason: field.textarea(2000, {
    label: 'certificate.reason',
    help: 'certificate.reasonHelp',
    rows: 2,
    optional: true,
    shownIf: {field: 'outcome', is: ['refuse']},
  }),
}

/**
 * The optional number and date fields for a certificate that was already signed as a printed draft. If they are empty,
 * it gets the next number and today's date.
 */
export const certificateNumberingFields = {
  number: field.integer(1, 999_999, {label: 'certificate.number', help: 'certificate.numberHelp', optional: true}),
  issuedOn: field.date({
    label: 'certificate.issuedOn',
    help: 'certificate.issuedOnHelp',
    optional: true,
    usualWithin: 30,
  }),
  ...signedCopyFields,
}

type CertificateRequest = Input<typeof certificateRequestFields>
type CertificateAnswer = VersionedInput<typeof certificateAnswerFields> &
  Partial<Input<typeof certificateNumberingFields>>

/** Validates that issuing a certificate names a signer, and that refusing it gives a reason. */
export const validateCertificateAnswer = ({outcome, signer, reason}: Partial<CertificateAnswer>) => [
  ...(outcome === 'issue' && signer === null ? [buildFieldError('signer', 'form.choiceRequired')] : []),
  ...(outcome === 'refuse' && reason === null ? [buildFieldError('reason', 'form.required')] : []),
]

/**
 * Records a request for a certificate, made by the official or by HR on their behalf.
 * @returns The request's ID.
 * @throws Refusal not-found, forbidden or invalid.
 */
export async function requestCertificate(
  tx: Tx,
  officialId: string,
  {purpose, withSalary}: CertificateRequest,
): Promise<string> {
  const row = orNotFound(await findVisibleOfficial(tx.db, tx.ability, officialId))
  if (!canRequestCertificate(tx.ability, row)) throw forbidden()
  if (isNotAppointed(row)) throw conflict('newcomer.problem.noService')
  return certificates.add(
    tx,
    {
      officialId,
      purpose,
      withSalary: Number(withSalary),
      state: 'waiting',
      askedAt: tx.now,
      askedByName: tx.actor.name,
    },
    'asked',
    {unitId: row.unitId},
  )
}

export const canRequestCertificate = (ability: Tx['ability'], row: OfficialRow): boolean =>
  can(ability, 'ask', 'Official', row) || can(ability, 'issue', 'Certificate', row)

/**
 * HR issues a certificate with a number in its register, or refuses it with a reason. The text is stored and
 * never changes.
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function answerCertificateRequest(
  tx: Tx,
  deps: Deps,
  id: string,
  {outcome, signer: signerId, reason, version, number: typed, issuedOn, scan, signerChanges}: CertificateAnswer,
): Promise<'issue' | 'refuse'> {
  const request = await findVisibleCertificate(tx.db, tx.ability, id)
  const row = request && (await lockVisibleOfficial(tx.db, tx.ability, request.officialId))
  if (!request || !row) throw notFound()
  if (row.id === tx.actor.officialId) throw forbidden('certificate.problem.own')
  tx.require('issue', 'Certificate', row)
  const locked = await certificates.locked(tx, id, null)
  if (locked.state !== 'waiting' || locked.version !== version) throw conflict('certificate.problem.answered')
  if (outcome === 'issue' && isNotAppointed(row)) throw conflict('newcomer.problem.noService')
  const answered = {answeredAt: tx.now, answeredByName: tx.actor.name}
  if (outcome === 'refuse') {
    const why = {unitId: row.unitId, ...(reason !== null && {reason})}
    await certificates.change(tx, locked, {...answered, state: 'refused', reason}, 'refused', why)
    return outcome
  }
  if (request.withSalary === 1 && row.salary === null) throw invalidField('outcome', 'certificate.problem.noSalary')
  const on = issuedOn ?? tx.today
  if (on > tx.today) throw invalidField('issuedOn', 'register.problem.notYet')
  const {signers} = await loadCertificateSigning(deps, tx.db, row, on)
  const signer = requireSigner(signers, signerId ?? '')
  const {text, indents} = await buildCertificateContent(tx.db, row, request)
  const payload = {text, indents, ...(await buildCertificateHeadAndSignature(tx.db, row, signer, on))}
  const provinceId = await provinceOfUnit(tx.db, row.unitId)
  const holder = {subject: 'Certificate', subjectId: id, label: `หนังสือรับรอง ${fullName(row)}`, on}
  const wanted: RegisterNumberRequest = typed ? {manner: 'external', number: typed, reason: null} : {manner: 'next'}
  const {number, year} = await issueRegisterNumber(
    tx,
    deps,
    {provinceId, code: certificateRegisterCode},
    wanted,
    holder,
  )
  const issued = {number, numberYear: year, issuedOn: on, said: JSON.stringify(payload satisfies CertificatePayload)}
  await certificates.change(tx, locked, {...answered, ...issued, state: 'issued'}, 'issued', {
    unitId: row.unitId,
    after: {number: `${number}/${year}`},
  })
  const record = {subject: 'Certificate', subjectId: id, unitId: row.unitId}
  await archiveSignedDocument(
    tx,
    deps,
    certificateTemplate(),
    {subjectId: id, record, on},
    {signer: signerId, scan, signerChanges},
  )
  return outcome
}

/** Revokes an issued certificate, which keeps its number and text, or reopens a refused request. */
export async function withdrawCertificate(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const request = orNotFound(await findVisibleCertificate(tx.db, tx.ability, id))
  const {officialId, unitId} = request
  tx.require('issue', 'Certificate', {id: officialId, unitId})
  const row = await certificates.locked(tx, id, version)
  if (row.state === 'issued')
    return certificates.change(tx, row, {state: 'revoked', reason}, 'revoked', {unitId, reason})
  if (row.state !== 'refused') throw conflict('certificate.problem.nothingToWithdraw')
  const waiting = {state: 'waiting', reason: null, answeredAt: null, answeredByName: null} as const
  await certificates.change(tx, row, waiting, 'reopened', {unitId, reason})
}
