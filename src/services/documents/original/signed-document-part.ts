// The part of a form that records a signed paper: who signed, on which date, under which number, and the scan.
import type {Deps} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {FormPart} from '#web'
import {findArchivedSigner, findStatedSignerId, pickDocumentSigner} from '../draft/chosen-signer.ts'
import {buildNoAuthorityMessage} from '../draft/draft.actions.ts'
import {
  type DocumentSigning,
  findActingSigner,
  isSameSignature,
  recordedSignerId,
  type SignatureBlock,
  toSignerOptions,
} from '../draft/signing.ts'
import type {DocumentTemplate} from '../template.ts'
import {listDuplicateRegistryNumberQuestions} from './original.ts'

type SignedDocumentForm<R> = {
  /** The name of the form's field for the date on the document, or a function that finds that date. */
  day: string | ((record: R, input: Record<string, unknown>) => Day | null | undefined)
  /** The name of the form's field for the registry number, if the document has one. */
  number?: string
  /** The ID of the document's record. The default is the `id` of the form's record. */
  subjectId?(record: R): string
  /** Loads the signers of a document that its template cannot draw before the form is saved. */
  signing?(record: R): Promise<DocumentSigning | undefined>
  /** The name of a checkbox without which the form records no signature. */
  onlyIf?: string
  /** The signature that is already recorded. It is preselected, and the action checks it if the date changes. */
  recorded?(record: R): SignatureBlock | null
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

  /** Loads the people who could sign on the stated date, and finds the stated signer among them. */
  async function loadStatedSigner(record: R, input: Record<string, unknown>) {
    const isKept = input.signerId === recordedSignerId && form.recorded?.(record)
    const day = isKept ? null : readDay(record, input)
    const signers = day && input.signerId ? await (await loadSigning(record))?.listSignersOn(day) : undefined
    return signers && {signers, signer: signers.find(({id}) => id === input.signerId)}
  }

  return {
    async widgets(record) {
      const signing = await loadSigning(record)
      const recorded = form.recorded?.(record)
      // A person is offered in the capacity that they had on the document's date.
      const others = ((await signing?.listRecentSigners()) ?? [])
        .map((recent) => signing?.signers.find(({id}) => id === recent.id) ?? recent)
        .filter((signer) => !isSameSignature(signer, recorded))
      const signers = [...(recorded ? [{...recorded, id: recordedSignerId}] : []), ...others]
      if (signers.length < 2) return {signerId: null}
      return {signerId: {kind: 'radios', options: toSignerOptions(signers), optional: false}}
    },
    async suggest(record) {
      if (form.recorded?.(record)) return {signerId: recordedSignerId}
      const signing = await loadSigning(record)
      if (!signing) return {}
      const address = addressOf(record)
      const statedId = await findStatedSignerId(deps.db, address, true)
      const signers = await signing.listRecentSigners()
      const stated = signers.find(({id}) => id === statedId) ?? (await findArchivedSigner(deps.db, address, signers))
      return {signerId: (stated ?? (await pickDocumentSigner(deps.db, address, signing))).id}
    },
    async check(input, record) {
      const stated = await loadStatedSigner(record, input)
      return stated && !stated.signer ? [{field: 'signerId', message: buildNoAuthorityMessage(stated.signers)}] : []
    },
    async questions(record, input) {
      const {signer, signers = []} = (await loadStatedSigner(record, input)) ?? {}
      const acting = signer && findActingSigner(signer, signers)
      const away: Message[] = acting ? [{key: 'original.question.away', values: {name: acting.name ?? ''}}] : []
      const number = form.number ? (input[form.number] as string | null) : null
      return [
        ...away,
        ...(await listDuplicateRegistryNumberQuestions(deps.db, number, readDay(record, input), addressOf(record))),
      ]
    },
  }
}
