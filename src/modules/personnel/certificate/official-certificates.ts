// The part of an official's file about his certificates, for himself and for HR, with a link to ask for another.
import {type Ability, type Caller, can, type Reader, type Translate, translator} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {Moment} from '../entry/entry.ts'
import {officialPath} from '../official/official.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {mayAskCertificate} from './certificate.actions.ts'
import {certificateItem} from './certificate.page.ts'
import {type CertificateRow, certificatesOf} from './certificate.store.ts'

/** The newest certificates, if the reader may see any. */
export const certificatesKnown = async (db: Reader, ability: Ability, row: OfficialRow): Promise<CertificateRow[]> =>
  can(ability, 'read', 'Certificate', row) ? certificatesOf(db, row.id) : []

const shown = 5

export function certificatesPanel(
  rows: readonly CertificateRow[],
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
  row: OfficialRow,
  lang: Lang,
): Panel[] {
  if (!mayAskCertificate(ability, row)) return []
  const t = translator(lang)
  const label = t(row.id === actor.officialId ? 'certificate.ask' : 'certificate.issue')
  const model = {
    items: rows.slice(0, shown).map((each) => certificateItem(each, ability, t)),
    ask: {label, href: `${officialPath(row.id)}/certificates/new`},
  }
  return [{view: 'personnel/certificate/_of-official', model, tab: 'documents'}]
}

/** The events for his timeline: each certificate with its purpose. */
export const certificateEvents = (rows: readonly CertificateRow[], moment: Moment | null, t: Translate) =>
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
