import type {Translate} from '#core'
import type {PaperRecordTable} from '#services/from-paper'
import type {AgreementChangeTable, AgreementTable} from '../tables.ts'
import {agreementPath, isOutside} from './agreement.ts'

type Signed = {row: AgreementTable; changes: readonly AgreementChangeTable[]; marks: readonly PaperRecordTable[]}

/** Menu entries for the outside party's signatures. One that was recorded from paper is corrected at its mark. */
export function signatureCorrections({row, changes, marks}: Signed, t: Translate) {
  if (!isOutside(row) || row.state !== 'signed') return []
  const path = agreementPath(row.id)
  const link = (label: string, of: string) => ({label, href: `${of}/signature/correction`, icon: 'pencil'})
  return [
    ...(marks.some(({act}) => act === 'agreement-signed') ? [] : [link(t('agreement.outsideCorrection.title'), path)]),
    ...changes
      .filter(({state}) => state === 'signed')
      .map(({id, edition}) => link(t('agreement.outsideCorrection.ofEdition', {edition}), `${path}/changes/${id}`)),
  ]
}
