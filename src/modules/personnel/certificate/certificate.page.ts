import {type Ability, can, type Translate} from '#core'
import type {Signer} from '#services/approvals'
import {writtenNumber} from '#services/registers'
import {fullName} from '#thai'
import {type FormState, formPage} from '#web'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import type {CertificateRow} from './certificate.store.ts'
import {type CertificatePayload, certificatePrint, certificatesPath} from './certificate.ts'
import type {CertificateState} from './tables.ts'

const tones = {waiting: 'attention', issued: 'good', refused: 'neutral'} as const

const numberOf = ({number, numberYear}: CertificateRow): string | null =>
  number === null ? null : writtenNumber({number, year: numberYear ?? 0})

/** A line of a list. It leads to the printed certificate, or to the form to issue it. */
export function certificateItem(row: CertificateRow, ability: Ability, t: Translate) {
  const issues =
    row.state === 'waiting' && can(ability, 'issue', 'Certificate', {id: row.officialId, unitId: row.unitId})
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
    href: row.state === 'issued' ? certificatePrint(row.id) : issues ? `${certificatesPath}/${row.id}/issue` : null,
  }
}

type List = {rows: CertificateRow[]; later: boolean; state: CertificateState}

/** `GET /personnel/certificates`: the certificates that HR has to issue, and those already answered. */
export function certificatesPage({rows, later, state}: List, ability: Ability, t: Translate) {
  const title = t('certificate.many')
  const at = (of: CertificateState) => (of === 'waiting' ? certificatesPath : `${certificatesPath}?state=${of}`)
  return {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('certificate.lead'),
    tabs: (Object.keys(tones) as CertificateState[]).map((each) => ({
      label: t(`certificate.state.${each}`),
      href: at(each),
      current: each === state,
    })),
    items: rows.map((row) => certificateItem(row, ability, t)),
    next: later ? `${certificatesPath}?state=${state}&before=${rows.at(-1)?.id}` : null,
    total: null,
    empty: {why: t(`certificate.none.${state}`), todo: null, action: null},
  }
}

export function askCertificateForm(row: OfficialRow, isOwn: boolean, formState: FormState, t: Translate) {
  const path = officialPath(row.id)
  return formPage(
    {
      title: t(isOwn ? 'certificate.ask' : 'certificate.issue'),
      above: [isOwn ? {label: t('entry.owner.title'), href: `${path}/owner`} : {label: fullName(row), href: path}],
      lead: t(isOwn ? 'certificate.askLead' : 'certificate.askForLead', {name: fullName(row)}),
      verb: t(isOwn ? 'certificate.send' : 'certificate.next'),
      action: `${path}/certificates`,
      back: isOwn ? `${path}/owner` : path,
    },
    [
      {
        name: 'purpose',
        kind: 'text',
        label: 'certificate.purpose',
        help: 'certificate.purposeHelp',
        max: 200,
        optional: true,
      },
      {name: 'withSalary', kind: 'checkbox', label: 'certificate.withSalary', optional: true},
    ],
    formState,
    t,
    {withSalary: 'yes'},
  )
}

type Issuing = {row: CertificateRow; text: string[]; signers: Signer[]; formState: FormState}

/** The form to issue a certificate, with the exact text above it. */
export const issueForm = ({row, text, signers, formState}: Issuing, t: Translate) => ({
  ...formPage(
    {
      title: t('certificate.issueFor', {name: fullName(row)}),
      above: [{label: t('certificate.many'), href: certificatesPath}],
      lead: t('certificate.issueLead'),
      verb: t('certificate.save'),
      action: `${certificatesPath}/${row.id}/issue`,
      back: certificatesPath,
      version: row.version,
    },
    [
      {
        name: 'outcome',
        kind: 'radios',
        label: 'certificate.outcome',
        options: (['issue', 'refuse'] as const).map((value) => ({value, label: t(`certificate.verb.${value}`)})),
      },
      {
        name: 'signer',
        kind: 'select',
        label: 'certificate.signer',
        help: 'certificate.signerHelp',
        options: signers.map(({id, lines}) => ({
          value: id,
          label: lines.map((line) => line.replace(/\s+/g, ' ')).join(' '),
        })),
      },
      {
        name: 'reason',
        kind: 'textarea',
        label: 'certificate.reason',
        help: 'certificate.reasonHelp',
        max: 2000,
        rows: 2,
        optional: true,
      },
    ],
    formState,
    t,
    {outcome: 'issue', signer: signers[0]?.id ?? ''},
  ),
  text,
})

/** The certificate as it was issued, even if the official's file has changed since. */
export function certificatePaper(row: CertificateRow, back: string) {
  const payload = JSON.parse(row.said ?? '{}') as CertificatePayload
  const number = numberOf(row) ?? ''
  return {title: `หนังสือรับรอง ที่ ${number} ${fullName(row)}`, crumbs: [], back, number, ...payload}
}
