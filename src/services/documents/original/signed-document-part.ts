// The part of a form that records a signed paper: who signed, on which date, under which number, and the scan.

import type {Deps, Reader} from '#core'
import type {Message} from '#lib'
import {buildNoAuthorityMessage, buildSignerWidget} from '#services/signatures'
import type {Day} from '#thai'
import type {FormPart} from '#web'
import {findArchivedSigner, findStatedSignerId, pickDocumentSigner} from '../draft/chosen-signer.ts'
import type {DocumentAddress} from '../draft/draft.store.ts'
import {
  type DocumentSigner,
  type DocumentSigning,
  findActingSigner,
  isSameSignature,
  listStatableSigners,
  recordedSignerId,
  type SignatureBlock,
} from '../draft/signing.ts'
import type {DocumentTemplate} from '../template.ts'
import {printedSignersId} from './original.fields.ts'
import {listDuplicateRegistryNumberQuestions} from './original.ts'

type SignedDocumentForm<R> = {
  /** The name of the form's field for the date on the document, or a function that finds that date. */
  day: string | ((record: R, input: Record<string, unknown>) => Day | null | undefined)
  /** The name of the form's field for the registry number, if the document has one. */
  number?: string
  /** The ID of the document's record. The default is the `id` of the form's record. */
  subjectId?(record: R): string
  /** All documents of this kind that the form records together. Their printouts may name different signers. */
  batch?(record: R): readonly {id: string}[]
  /** Loads the signers of a document that its template cannot draw before the form is saved. */
  signing?(record: R): Promise<DocumentSigning | undefined>
  /** The name of a checkbox without which the form records no signature. */
  onlyIf?: string
  /** The signature that is already recorded. It is preselected, and the action checks it if the date changes. */
  recorded?(record: R): SignatureBlock | null
}

/** Builds the signer field's widget for a document. It offers the `recorded` signature first, and has no free text. */
export async function buildDocumentSignerWidget(
  signing: DocumentSigning | undefined,
  recorded?: SignatureBlock | null,
) {
  const others = ((await signing?.listRecentSigners()) ?? []).filter((signer) => !isSameSignature(signer, recorded))
  const signers = [...(recorded ? [{...recorded, id: recordedSignerId}] : []), ...others]
  return buildSignerWidget(
    signers.map((signer) => ({...signer, choice: signer.id})),
    false,
  )
}

/** Returns the ID of the signer whom the document's latest printout or edition named, or else whom it would name. */
export async function proposeDocumentSigner(db: Reader, address: DocumentAddress, signing: DocumentSigning) {
  const statedId = await findStatedSignerId(db, address, true)
  const signers = await signing.listRecentSigners()
  const stated = signers.find(({id}) => id === statedId) ?? (await findArchivedSigner(db, address, signers))
  return (stated ?? (await pickDocumentSigner(db, address, signing))).id
}

/** Asks whether the holder of an office really signed on a day on which somebody acted for them. */
export function listAbsenceQuestions(
  signer: DocumentSigner | undefined,
  signers: readonly DocumentSigner[],
): Message[] {
  const acting = signer && findActingSigner(signer, signers)
  return acting ? [{key: 'original.question.away', values: {name: acting.name ?? ''}}] : []
}

/**
 * Completes a form that has `signedOriginalFields`. The form then offers the possible signers, checks the signer against
 * the date, and asks about a number that another document has. Its action calls `archiveSignedDocument`.
 * @param template the document's template, or a function that returns its name if `form.signing` is given
 */
export function signedDocumentPart<R>(
  deps: Deps,
  template: Pick<DocumentTemplate, 'name' | 'draw'> | ((record: R) => string),
  form: SignedDocumentForm<R>,
): FormPart<R> {
  const addressOf = (record: R) => ({
    kind: typeof template === 'function' ? template(record) : template.name,
    subjectId: form.subjectId?.(record) ?? String((record as {id?: string}).id),
  })
  const loadSigning = async (record: R) =>
    form.signing || typeof template === 'function'
      ? form.signing?.(record)
      : (await template.draw(deps, deps.db, addressOf(record).subjectId))?.signing
  const readDay = (record: R, input: Record<string, unknown>) => {
    if (form.onlyIf && !input[form.onlyIf]) return undefined
    return typeof form.day === 'string' ? (input[form.day] as Day | null | undefined) : form.day(record, input)
  }

  async function hasSeveralSigners(record: R) {
    const {kind} = addressOf(record)
    const ids = await Array.fromAsync(form.batch?.(record) ?? [], ({id}) =>
      findStatedSignerId(deps.db, {kind, subjectId: id}, true),
    )
    return new Set(ids.filter(Boolean)).size > 1
  }
  /** Loads the people who could sign on the stated date, and finds the stated signer among them. */
  async function loadStatedSigner(record: R, input: Record<string, unknown>) {
    const isKept = input.signer === printedSignersId || (input.signer === recordedSignerId && form.recorded?.(record))
    const day = isKept ? null : readDay(record, input)
    const signing = day && input.signer ? await loadSigning(record) : undefined
    const signers =
      day && signing && (await listStatableSigners(signing, await signing.listSignersOn(day), deps.clock.today()))
    return signers ? {signers, signer: signers.find(({id}) => id === input.signer)} : undefined
  }

  return {
    async widgets(record) {
      const signer = await buildDocumentSignerWidget(await loadSigning(record), form.recorded?.(record))
      const {options} = signer
      if (Array.isArray(options) && (await hasSeveralSigners(record)))
        signer.options = (t) => [{value: printedSignersId, label: t('original.printedSigners')}, ...options]
      return {signer: signer.options ? {...signer, optional: false} : null}
    },
    async suggest(record) {
      if (form.recorded?.(record)) return {signer: recordedSignerId}
      if (await hasSeveralSigners(record)) return {signer: printedSignersId}
      const signing = await loadSigning(record)
      return signing ? {signer: await proposeDocumentSigner(deps.db, addressOf(record), signing)} : {}
    },
    async check(input, record) {
      const stated = await loadStatedSigner(record, input)
      return stated && !stated.signer ? [{field: 'signer', message: buildNoAuthorityMessage(stated.signers)}] : []
    },
    async questions(record, input) {
      const {signer, signers = []} = (await loadStatedSigner(record, input)) ?? {}
      const number = form.number ? (input[form.number] as string | null) : null
      return [
        ...listAbsenceQuestions(signer, signers),
        ...(await listDuplicateRegistryNumberQuestions(deps.db, number, readDay(record, input), addressOf(record))),
      ]
    },
  }
}
