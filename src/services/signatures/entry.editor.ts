// Loads the editor of a signature. A paper from which a record was entered gets its editor from its handler's hooks.
import {type Caller, type Deps, listDeclaredDocuments, recordKinds, translator} from '#core'
import {forbidden, notFound, orNotFound, readJson} from '#lib'
import {listFileViews} from '#services/files'
import {findReadableRecordIds} from '#services/history'
import {saveCorrection} from './correction.actions.ts'
import {markPaperEntryWithdrawn, removeScans, storeRecordScans} from './signature.actions.ts'
import {commonPaperRecordFields} from './signature.fields.ts'
import {signatureById} from './signature.store.ts'
import {findSignatureHandler, loadPaperEntryLabel, loadSignatureHandler, parseScanIds} from './signature.ts'
import type {SignatureEditor} from './signature-editor.ts'
import {readStatedCapacity} from './signer/signature-block.ts'
import {signerField} from './signer/signer.field.ts'
import type {DatedSignature} from './tables.ts'
import {pickBlock} from './verification.actions.ts'

/**
 * Loads the editor of a stored signature.
 * @param deps has the transaction's connection as `db`, if there is one
 * @throws Refusal not-found, forbidden
 */
export async function loadSignatureEditor(deps: Deps, caller: Caller, id: string): Promise<SignatureEditor> {
  const signature = orNotFound(await signatureById(deps.db, id))
  const handler = orNotFound(await findSignatureHandler(deps.modules, signature.act))
  return handler.loadEditor?.(deps, caller, signature) ?? loadEntryEditor(deps, caller, signature as DatedSignature)
}

/** Loads the editor of a paper from which a record was entered. */
async function loadEntryEditor(deps: Deps, {actor, ability}: Caller, entry: DatedSignature): Promise<SignatureEditor> {
  const {db} = deps
  const {subject, subjectId, doneOn, paperNumber, signer} = entry
  if (entry.source !== 'entry' || !(await findReadableRecordIds(deps, ability, [entry])).has(subjectId))
    throw notFound()
  const {mayKeep, power, questions, follows, correct, withdraw} = await loadSignatureHandler(deps.modules, entry.act)
  if (!(await mayKeep?.(db, ability, entry))) throw forbidden()
  const kind = recordKinds(deps).get(subject)
  const files = await listFileViews(deps, subject, subjectId, translator('th'))
  // An approval prints the capacity of a signer who is not listed.
  const isApproval = listDeclaredDocuments(deps.modules).some(({paper, approval}) => approval && paper?.[entry.act])
  const capacity = isApproval && entry.lines && readStatedCapacity(entry.unverified === 0 ? [] : readJson(entry.lines))
  return {
    signature: entry,
    target: entry,
    version: entry.version,
    href: kind?.href?.(subjectId) ?? '/',
    async describe(t, lang) {
      const what = t(await loadPaperEntryLabel(deps, entry))
      const name = (await kind?.names?.(db, [subjectId], lang))?.get(subjectId)
      return {name: name || what, about: t('paperRecord.about', {what, day: doneOn})}
    },
    values: {doneOn, paperNumber, signer, ...capacity},
    fields: {doneOn: commonPaperRecordFields.doneOn, ...(signer !== null && {signer: signerField})},
    power: (await power?.({...deps, actor}, entry)) ?? {holders: async () => []},
    listScans: () => files.filter(({id}) => parseScanIds(entry).includes(id)),
    questions: async (input) => (await questions?.(db, entry, {...input, doneOn: input.doneOn ?? doneOn})) ?? [],
    follows: async (reader, t) => (await follows?.(reader, entry, t)) ?? [],
    correctRecord: (tx, paper) => correct?.(tx, entry, paper, deps),
    async save(tx, changes, input) {
      // The signature of an approval already has its new lines, which name the office of the request's step.
      const current = orNotFound(await signatureById(tx.db, entry.id))
      const block = current.signer === input.signer && current.doneOn === input.doneOn && pickBlock(current)
      await removeScans(tx, subject, subjectId, input)
      const added = await storeRecordScans(tx, deps, entry, input.scans)
      await saveCorrection(tx, entry, {...changes, ...block}, {...input, added})
    },
    ...(withdraw && {
      withdrawal: {
        lead: 'paperRecord.withdrawal.entry',
        async run(tx, reason) {
          await markPaperEntryWithdrawn(tx, entry, reason)
          await withdraw(tx, entry, reason, deps)
        },
      },
    }),
  }
}
