import {hash} from 'node:crypto'
import {type Deps, type Tx, translator} from '#core'
import {conflict, invalid, type Message, newId, type Problem} from '#lib'
import {bangkokDay, type Day} from '#thai'
import {archiveIssuedDocument} from '../archive.ts'
import type {Urgency} from '../body.ts'
import {chooseDocumentSigner, recordSignerChoice} from '../draft/draft.actions.ts'
import {saveDocumentDraft} from '../draft/draft.store.ts'
import type {LetterFieldChanges} from '../layout/letter-fields.ts'
import type {DocumentPeriod} from '../period.ts'
import type {DocumentAuthorAccess} from '../template.ts'
import {type EditedDocument, loadDocumentForEditing} from './editable.ts'
import {findRestrictedValuesInText, findValuesNeedingPlaceholders, findValuesTypedIntoWording} from './typed-facts.ts'
import {findCustomWording, insertWording, listWordingVersions} from './wording.store.ts'
import {normaliseWording, shippedText, validateWording, type Wording} from './wording.ts'

export function validateEditedWording(document: EditedDocument, text: string, asDefault: boolean) {
  const {wording, names, may, fill, secretCase} = document
  const caseValues = () =>
    new Set([
      ...findValuesNeedingPlaceholders(text, wording, names, may),
      ...findValuesTypedIntoWording(secretCase?.privateValues(text) ?? [], text, wording),
    ])
  const problem = (key: string, values: string[]): Message[] =>
    values.length === 0 ? [] : [{key, values: {values: values.slice(0, 5).join(', ')}}]
  return [
    ...validateWording(text, wording),
    ...problem('wording.problem.withheld', findRestrictedValuesInText(text, wording, may, fill)),
    ...problem('wording.problem.ofCase', asDefault ? [...caseValues()] : []),
    ...(document.checkText?.(text, asDefault) ?? []),
  ].map((message): Problem => ({field: 'wording', message}))
}

/**
 * The input for saving a document's wording. `version` is the number of saved versions when the editor was opened, and
 * detects concurrent edits.
 */
type WordingInput = {
  /** Null if the document has no wording. */
  wording: string | null
  urgency: Urgency | null
  asDefault: boolean | null
  signer?: string | null
  letters?: LetterFieldChanges[]
  version: number
  period?: DocumentPeriod | undefined
}

/**
 * Saves a new version of a document's custom wording. If `asDefault` is set, the text also becomes the unit's default
 * for documents of that type.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function saveWording(tx: Tx, deps: Deps, name: string, subjectId: string, input: WordingInput) {
  const document = await loadDocumentForEditing(deps, tx.db, tx.caller, name, subjectId, input.period)
  if (!document.isOpen) throw conflict('wording.problem.frozen')
  if (input.version !== document.versions.length) throw conflict('refusal.changed')
  const text = normaliseWording(input.wording ?? '')
  const problems = document.hasWording ? validateEditedWording(document, text, input.asDefault ?? false) : []
  if (problems.length > 0) throw invalid(problems)

  const {kind, unitId} = document.wording
  const {urgency, signer: signerId, letters = document.letterChanges} = input
  for (const question of document.listWordingQuestions?.([text, ...letters.flatMap(Object.values)].join('\n')) ?? [])
    tx.ask?.(question)
  const {signing} = document
  const address = {kind: name, subjectId}
  const signer = signing && signerId ? await chooseDocumentSigner(tx, address, signing, signerId) : undefined
  if (signer && signer.id !== document.signer?.id)
    recordSignerChoice(tx, document.record, signer, {before: document.signer})
  const head = letters.some((letter) => Object.keys(letter).length > 0) ? JSON.stringify(letters) : null
  if (head || document.letterChanges.length > 0)
    await saveDocumentDraft(tx.db, address, {unitId: signing?.unitId ?? unitId, letters: head})
  const common = {kind, unitId, recordedAt: tx.now, recordedByName: tx.actor.name}
  await insertWording(tx.db, {...common, id: newId(), subjectId, wording: text || null, urgency})
  // The audit event stores only a hash of the text, because some users may read the record's history but not its draft
  // documents.
  const after = {
    contentHash: hash('sha256', text + (head ?? '')),
    ...(urgency && {urgencyMark: thai(`wording.urgency.${urgency}`)}),
  }
  tx.record({type: 'documents.wording.changed', ...document.record, after})
  if (input.asDefault) {
    const id = newId()
    const isShipped = text === shippedText(document.wording)
    const recordedByName = document.secretCase ? thai('print.withheld') : tx.actor.name
    await insertWording(tx.db, {
      ...common,
      id,
      recordedByName,
      subjectId: null,
      wording: isShipped ? null : text,
      urgency: null,
    })
    const type = isShipped ? 'documents.wording.restored' : 'documents.wording.saved-as-default'
    const record = document.secretCase ? document.record : {subject: 'DocumentWording', subjectId: id, unitId}
    tx.record({type, ...record, after: {documentKind: kind, wording: text}})
  }
  await document.afterRewording?.(tx)
  const {stage, template, lastEdition} = document
  if (stage === 'unsigned' && template && lastEdition)
    await archiveIssuedDocument(tx, deps, template, subjectId, {
      on: lastEdition.issuedOn,
      reason: thai('wording.editionReason'),
    })
}

/**
 * Copies a record's custom wording, if any, to the record that replaces it. The calling code must have checked the
 * permission.
 */
export async function copyWording(
  tx: Tx,
  wording: Pick<Wording, 'kind' | 'unitId'>,
  fromId: string,
  toId: string,
  record: DocumentAuthorAccess['record'],
) {
  const own = (await listWordingVersions(tx.db, wording, fromId)).find(({subjectId}) => subjectId !== null)
  if (!own?.wording) return
  await insertWording(tx.db, {...own, id: newId(), subjectId: toId})
  tx.record({type: 'documents.wording.changed', ...record, after: {contentHash: hash('sha256', own.wording)}})
}

/**
 * Returns a recurring document to its unit's default wording once a copy was signed. Wording that was saved after the
 * signing date is kept, because it is meant for the next copy.
 */
export async function endCustomWording(
  tx: Tx,
  kind: string,
  subjectId: string,
  record: DocumentAuthorAccess['record'],
  signedOn: Day,
) {
  const own = await findCustomWording(tx.db, kind, subjectId)
  if (!own || signedOn < bangkokDay(own.recordedAt)) return
  const ended = {wording: null, urgency: null, recordedAt: tx.now, recordedByName: tx.actor.name}
  await insertWording(tx.db, {...own, ...ended, id: newId()})
  tx.record({type: 'documents.wording.changed', ...record, after: {contentHash: null}})
}

const thai = translator('th')
