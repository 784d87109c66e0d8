// The view models for a docket's complainant section, the unsealed identity page and the receipt.

import type {Deps, Translate} from '#core'
import {pluckIds} from '#lib'
import {filesOfRecords, listFileViewsByRecord} from '#services/files'
import {readSettings} from '#services/settings'
import {confirmButton, fact, pageHead} from '#web'
import {docketCrumbs} from '../docket/docket.page.ts'
import {docketPath, newStepPath} from '../docket/docket.ts'
import type {AuthorisedDossier} from '../docket/lock.ts'
import type {DocketSection} from '../docket/section.ts'
import type {DocketTable} from '../docket/tables.ts'
import {formatDocketDocumentDate} from '../step/paper.ts'
import {findCustodian, listComplainantIdentityReveals, listComplainants} from './complainant.store.ts'
import {
  complainantAccessMinutes,
  complainantIdentityFields,
  complainantPath,
  complainantSubject,
  complaintTrackingPath,
  decryptComplainantIdentity,
  deriveComplainantEncryptionKeys,
} from './complainant.ts'
import {findPendingComplainantNotice} from './correspondence.ts'

export const complainantSection: DocketSection = async ({deps: {db}, caller, opened, t}) => {
  const {docket, allowed} = opened
  const rows = await listComplainants(db, docket.id)
  if (rows.length === 0) return null
  const [custodian, openings, files] = await Promise.all([
    findCustodian(db, docket.id),
    listComplainantIdentityReveals(db, docket.id),
    filesOfRecords(db, complainantSubject, pluckIds(rows)),
  ])
  const isSigned = rows.some(({identitySealed}) => identitySealed !== null)
  const holdsAny = isSigned || files.length > 0
  const owed =
    (isSigned || rows.some(({receiptHash}) => receiptHash)) && allowed.edit
      ? findPendingComplainantNotice(opened)
      : null
  const uncoded = allowed.edit ? rows.findLast(({receiptHash}) => receiptHash === null) : undefined
  const hasDuty = opened.duties.some(({accountId}) => accountId === custodian?.accountId)
  const isUnnoted = allowed.assign && openings.some(({notedByName}) => notedByName === null)
  const mayOpen = (isSigned && allowed.assign) || (holdsAny && custodian?.accountId === caller.actor.accountId)
  const model = {
    lines: [
      t(isSigned ? 'complainant.signed' : 'complainant.unsigned'),
      rows.some(({wantsSecrecy}) => wantsSecrecy === 1) && t('complainant.wantsSecrecy'),
      rows.length > 1 && t('complainant.repeated', {count: rows.length}),
      files.length > 0 && t('complainant.sealedFiles', {count: files.length}),
      holdsAny &&
        (custodian && hasDuty ? t('complainant.custodianIs', {name: custodian.name}) : t('complainant.noCustodian')),
    ].filter(Boolean),
    sentAt: docket.channel === 'web' ? (rows[0]?.recordedAt ?? null) : null,
    tell: owed && {label: t(`complainant.owed.${owed}`), href: newStepPath(docket.id, 'told')},
    receipt: uncoded ? complainantPath(docket.id, `${uncoded.id}/receipt`) : null,
    mask: allowed.edit ? complainantPath(docket.id, 'masking') : null,
    name: holdsAny && allowed.assign ? complainantPath(docket.id, 'custodian') : null,
    open: mayOpen ? complainantPath(docket.id, 'opening') : null,
    openings: openings.map(({recordedByName: by, recordedAt: at, reason, notedByName}) => ({
      by,
      at,
      reason,
      notedByName,
    })),
    note: isUnnoted ? {action: complainantPath(docket.id, 'noted'), latest: openings[0]?.id} : null,
  }
  return {view: 'integrity/complainant/_section', model}
}

/**
 * Builds the page that shows the decrypted identities of a docket's complainants. A person who sent the complaint
 * several times appears once.
 */
export async function complainantIdentityPage(
  {db, keys}: Deps,
  {docket}: AuthorisedDossier,
  withFiles: boolean,
  t: Translate,
) {
  const rows = await listComplainants(db, docket.id)
  const files = await listFileViewsByRecord(
    {db, keys: deriveComplainantEncryptionKeys(keys)},
    complainantSubject,
    pluckIds(rows),
    t,
  )
  const read = rows.map((row) => ({...row, identity: decryptComplainantIdentity(keys, row)}))
  const people = [...Map.groupBy(read, ({identity}) => JSON.stringify(identity)).values()].map((own) => {
    const [{id, identity, identitySealed}] = own as [(typeof own)[number]]
    const replace = {
      action: complainantPath(docket.id, `${id}/code`),
      label: t('complainant.code.label'),
      what: t('complainant.code.what'),
    }
    return {
      facts: complainantIdentityFields.flatMap((part) =>
        identity?.[part] ? [fact(t(`intake.field.${part}`), identity[part])] : [],
      ),
      nobody: identity ? null : t(identitySealed === null ? 'complainant.unsigned' : 'complainant.keyLost'),
      files: own
        .flatMap((row) => (withFiles && files.get(row.id)) || [])
        .map((file) => ({...file, href: complainantPath(docket.id, `files/${file.id}`)})),
      correct: identity && complainantPath(docket.id, `${id}/correction`),
      replace: identity && confirmButton(replace, t),
    }
  })
  return {
    ...pageHead(t('complainant.unsealed.title'), ...docketCrumbs(docket, t)),
    lead: t(withFiles ? 'complainant.unsealed.lead' : 'complainant.unsealed.leadOfKeeper', {
      minutes: complainantAccessMinutes,
    }),
    people,
    back: docketPath(docket.id),
  }
}

/**
 * Builds the complainant's receipt. It omits the name and the subject, because a receipt is easily lost. `origin` is
 * the request's origin, used if no public URL is configured.
 */
export async function complaintReceiptPage(
  {db, clock, config}: Deps,
  docket: DocketTable,
  code: string,
  origin: string,
) {
  const setting = await readSettings(db, ['office.name', 'report.open'], clock.today())
  return {
    title: 'ใบรับเรื่องร้องเรียน',
    crumbs: [],
    back: docketPath(docket.id),
    office: setting('office.name'),
    reference: docket.reference,
    received: formatDocketDocumentDate(docket.receivedOn),
    code,
    follow: setting('report.open') === 'on' ? `${config.publicUrl ?? origin}${complaintTrackingPath}` : null,
  }
}
