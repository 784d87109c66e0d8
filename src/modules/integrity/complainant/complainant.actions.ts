import type {Reader, Tx} from '#core'
import {
  conflict,
  contentFromBytes,
  forbidden,
  invalid,
  invalidField,
  type Keys,
  newId,
  notFound,
  orNotFound,
  readJson,
} from '#lib'
import {type CleanedUpload, quarantineFilesWithMetadata} from '#services/files'
import {hashReceiptCode, newReceiptCode} from '#services/portal'
import {createPhraseRedactor, splitNonEmptyLines, validateRedactionPhrases} from '#thai'
import {findReadableDocket} from '../docket/access.store.ts'
import {docketSteps, dockets, listDocketStepRows} from '../docket/docket.store.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import {lockDocketForAction} from '../docket/lock.ts'
import type {DocketTable} from '../docket/tables.ts'
import {thai} from '../step/paper.ts'
import {
  complainantIdentityReveals,
  complainants,
  custodians,
  findCustodian,
  listComplainantIdentityReveals,
  listComplainants,
} from './complainant.store.ts'
import {
  type ComplainantIdentity,
  complainantAccessMinutes,
  complainantSubject,
  decryptComplainantIdentity,
  deriveComplainantEncryptionKeys,
  encryptComplainantIdentity,
  redactComplainant,
} from './complainant.ts'

type ComplainantInput = {
  identity: ComplainantIdentity | null
  wantsSecrecy: boolean
  namesGovernor: boolean
  letterHash: string
  code?: string
  /** The hash of a receipt code that the complainant already received elsewhere. */
  receiptHash?: string
}

/**
 * Adds a complainant to a docket, with the identity encrypted.
 * @returns the ID of the complainant's row
 */
export function addComplainant(tx: Tx, keys: Keys, docket: DocketTable, sending: ComplainantInput): Promise<string> {
  const id = newId()
  const {identity, code} = sending
  const row = {
    docketId: docket.id,
    identitySealed: identity && encryptComplainantIdentity(keys, id, identity),
    wantsSecrecy: Number(sending.wantsSecrecy),
    namesGovernor: Number(sending.namesGovernor),
    receiptHash: code === undefined ? (sending.receiptHash ?? null) : hashReceiptCode(keys, code),
    letterHash: sending.letterHash,
  }
  return complainants.add(tx, row, 'complainant-sealed', {unitId: docket.unitId}, id)
}

/**
 * Sets aside the uploads whose metadata could not be removed. They are stored encrypted among the complainant's
 * confidential files.
 * @returns the remaining uploads, which may be attached to the docket
 */
export async function quarantineComplainantUploads(
  tx: Tx,
  keys: Keys,
  complainantId: string,
  files: readonly CleanedUpload[],
) {
  const owner = {subject: complainantSubject, subjectId: complainantId, sealWith: deriveComplainantEncryptionKeys(keys)}
  return quarantineFilesWithMetadata(tx, files, owner)
}

/**
 * Lists the people who can be appointed custodian, the person allowed to view the complainant's encrypted identity.
 * Anyone assigned to the docket qualifies except `namedBy`, the appointing case manager, who oversees each viewing.
 */
export const listIdentityCustodianCandidates = ({duties}: Dossier, namedBy: string | null) => [
  ...new Map(
    duties.flatMap(({accountId, name}) => (accountId && accountId !== namedBy ? [[accountId, name] as const] : [])),
  ),
]

/**
 * Appoints a docket's custodian, who may see the complainant's identity and open their confidential files.
 * @throws Refusal not-found; forbidden; invalid
 */
export async function appointIdentityCustodian(tx: Tx, docketId: string, accountId: string): Promise<void> {
  const dossier = await lockDocketForAction(tx, docketId, 'assign')
  const [, name] = listIdentityCustodianCandidates(dossier, tx.actor.accountId).find(([id]) => id === accountId) ?? []
  if (name === undefined) throw invalidField('accountId', 'form.choiceRequired')
  const existing = await findCustodian(tx.db, docketId)
  await custodians.put(tx, existing, {docketId, accountId, name}, 'custodian-named', {unitId: dossier.docket.unitId})
}

type UserContext = Pick<Tx, 'actor' | 'ability'> & {db: Reader}

/**
 * Checks that the user may view the complainant's encrypted identity. Returns whether the user is the appointed
 * custodian of that identity (`isCustodian`) or the case manager (`isKeeper`). Only the custodian may also open the
 * complainant's confidential files.
 * @throws Refusal forbidden
 */
export async function requireComplainantRevealPermission({db, actor, ability}: UserContext, docketId: string) {
  const {accountId} = actor
  const isCustodian = (await findCustodian(db, docketId))?.accountId === accountId
  const isKeeper = (await findReadableDocket(db, ability, docketId))?.allowed.assign === true
  if (!accountId || !(isCustodian || isKeeper)) throw forbidden('complainant.problem.notCustodian')
  return {accountId, isCustodian, isKeeper}
}

/**
 * Asserts that the user is the custodian or case manager, and recently gave a reason to view the complainant's
 * identity.
 * @throws Refusal forbidden
 */
export async function assertComplainantRecentlyRevealed(
  asker: UserContext & Pick<Tx, 'now'>,
  docketId: string,
  {forFiles = false} = {},
) {
  const {accountId, isCustodian} = await requireComplainantRevealPermission(asker, docketId)
  if (forFiles && !isCustodian) throw forbidden('complainant.problem.filesForCustodian')
  const since = new Date(Date.parse(asker.now) - complainantAccessMinutes * 60_000).toISOString()
  const openings = await listComplainantIdentityReveals(asker.db, docketId)
  if (!openings.some((each) => each.accountId === accountId && each.recordedAt >= since))
    throw forbidden('complainant.problem.sealedAgain')
}

export async function revealComplainantIdentity(tx: Tx, keys: Keys, docketId: string, typed: string): Promise<void> {
  const {unitId} = (await lockDocketForAction(tx, docketId, 'read')).docket
  const {accountId, isKeeper} = await requireComplainantRevealPermission(tx, docketId)
  // The case manager must acknowledge each viewing of the complainant's identity. A viewing by the case manager is
  // acknowledged automatically.
  const notedByName = isKeeper ? tx.actor.name : null
  // Everybody on the case reads the reason. Redacting it confirms no guess, because its writer is shown the identity.
  const reason = (await listComplainants(tx.db, docketId)).reduce(
    (text, row) => redactComplainant(text, decryptComplainantIdentity(keys, row)),
    typed,
  )
  await complainantIdentityReveals.add(tx, {docketId, accountId, reason, notedByName}, 'complainant-opened', {unitId})
}

/**
 * Records that the case manager has reviewed the log of who viewed the complainant's identity, up to and including the
 * entry `latestId`.
 */
export async function acknowledgeIdentityReveals(tx: Tx, docketId: string, latestId: string): Promise<void> {
  const {unitId} = (await lockDocketForAction(tx, docketId, 'assign')).docket
  for (const row of await listComplainantIdentityReveals(tx.db, docketId))
    if (row.notedByName === null && row.id <= latestId)
      await complainantIdentityReveals.change(tx, row, {notedByName: tx.actor.name}, 'opening-noted', {unitId})
}

/**
 * Issues the first receipt code for a complaint that an officer entered.
 * @throws Refusal conflict if it already has a code
 */
export async function issueComplainantReceiptCode(tx: Tx, keys: Keys, docketId: string, id: string): Promise<string> {
  const {unitId} = (await lockDocketForAction(tx, docketId, 'edit')).docket
  const row = await complainants.locked(tx, id, null, {docketId})
  const code = newReceiptCode()
  if (row.receiptHash !== null) throw conflict('complainant.problem.hasCode')
  await complainants.change(tx, row, {receiptHash: hashReceiptCode(keys, code)}, 'receipt-given', {unitId})
  return code
}

/** Issues a new receipt code to an identified complainant, and invalidates all their earlier codes for this docket. */
export async function replaceComplainantReceiptCode(tx: Tx, keys: Keys, docketId: string, id: string): Promise<string> {
  const {unitId} = (await lockDocketForAction(tx, docketId, 'read')).docket
  await assertComplainantRecentlyRevealed(tx, docketId)
  const rows = await listComplainants(tx.db, docketId)
  const whose = rows.find((row) => row.id === id)
  const code = newReceiptCode()
  const identity = orNotFound(whose && decryptComplainantIdentity(keys, whose))
  for (const row of rows.filter(
    (each) => JSON.stringify(decryptComplainantIdentity(keys, each)) === JSON.stringify(identity),
  )) {
    const hash = hashReceiptCode(keys, row === whose ? code : newReceiptCode())
    await complainants.change(tx, row, {receiptHash: hash}, 'receipt-replaced', {unitId})
  }
  return code
}

/**
 * Corrects a complainant's identity, leaving null fields unchanged, or records a later request for secrecy. The audit
 * trail records only that the identity changed, and why.
 */
export async function correctComplainantIdentity(
  tx: Tx,
  keys: Keys,
  docketId: string,
  id: string,
  input: ComplainantIdentity & {wantsSecrecy?: boolean; reason: string},
) {
  const {unitId} = (await lockDocketForAction(tx, docketId, 'read')).docket
  await assertComplainantRecentlyRevealed(tx, docketId)
  const row = await complainants.locked(tx, id, null, {docketId})
  const old = orNotFound(decryptComplainantIdentity(keys, row))
  const typed = Object.entries(input).filter(([part, text]) => part in old && text !== null)
  if (typed.length === 0 && !input.wantsSecrecy) throw invalidField('name', 'complainant.problem.nothingTyped')
  const identity = {...old, ...Object.fromEntries(typed)}
  const reason = redactComplainant(redactComplainant(input.reason, old), identity)
  const changes = {
    identitySealed: encryptComplainantIdentity(keys, id, identity),
    ...(input.wantsSecrecy && {wantsSecrecy: 1}),
  }
  await complainants.change(tx, row, changes, 'corrected', {unitId, reason})
}

/** The docket's text columns in which phrases that identify the complainant can be redacted. */
const redactableColumns = ['title', 'against', 'what', 'whenWhere', 'evidence', 'witnesses'] as const

/** Loads the steps whose text can be redacted, and all redactable texts of the docket. */
export async function loadRedactableDocketTexts(db: Reader, docket: DocketTable) {
  const rows = (await listDocketStepRows(db, docket.id)).filter(({kind}) => kind === 'added' || kind === 'note')
  const facts = rows.flatMap((row) => readJson<StepSummary>(row.said).map(({value}) => value))
  const texts = [...redactableColumns.map((name) => docket[name]), ...rows.map((row) => row.words), ...facts].filter(
    (text) => typeof text === 'string',
  )
  return {rows, texts}
}

/**
 * Redacts phrases that identify the complainant from a docket's text, notes and added messages, and saves the original
 * text as a sealed file. Other steps and their documents stay as signed.
 * @throws Refusal not-found; forbidden; invalid
 */
export async function redactDocket(tx: Tx, keys: Keys, id: string, phrases: string, reason: string): Promise<void> {
  const {docket} = await lockDocketForAction(tx, id, 'edit')
  const [complainant] = await listComplainants(tx.db, id)
  if (!complainant) throw notFound()
  const {rows, texts} = await loadRedactableDocketTexts(tx.db, docket)
  const [problem] = validateRedactionPhrases(splitNonEmptyLines(phrases), texts)
  if (problem) throw invalid([problem])
  const hide = createPhraseRedactor(splitNonEmptyLines(phrases))
  const content = contentFromBytes(Buffer.from(texts.filter((text) => hide(text) !== text).join('\n\n')))
  await quarantineComplainantUploads(tx, keys, complainant.id, [
    {field: 'phrases', name: thai('complainant.masking.file'), content, isClean: false},
  ])
  const more = {unitId: docket.unitId, reason: hide(reason)}
  for (const row of rows) {
    // A note's summary is redacted too, because it may quote a text from before a correction.
    const facts = readJson<StepSummary>(row.said).map((fact) =>
      typeof fact.value === 'string' ? {...fact, value: hide(fact.value)} : fact,
    )
    const changes = {words: row.words && hide(row.words), said: JSON.stringify(facts)}
    if (changes.words !== row.words || changes.said !== row.said)
      await docketSteps.change(tx, row, changes, 'masked', more)
  }
  const masked = Object.fromEntries(redactableColumns.map((name) => [name, docket[name] && hide(docket[name])]))
  // The title is truncated, because the redaction mark can be longer than the phrase that it replaces.
  await dockets.change(tx, docket, {...masked, title: hide(docket.title).slice(0, 255).trim()}, 'masked', more)
}
