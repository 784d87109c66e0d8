import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound} from '#lib'
import {type Signer, signersOf} from '#services/approvals'
import {certificateRegister, takeNumber} from '#services/registers'
import {formatDay, fullName} from '#thai'
import {field, type Input, type Versioned} from '#web'
import {optionalText, problemAt} from '#web/fields'
import {datedRowsOf, lockVisibleOfficial, visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {servesElsewhere} from '../official/official-status.ts'
import {breaksInFile, lastingBreak} from '../official/tenure/index.ts'
import {provinceOfUnit} from '../unit/unit.store.ts'
import {officeOfUnit, unitLetterheads} from '../unit/unit-directory.ts'
import {type CertificateRow, certificates, visibleCertificate} from './certificate.store.ts'
import {type CertificatePayload, certifiedText} from './certificate.ts'

export const requestFields = {
  purpose: field.text(200, {label: 'certificate.purpose', help: 'certificate.purposeHelp', optional: true}),
  withSalary: field.checkbox({label: 'certificate.withSalary', optional: true}),
}

export const answerFields = {
  outcome: field.radios(['issue', 'refuse'], 'certificate.verb', {label: 'certificate.outcome'}),
  signer: field.custom({kind: 'select', label: 'certificate.signer', help: 'certificate.signerHelp'}, optionalText(60)),
  reason: field.textarea(2000, {label: 'certificate.reason', help: 'certificate.reasonHelp', rows: 2, optional: true}),
}

type CertificateRequest = Input<typeof requestFields>
type CertificateAnswer = Versioned<typeof answerFields>

/** A certificate is issued with a signer, or refused with a reason. */
export const checkAnswer = ({outcome, signer, reason}: Partial<CertificateAnswer>) => [
  ...(outcome === 'issue' && signer === null ? [problemAt('signer', 'form.choiceRequired')] : []),
  ...(outcome === 'refuse' && reason === null ? [problemAt('reason', 'form.required')] : []),
]

/**
 * A request by the official himself, or by HR in his name.
 * @returns its id
 * @throws Refusal not-found, forbidden, invalid
 */
export async function askCertificate(
  tx: Tx,
  officialId: string,
  {purpose, withSalary}: CertificateRequest,
): Promise<string> {
  const row = orNotFound(await visibleOfficial(tx.db, tx.ability, officialId))
  if (!mayAskCertificate(tx.ability, row)) throw forbidden()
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

export const mayAskCertificate = (ability: Tx['ability'], row: OfficialRow): boolean =>
  can(ability, 'ask', 'Official', row) || can(ability, 'issue', 'Certificate', row)

/** The offices that sign a certificate. */
const offices = ['governor', 'head-of-office', 'unit-head'] as const

type CertificateDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

/** The people who may sign today. For the people of a group, the head of its office signs. */
export async function certificateSigners(deps: CertificateDeps, db: Reader, {unitId}: {unitId: string}) {
  return signersOf(deps, db, {offices, unitId: await officeOfUnit(db, unitId), matter: 'certificate'})
}

/** What a certificate would say if it were issued now. */
export async function certificateContent(db: Reader, row: OfficialRow, request: CertificateRow) {
  const unit = (await unitLetterheads(db, [row.unitId])).get(row.unitId) ?? ''
  const {status} = await datedRowsOf(db, row.id)
  const breaks = breaksInFile(row.enteredOn, status)
  const movedOn = lastingBreak(breaksInFile(row.enteredOn, status, servesElsewhere))?.from ?? null
  return certifiedText({row, unit, breaks, movedOn}, {purpose: request.purpose, withSalary: request.withSalary === 1})
}

/**
 * HR issues a certificate with the next number in its register, or refuses it with a reason. The text is stored and
 * never changes.
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function settleCertificate(
  tx: Tx,
  deps: CertificateDeps,
  id: string,
  {outcome, signer: signerId, reason, version}: CertificateAnswer,
): Promise<'issue' | 'refuse'> {
  const request = await visibleCertificate(tx.db, tx.ability, id)
  const row = request && (await lockVisibleOfficial(tx.db, tx.ability, request.officialId))
  if (!request || !row) throw notFound()
  if (row.id === tx.actor.officialId) throw forbidden('certificate.problem.own')
  tx.require('issue', 'Certificate', row)
  const locked = await certificates.locked(tx, id, null)
  if (locked.state !== 'waiting' || locked.version !== version) throw conflict('certificate.problem.answered')
  const answered = {answeredAt: tx.now, answeredByName: tx.actor.name}
  if (outcome === 'refuse') {
    const why = {unitId: row.unitId, ...(reason !== null && {reason})}
    await certificates.change(tx, locked, {...answered, state: 'refused', reason}, 'refused', why)
    return outcome
  }
  const signer = (await certificateSigners(deps, tx.db, row)).find((each) => each.id === signerId)
  if (!signer) throw invalidField('signer', 'form.choiceRequired')
  if (request.withSalary === 1 && row.salary === null) throw invalidField('outcome', 'certificate.problem.noSalary')
  const payload = await payloadOf(tx, row, request, signer)
  const provinceId = await provinceOfUnit(tx.db, row.unitId)
  const holder = {subject: 'Certificate', subjectId: id, label: `หนังสือรับรอง ${fullName(row)}`, on: tx.today}
  const {number, year} = await takeNumber(tx, deps, {provinceId, code: certificateRegister}, {manner: 'next'}, holder)
  const issued = {number, numberYear: year, issuedOn: tx.today, said: JSON.stringify(payload)}
  await certificates.change(tx, locked, {...answered, ...issued, state: 'issued'}, 'issued', {
    unitId: row.unitId,
    after: {number: `${number}/${year}`},
  })
  return outcome
}

/** The text to store. The office at the top is the province's own, or that of the unit whose head signs. */
async function payloadOf(
  tx: Tx,
  row: OfficialRow,
  request: CertificateRow,
  signer: Signer,
): Promise<CertificatePayload> {
  const text = await certificateContent(tx.db, row, request)
  const unit = await officeOfUnit(tx.db, row.unitId)
  const post = signer.lines.at(-1) ?? ''
  const office =
    signer.office === 'unit-head'
      ? ((await unitLetterheads(tx.db, [unit])).get(unit) ?? '')
      : post.replace(/^(ผู้ว่าราชการ|หัวหน้า)/, '')
  return {office, text, givenOn: `ให้ไว้ ณ วันที่ ${formatDay(tx.today, 'th', 'long')}`, signature: signer.lines}
}

/** An issued certificate is revoked, and keeps its number and text. A refused one waits again. */
export async function withdrawCertificate(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const request = orNotFound(await visibleCertificate(tx.db, tx.ability, id))
  const {officialId, unitId} = request
  tx.require('issue', 'Certificate', {id: officialId, unitId})
  const row = await certificates.locked(tx, id, version)
  if (row.state === 'issued')
    return certificates.change(tx, row, {state: 'revoked', reason}, 'revoked', {unitId, reason})
  if (row.state !== 'refused') throw conflict('certificate.problem.nothingToWithdraw')
  const waiting = {state: 'waiting', reason: null, answeredAt: null, answeredByName: null} as const
  await certificates.change(tx, row, waiting, 'reopened', {unitId, reason})
}
