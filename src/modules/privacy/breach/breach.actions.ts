import {
  assertVersionUnchanged,
  type Caller,
  type Deps,
  formatTrailActor,
  hasRole,
  recordKinds,
  type Tx,
  translator,
} from '#core'
import {conflict, invalidField} from '#lib'
import {sheetMediaTypes, writeWorkbook} from '#lib/sheets'
import {archiveIssuedDocument, archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {attachUploads, storeFile} from '#services/files'
import {describeEventType, listReadableEvents, loadReadableRecordSets, toEventFilter} from '#services/history'
import {removeScans} from '#services/signatures'
import {bangkokDateTime, bangkokDay, bangkokInstant, type Day, formatDay} from '#thai'
import type {Upload} from '#web'
import {loadBreachTimeLimits, requireOwnProvinceId} from '../law.ts'
import type {
  BreachDetailsInput,
  BreachNoticeInput,
  BreachSupplementInput,
  DataSubjectNotificationInput,
} from './breach.fields.ts'
import {
  breachNoticeTemplate,
  breachSupplementArchiveReason,
  breachSupplementDraftTemplate,
  dataSubjectNotificationTemplate,
  sentBreachSupplementTemplate,
} from './breach.papers.ts'
import {breaches} from './breach.store.ts'
import {
  addHoursToInstant,
  type BreachStepName,
  type BreachTable,
  breachResponseSteps,
  breachSubject,
  getBreachNoticeCompletionDate,
  listBlankBreachNoticeParts,
} from './breach.ts'

/**
 * The subjects included in an audit trail extract: access to the system, imports and exports, and personnel files.
 * Dockets, audits and meetings are excluded, because even their events are secret.
 */
const subjects = new Set([
  ...['Account', 'SignIn', 'RoleGrant', 'Setting', 'Backup', 'Import', 'Unit'],
  ...['Official', 'OfficialFile', 'OfficialDocument', 'OfficialEntry'],
])

const maxExtractEvents = 20_000

/**
 * Builds a workbook of the audit events in a period that the caller may read, as evidence for a breach. Others will
 * read it, so it shows who did what and when, but no record content.
 * @throws Refusal `invalid` if there are no events or too many
 */
async function buildTrailExtract(deps: Deps, {actor, ability}: Pick<Caller, 'actor' | 'ability'>, from: Day, to: Day) {
  const t = translator('th')
  const reached = (await loadReadableRecordSets(deps, ability)).filter(({subject}) => subjects.has(subject))
  const filter = toEventFilter({
    fromDay: from,
    toDay: to,
    subject: null,
    id: null,
    type: null,
    account: null,
    who: null,
  })
  const events = await listReadableEvents(deps.db, {actor, ability}, reached, filter, null, maxExtractEvents + 1)
  if (events.length === 0) throw invalidField('from', 'dataBreach.problem.noEvents')
  if (events.length > maxExtractEvents)
    throw invalidField('from', 'dataBreach.problem.manyEvents', {most: maxExtractEvents})
  const rows = events
    .reverse()
    .map((event) => [
      {date: bangkokDay(event.at)},
      bangkokDateTime(event.at).slice(11) + event.at.slice(16, 19),
      formatTrailActor(event.actor, event.accountId, t),
      describeEventType(event.type, t),
      t(recordKinds(deps).get(event.subject)?.label ?? 'event.other'),
      hasRole(actor, 'administrator') || event.accountId === actor.accountId ? event.address : null,
      event.id,
      event.payloadHash,
    ])
  const headings = ['วันที่', 'เวลา', 'ผู้กระทำ', 'การกระทำ', 'ประเภทรายการ', 'หมายเลขไอพี', 'รหัสเหตุการณ์', 'ค่าตรวจสอบเนื้อหา']
  return writeWorkbook({sheet: t('trail.title'), headings, widths: [14, 10, 30, 40, 24, 18, 30, 30], rows})
}

/**
 * Locks a data breach and checks that the step is currently available.
 * @throws Refusal `not-found`, `forbidden` or `conflict`
 */
async function lockBreachForStep(
  tx: Tx,
  step: BreachStepName,
  id: string,
  version: number | null,
): Promise<BreachTable> {
  const row = await breaches.lockForUpdate(tx, id, breachResponseSteps[step].action, null)
  if (row.destroyedOn || !breachResponseSteps[step].offered(row)) throw conflict('dataBreach.problem.notNow')
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

async function columnsOf(
  tx: Tx,
  deps: Deps,
  {knownOn, knownTime, kinds, ...facts}: BreachDetailsInput,
  knownBefore: string,
) {
  const knownAt = knownOn && knownTime ? bangkokInstant(knownOn, knownTime) : knownBefore
  const dueAt = addHoursToInstant(
    knownAt,
    (await loadBreachTimeLimits(deps, tx.db))('noticeHours', bangkokDay(knownAt)),
  )
  return {...facts, knownAt, dueAt, kinds: JSON.stringify([...new Set(kinds)])}
}

/**
 * Records a new personal data breach and returns its id.
 * @throws Refusal `forbidden`
 */
export async function recordBreach(tx: Tx, deps: Deps, input: BreachDetailsInput): Promise<string> {
  const unitId = await requireOwnProvinceId(tx.db)
  return breaches.add(tx, 'edit', {unitId, ...(await columnsOf(tx, deps, input, tx.now))})
}

type Correction = BreachDetailsInput & {
  wrongScans: string[]
  reason: string | null
  completedOn?: Day | null
  isNoticeComplete?: boolean | null
}

const toFlag = (answer: boolean | null | undefined) => (typeof answer === 'boolean' ? Number(answer) : null)

export async function updateBreachDetails(
  tx: Tx,
  deps: Deps,
  id: string,
  {wrongScans, reason, completedOn, isNoticeComplete, ...input}: Correction,
  version: number,
) {
  const row = await lockBreachForStep(tx, 'facts', id, version)
  await removeScans(tx, breachSubject, id, {wrongScans, reason})
  const lateReason = row.notifiedAt ? row.lateReason : input.lateReason
  const columns = await columnsOf(tx, deps, {...input, lateReason}, row.knownAt)
  await breaches.change(tx, row, {
    ...columns,
    completedOn: completedOn ?? row.completedOn,
    isNoticeComplete: toFlag(isNoticeComplete),
  })
}

/**
 * Records and archives a breach notice or supplement. An incomplete notice is accepted, because meeting the deadline
 * matters more and missing parts can follow in a supplement.
 */
async function send(
  tx: Tx,
  deps: Deps,
  row: BreachTable,
  on: Day,
  input: Partial<BreachTable> & SignedOriginalScanInput,
) {
  const {signer, scan, signerChanges, ...changes} = input
  const missing = listBlankBreachNoticeParts(row)
  const earlier = getBreachNoticeCompletionDate(row)
  const completedOn = earlier === null && missing.length === 0 ? (row.completedOn ?? on) : (earlier ?? row.completedOn)
  const sent = {...changes, lastSentOn: on, completedOn, partsMissing: JSON.stringify(missing)}
  await breaches.change(tx, row, sent, row.notifiedAt ? 'supplemented' : 'notified')
  const template = row.notifiedAt ? sentBreachSupplementTemplate : breachNoticeTemplate
  const record = {subject: breachSubject, subjectId: row.id, unitId: row.unitId}
  const supplement = row.notifiedAt && {
    reason: breachSupplementArchiveReason,
    draft: {kind: breachSupplementDraftTemplate.name, subjectId: row.id},
  }
  const issued = {subjectId: row.id, record, on, ...supplement}
  await archiveSignedDocument(tx, deps, template, issued, {signer, scan, signerChanges})
}

export async function recordBreachNotice(tx: Tx, deps: Deps, id: string, input: BreachNoticeInput, version: number) {
  const {notifiedOn, notifiedTime, withoutReason: _, isNoticeComplete, ...rest} = input
  const row = await lockBreachForStep(tx, 'notice', id, version)
  await send(tx, deps, row, notifiedOn, {
    ...rest,
    isNoticeComplete: toFlag(isNoticeComplete),
    notifiedAt: bangkokInstant(notifiedOn, notifiedTime),
  })
}

export async function recordBreachSupplement(
  tx: Tx,
  deps: Deps,
  id: string,
  input: BreachSupplementInput,
  version: number,
) {
  await send(tx, deps, await lockBreachForStep(tx, 'supplement', id, version), input.lastSentOn, input)
}

export async function recordDataSubjectNotification(
  tx: Tx,
  deps: Deps,
  id: string,
  {signer, ...input}: DataSubjectNotificationInput,
  version: number,
) {
  await breaches.change(tx, await lockBreachForStep(tx, 'telling', id, version), input, 'told')
  await archiveIssuedDocument(tx, deps, dataSubjectNotificationTemplate, id, {on: input.toldOn, signerId: signer})
}

const ownerOf = ({id, unitId}: BreachTable, {keys}: Deps) => ({
  subject: breachSubject,
  subjectId: id,
  unitId,
  sealWith: keys,
})

export async function attachBreachTrailExtract(tx: Tx, deps: Deps, id: string, from: Day, to: Day) {
  const row = await lockBreachForStep(tx, 'extract', id, null)
  const bytes = await buildTrailExtract({...deps, db: tx.db}, tx, from, to)
  const name = `ประวัติการใช้งาน ${formatDay(from, 'th', 'short')} ถึง ${formatDay(to, 'th', 'short')}.xlsx`
  await storeFile(tx, {...ownerOf(row, deps), name, bytes, mediaType: sheetMediaTypes.xlsx})
}

export async function attachBreachEvidence(tx: Tx, deps: Deps, id: string, uploads: readonly Upload[]) {
  const row = await lockBreachForStep(tx, 'attach', id, null)
  if (uploads.length === 0) throw invalidField('files', 'dataBreach.problem.noFile')
  await attachUploads(tx, uploads, ownerOf(row, deps))
}

const clearedColumns = {
  notice: {
    notifiedAt: null,
    lastSentOn: null,
    completedOn: null,
    letter: null,
    partsMissing: null,
    isNoticeComplete: null,
  },
  telling: {toldOn: null, toldHow: null, remedy: null},
}

/**
 * Withdraws a wrongly recorded notification of the regulator, including its supplements, or of the data subjects. The
 * archived letters remain as earlier versions.
 */
export async function withdrawBreachNotification(
  tx: Tx,
  _: Deps,
  id: string,
  input: {sending: keyof typeof clearedColumns; reason: string},
  version: number,
) {
  await breaches.change(
    tx,
    await lockBreachForStep(tx, 'mistake', id, version),
    clearedColumns[input.sending],
    'taken-back',
    {
      reason: input.reason,
    },
  )
}
