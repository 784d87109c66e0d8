// The verification details (the imprint) printed in the margin of an issued document: a QR code, the document's hash,
// and a hash of the audit trail. They are added when the document is shown and are not archived with it.
import {type Deps, translator} from '#core'
import {buildQrCodeDataUrl} from '#lib'
import {getPrintableTrailSeal} from '#services/seals'
import {readSetting} from '#services/settings'
import {deriveVerificationCode, documentVerificationPath} from './check-code.ts'
import type {IssuedDocumentTable} from './tables.ts'

export type DocumentVerificationMark = {lines: string[]; check: {qr: string; href: string} | null}

const thai = translator('th')

/**
 * Builds the margin line that quotes an audit trail seal, which is a hash of all events up to some point. It uses the
 * seal that covers the document or event with this ID, and returns null if there is none.
 */
export async function buildTrailSealMarginLine(deps: Deps, id: string): Promise<DocumentVerificationMark | null> {
  const seal = await getPrintableTrailSeal(deps, id)
  return seal ? {lines: [thai('print.seal', {seal})], check: null} : null
}

type ImprintOptions = {site: string | undefined; withSeal: boolean; isSecret: boolean}

export async function buildDocumentVerificationMark(
  deps: Deps,
  row: IssuedDocumentTable,
  {site, withSeal, isSecret}: ImprintOptions,
): Promise<DocumentVerificationMark | null> {
  // Print no verification mark (QR code or hash) on a document that was reconstructed after it was issued. It may
  // differ from the original.
  if (row.afterwards === 1) return null
  const seal = withSeal ? await buildTrailSealMarginLine(deps, row.id) : null
  // A confidential document gets no QR code, which would invite photographs and confirm a leaked copy as genuine.
  if (!site || isSecret || (await readSetting(deps.db, 'office.paperCode', deps.clock.today())) === 'off') return seal
  const {code, hash} = deriveVerificationCode(deps.keys, row)
  const href = documentVerificationPath(code)
  return {
    lines: [thai('print.check.line', {day: row.issuedOn, hash}), ...(seal?.lines ?? [])],
    check: {qr: buildQrCodeDataUrl(site + href), href},
  }
}
