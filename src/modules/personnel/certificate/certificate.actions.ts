import {can, type Deps, type Reader, type Work} from '#core'
import {conflict, forbidden, invalidField, notFound} from '#lib'
import {type Signer, signersOf} from '#services/approvals'
import {certificateRegister, takeNumber} from '#services/registers'
import {formatDay, fullName} from '#thai'
import {readForm} from '#web/fields'
import type {Body} from '../entry/entry-form.ts'
import {datedRowsOf, visibleOfficial, visibleOfficialHeld} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {breaksInFile} from '../official/tenure/index.ts'
import {provinceOfUnit} from '../unit/unit.store.ts'
import {officeOfUnit, unitLetterheads} from '../unit/unit-directory.ts'
import {type CertificateRow, certificates, visibleCertificate} from './certificate.store.ts'
import {certificateAnswer, certifiedText, newCertificate, type Said} from './certificate.ts'

/**
 * A request by the official himself, or by HR in his name.
 * @returns its id
 * @throws Refusal not-found, forbidden, invalid
 */
export async function askCertificate(work: Work, officialId: string, body: Body): Promise<string> {
  const row = await visibleOfficial(work.db, work.ability, officialId)
  if (!row) throw notFound()
  if (!mayAskCertificate(work.ability, row)) throw forbidden()
  const {purpose, withSalary} = readForm(newCertificate, body)
  return certificates.add(
    work,
    {
      officialId,
      purpose,
      withSalary: Number(withSalary),
      state: 'waiting',
      askedAt: work.now,
      askedByName: work.actor.name,
    },
    'asked',
    {unitId: row.unitId},
  )
}

export const mayAskCertificate = (ability: Work['ability'], row: OfficialRow): boolean =>
  can(ability, 'ask', 'Official', row) || can(ability, 'issue', 'Certificate', row)

/** The offices that sign a certificate. */
const offices = ['governor', 'head-of-office', 'unit-head'] as const

type Asked = Pick<Deps, 'abilityOf' | 'slices' | 'clock'>

/** The people who may sign today. For the people of a group, the head of its office signs. */
export async function certificateSigners(deps: Asked, db: Reader, {unitId}: {unitId: string}) {
  return signersOf(deps, db, {offices, unitId: await officeOfUnit(db, unitId), matter: 'certificate'})
}

/** What a certificate would say if it were issued now. */
export async function certificateWords(db: Reader, row: OfficialRow, asked: CertificateRow) {
  const unit = (await unitLetterheads(db, [row.unitId])).get(row.unitId) ?? ''
  const breaks = breaksInFile(row.enteredOn, (await datedRowsOf(db, row.id)).status)
  return certifiedText({row, unit, breaks}, {purpose: asked.purpose, withSalary: asked.withSalary === 1})
}

/**
 * HR issues a certificate with the next number in its register, or refuses it with a reason. The text is stored and
 * never changes.
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function settleCertificate(work: Work, deps: Asked, id: string, body: Body): Promise<'issue' | 'refuse'> {
  const asked = await visibleCertificate(work.db, work.ability, id)
  const row = asked && (await visibleOfficialHeld(work.db, work.ability, asked.officialId))
  if (!asked || !row) throw notFound()
  if (row.id === work.actor.officialId) throw forbidden('certificate.problem.own')
  work.require('issue', 'Certificate', row)
  const {outcome, signer: signerId, reason, version} = readForm(certificateAnswer, body)
  const held = await certificates.locked(work, id, null)
  if (held.state !== 'waiting' || held.version !== version) throw conflict('certificate.problem.answered')
  const answered = {answeredAt: work.now, answeredByName: work.actor.name}
  if (outcome === 'refuse') {
    const why = {unitId: row.unitId, ...(reason !== null && {reason})}
    await certificates.change(work, held, {...answered, state: 'refused', reason}, 'refused', why)
    return outcome
  }
  const signer = (await certificateSigners(deps, work.db, row)).find((each) => each.id === signerId)
  if (!signer) throw invalidField('signer', 'form.choiceRequired')
  if (asked.withSalary === 1 && row.salary === null) throw invalidField('outcome', 'certificate.problem.noSalary')
  const said = await saidOf(work, row, asked, signer)
  const provinceId = await provinceOfUnit(work.db, row.unitId)
  const holder = {subject: 'Certificate', subjectId: id, label: `หนังสือรับรอง ${fullName(row)}`, on: work.today}
  const {number, year} = await takeNumber(work, deps, {provinceId, code: certificateRegister}, {manner: 'next'}, holder)
  const issued = {number, numberYear: year, issuedOn: work.today, said: JSON.stringify(said)}
  await certificates.change(work, held, {...answered, ...issued, state: 'issued'}, 'issued', {
    unitId: row.unitId,
    after: {number: `${number}/${year}`},
  })
  return outcome
}

/** The text to store. The office at the top is the province's own, or that of the unit whose head signs. */
async function saidOf(work: Work, row: OfficialRow, asked: CertificateRow, signer: Signer): Promise<Said> {
  const text = await certificateWords(work.db, row, asked)
  const unit = await officeOfUnit(work.db, row.unitId)
  const post = signer.lines.at(-1) ?? ''
  const office =
    signer.office === 'unit-head'
      ? ((await unitLetterheads(work.db, [unit])).get(unit) ?? '')
      : post.replace(/^(ผู้ว่าราชการ|หัวหน้า)/, '')
  return {office, text, givenOn: `ให้ไว้ ณ วันที่ ${formatDay(work.today, 'th', 'long')}`, signature: signer.lines}
}
