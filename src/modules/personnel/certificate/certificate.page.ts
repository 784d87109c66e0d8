import {type Ability, type Caller, can, type Reader, type Translate, translator} from '#core'
import {fullName, type Lang} from '#thai'
import type {Panel} from '#web'
import type {AsOfAndKnownDates} from '../entry/entry.ts'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {canRequestCertificate} from './certificate.actions.ts'
import {formatCertificateNumber} from './certificate.paper.ts'
import {type CertificateRow, listOfficialCertificates} from './certificate.store.ts'
import {certificatePrintPath, certificatesPath} from './certificate.ts'

const tones = {waiting: 'attention', issued: 'good', refused: 'neutral', revoked: 'neutral'} as const

/** Builds a certificate's list row, which links to the printed certificate or to the form that issues it. */
export function certificateItem(row: CertificateRow, ability: Ability, t: Translate) {
  const mayIssue = can(ability, 'issue', 'Certificate', {id: row.officialId, unitId: row.unitId})
  const issues = row.state === 'waiting' && mayIssue
  return {
    id: row.id,
    name: fullName(row),
    number: formatCertificateNumber(row),
    purpose: row.purpose,
    salary: t(row.withSalary === 1 ? 'certificate.withSalary' : 'certificate.withoutSalary'),
    state: {label: t(`certificate.state.${row.state}`), tone: tones[row.state]},
    askedAt: row.askedAt,
    issuedOn: row.issuedOn,
    reason: row.reason,
    withdrawal:
      mayIssue && ['issued', 'refused'].includes(row.state) ? `${certificatesPath}/${row.id}/withdrawal` : null,
    href: row.issuedOn ? certificatePrintPath(row.id) : issues ? `${certificatesPath}/${row.id}/issue` : null,
  }
}

/** Lists an official's newest certificates, or none if the user may not read them. */
export const listVisibleCertificatesOfOfficial = async (
  db: Reader,
  ability: Ability,
  row: OfficialRow,
): Promise<CertificateRow[]> => (can(ability, 'read', 'Certificate', row) ? listOfficialCertificates(db, row.id) : [])

const maxPanelItems = 5

export function certificatesPanel(
  rows: readonly CertificateRow[],
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
  row: OfficialRow,
  lang: Lang,
): Panel[] {
  if (!canRequestCertificate(ability, row)) return []
  const t = translator(lang)
  const label = t(row.id === actor.officialId ? 'certificate.ask' : 'certificate.issue')
  const model = {
    items: rows.slice(0, maxPanelItems).map((each) => certificateItem(each, ability, t)),
    ask: {label, href: `${officialPath(row.id)}/certificates/new`},
  }
  return [{view: 'personnel/certificate/_of-official', model, tab: 'documents'}]
}

/** Builds the entries for an official's timeline: each issued certificate with its purpose. */
export const buildCertificateTimelineItems = (
  rows: readonly CertificateRow[],
  moment: AsOfAndKnownDates | null,
  t: Translate,
) =>
  rows.flatMap(({number, numberYear, issuedOn, purpose}) =>
    number === null || issuedOn === null || (moment !== null && issuedOn > (moment.knownOn ?? moment.asOf))
      ? []
      : [
          {
            on: issuedOn,
            what: t('certificate.numbered', {number: `${number}/${numberYear}`}),
            note: purpose,
            quiet: null,
          },
        ],
  )
