// A form that was waiting for its second person at an upgrade has the addresses and fields of its own release.

import {type Reader, rowById} from '#core'
import {signaturePath} from '../signature.ts'
import {readStatedCapacity} from '../signer/signature-block.ts'
import type {FormAwaitingVerification, UnverifiedPaperSignature} from './comparison.ts'

/** Before format 7, a signer who was not listed had a field of its own, and a mandate was typed into `signerPost`. */
function upgradeSignerFields(body: FormAwaitingVerification['body']) {
  const upgraded = {...body}
  for (const [name, value] of Object.entries(body))
    if (value === 'typed' && /^signer(-|$)/.test(name))
      upgraded[name] = body[name.replace('signer', 'signerName')] ?? ''
  const {signerId, signerPost, signerCapacity} = body
  const stated = typeof signerPost === 'string' && !signerCapacity ? readStatedCapacity(['', signerPost, '']) : null
  return {
    ...upgraded,
    ...(signerId && {signer: signerId}),
    ...(stated?.signerPost && {signerCapacity: stated.signerCapacity, signerPost: stated.signerPost}),
  }
}

/** Rewrites a stored form so that today's forms accept it. A form of this release stays as it is. */
export async function upgradeStoredForm(db: Reader, form: FormAwaitingVerification): Promise<FormAwaitingVerification> {
  const body = upgradeSignerFields(form.body)
  const stepId = /^\/decisions\/\w+\/signers\/(\w+)/.exec(form.url)?.[1]
  if (!stepId)
    return {...form, body, url: form.url.replace(/^\/recorded-later\/(?=\w+\/correction)/, signaturePath(''))}
  const {signatureId} = (await rowById(db, 'decisionStep', stepId)) ?? {}
  const uploads = form.uploads.map(({id}) => ({id, field: 'scans'}))
  return {...form, body, uploads, url: `${signaturePath(signatureId ?? '')}/correction`}
}

/** Before format 7, the correction of a step's signer did not list the step's stored scans, so its digest lacks them. */
export const withoutStoredScans = <Entry extends {act: string; claim: UnverifiedPaperSignature}>(
  entry: Entry,
): Entry => (entry.act === 'request-signed' ? {...entry, claim: {...entry.claim, fileIds: []}} : entry)
