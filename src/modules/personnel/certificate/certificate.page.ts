import {type Ability, can, type Translate} from '#core'
import {writtenNumber} from '#services/registers'
import {fullName} from '#thai'
import {pageHead, withQuery} from '#web'
import type {CertificateRow} from './certificate.store.ts'
import {type CertificatePayload, certificatePrint, certificatesPath} from './certificate.ts'
import type {CertificateState} from './tables.ts'

const tones = {waiting: 'attention', issued: 'good', refused: 'neutral', revoked: 'neutral'} as const

const numberOf = ({number, numberYear}: CertificateRow): string | null =>
  number === null ? null : writtenNumber({number, year: numberYear ?? 0})

/** A line of a list. It leads to the printed certificate, or to the form to issue it. */
export function certificateItem(row: CertificateRow, ability: Ability, t: Translate) {
  const mayIssue = can(ability, 'issue', 'Certificate', {id: row.officialId, unitId: row.unitId})
  const issues = row.state === 'waiting' && mayIssue
  return {
    id: row.id,
    name: fullName(row),
    number: numberOf(row),
    purpose: row.purpose,
    salary: t(row.withSalary === 1 ? 'certificate.withSalary' : 'certificate.withoutSalary'),
    state: {label: t(`certificate.state.${row.state}`), tone: tones[row.state]},
    askedAt: row.askedAt,
    issuedOn: row.issuedOn,
    reason: row.reason,
    withdrawal:
      mayIssue && ['issued', 'refused'].includes(row.state) ? `${certificatesPath}/${row.id}/withdrawal` : null,
    href: row.issuedOn ? certificatePrint(row.id) : issues ? `${certificatesPath}/${row.id}/issue` : null,
  }
}

type List = {rows: CertificateRow[]; later: boolean; state: CertificateState}

/** `GET /personnel/certificates`: the certificates that HR has to issue, and those already answered. */
export function certificatesPage({rows, later, state}: List, ability: Ability, t: Translate) {
  const at = (of: CertificateState) => (of === 'waiting' ? certificatesPath : `${certificatesPath}?state=${of}`)
  return {
    ...pageHead(t('certificate.many')),
    lead: t('certificate.lead'),
    tabs: (Object.keys(tones) as CertificateState[]).map((each) => ({
      label: t(`certificate.state.${each}`),
      href: at(each),
      current: each === state,
    })),
    items: rows.map((row) => certificateItem(row, ability, t)),
    next: later ? withQuery(certificatesPath, {state, before: rows.at(-1)?.id}) : null,
    total: null,
    empty: {why: t(`certificate.none.${state}`), todo: null, action: null},
  }
}

/** The certificate as it was issued, even if the official's file has changed since. */
export function certificateDocument(row: CertificateRow, back: string) {
  const payload = JSON.parse(row.said ?? '{}') as CertificatePayload
  const number = `${numberOf(row) ?? ''}${row.state === 'revoked' ? ' (ยกเลิกแล้ว)' : ''}`
  return {title: `หนังสือรับรอง ที่ ${number} ${fullName(row)}`, crumbs: [], back, number, ...payload}
}
