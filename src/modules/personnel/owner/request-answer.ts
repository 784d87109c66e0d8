// Connects an HR form to the correction request that it answers, which the `request` query parameter identifies.
import type {Deps, Tx} from '#core'
import {idPattern, type Keys} from '#lib'
import {copyFiles, filesOfRecord} from '#services/files'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import {type EntryKind, getEntryPermissionSubject} from '../entry/entry-kind.ts'
import type {RequestedCorrection} from '../requested-correction.ts'
import {parseRequestedValues} from './correction-request.ts'
import {findCorrectionRequest} from './owner.store.ts'

/**
 * Loads the pending correction request that the form answers, with the values to prefill. Returns null if there is
 * none.
 */
export async function loadCorrectionRequestPrefill(
  ctx: Ctx,
  {db}: Pick<Deps, 'db'>,
  officialId: string,
): Promise<RequestedCorrection | null> {
  const {request: id = ''} = parseQueryParams(ctx)
  const request = idPattern.test(id) ? await findCorrectionRequest(db, ctx.state.caller.ability, id) : undefined
  if (request?.officialId !== officialId || request.state !== 'waiting') return null
  const t = translatorFor(ctx)
  const sentences = [t('entry.owner.asks', {request: request.request}), request.asked && t('entry.owner.filledIn')]
  return {
    requestId: id,
    values: {...parseRequestedValues(request.asked), reason: t('entry.owner.reason')},
    said: sentences.filter(Boolean).join(' '),
  }
}

/**
 * Builds the reply to an official's correction request from the form that HR submitted. The reply is the reason that HR
 * entered, or else a standard message that the correction was made.
 */
export function buildCorrectionRequestReply(ctx: Ctx): {requestId: string | undefined; answer: string} {
  const {reason} = ctx.state.body
  const text = typeof reason === 'string' ? reason.trim() : ''
  return {requestId: parseQueryParams(ctx).request, answer: text || translatorFor(ctx)('entry.owner.done')}
}

/**
 * Copies the attachments of a correction request to the entry that answers it. They are not copied if the request
 * concerns another entry type, which may have different readers.
 */
export async function copyCorrectionRequestEvidence(
  tx: Tx,
  keys: Keys,
  requestId: string,
  kind: EntryKind,
  entryId: string,
) {
  const request = await findCorrectionRequest(tx.db, tx.ability, requestId)
  if (request?.about !== kind.name) return
  const files = await filesOfRecord(tx.db, 'CorrectionRequest', requestId)
  await copyFiles(tx, keys, files, {
    subject: getEntryPermissionSubject(kind),
    subjectId: entryId,
    unitId: request.unitId,
  })
}
