// Who signs a document. `loadDocumentSigning` of the approvals service works out the candidates from the recorded mandates.
import type {MandateKind, Office} from '#core'
import {type Day, isSameName} from '#thai'
import {childElements, type DocumentElement, getNodeText, hasClass, replaceElements} from '../elements.ts'

/** The lines under a signature. `name` is null if the name is left blank, to be written in by hand. */
export type SignatureBlock = {name: string | null; lines: string[]}

/** A person who may sign in the name of `office`. `id` identifies the person in forms, in whichever capacity. */
export type DocumentSigner = SignatureBlock & {id: string; office: Office; capacity: 'holder' | MandateKind}

/** The fields of a view model that the partial `paper/signature` prints. `signer` is the position. */
export type SignatureModel = {signature: string[]; signerName: string | null; signer: string}

export type DocumentSigning = {
  /** The unit within which the last choice for a kind of document is remembered. */
  unitId: string
  /** The people who may sign on the document's date, the usual signer first. The list is never empty. */
  signers: [DocumentSigner, ...DocumentSigner[]]
  /** The usual signer's signature, to be spread into the view model. `applyWording` replaces it with the chosen one. */
  model: SignatureModel
  listSignersOn(day: Day): Promise<DocumentSigner[]>
  /** Lists everybody who could sign on any day of the last twelve months, for a form that also asks for the date. */
  listRecentSigners(): Promise<DocumentSigner[]>
}

export const toSignatureModel = ({name, lines}: SignatureBlock): SignatureModel => ({
  signature: lines,
  signerName: name,
  signer: lines.slice(1).join(' '),
})

/** Reads the signature of an archived view model. Earlier releases stored only the signer's name and position, or the signature only in each of a sheet's `leaves`. */
export function readSignatureFromModel({
  signature,
  signerName,
  signer,
  leaves,
}: Record<string, unknown>): SignatureBlock | null {
  const earlier = signerName && signer ? [`(${signerName})`, signer] : []
  const stored = signature ?? (Array.isArray(leaves) ? leaves[0]?.signature : null)
  const lines = (Array.isArray(stored) ? stored : earlier).filter((line) => typeof line === 'string')
  const name = /^\(([^\s.].*)\)$/.exec(lines[0] ?? '')?.[1]
  return lines.length > 0 ? {name: name ?? null, lines} : null
}

const isActingSigner = ({capacity}: DocumentSigner): boolean => capacity !== 'holder' && capacity !== 'delegated'

/** Returns the person who acts for this signer, if the signer holds the office and is therefore away. */
export const findActingSigner = (signer: DocumentSigner, signers: readonly DocumentSigner[]) =>
  signer.capacity === 'holder'
    ? signers.find((each) => each.office === signer.office && isActingSigner(each))
    : undefined

const isSameLines = (value: unknown, lines: readonly string[]): boolean =>
  Array.isArray(value) && value.length === lines.length && value.every((line, at) => line === lines[at])

export const isSameSignature = (one: SignatureBlock, other: SignatureBlock | null | undefined): boolean =>
  isSameLines(other?.lines, one.lines)

const isUnderMandate = ({lines}: SignatureBlock): boolean => lines.some((line) => /ราชการแทน|รักษาการ/.test(line))

/**
 * Finds the signature that a paper bears after its date has changed: the same person's, in the capacity of the new date.
 * @param signers the people who may sign on the new date
 * @returns null if the person signed under a mandate, and has no authority on the new date
 */
export function findSignatureOnNewDate(
  signature: SignatureBlock,
  signers: readonly SignatureBlock[],
): SignatureBlock | null {
  if (signers.some((each) => isSameSignature(each, signature))) return signature
  const same = signers.find(({name}) => name && signature.name && isSameName(name, signature.name))
  return isUnderMandate(signature) || (same && isUnderMandate(same)) ? (same ?? null) : signature
}

/** Replaces a signature wherever a view model has it, for example in each of several letters. */
export function replaceSignatureInModel<Model extends object>(
  model: Model,
  from: SignatureBlock,
  to: SignatureBlock,
): Model {
  if (isSameLines(from.lines, to.lines)) return model
  const before = toSignatureModel(from)
  const after = toSignatureModel(to)
  return JSON.parse(JSON.stringify(model), (key, value) => {
    if (isSameLines(value, from.lines)) return to.lines
    return (key === 'signerName' || key === 'signer') && value === before[key] ? after[key] : value
  })
}

export const listSignatureLinesInSheet = (node: DocumentElement): string[] =>
  hasClass(node, 'sign-line')
    ? childElements(node).map(getNodeText)
    : childElements(node).flatMap(listSignatureLinesInSheet)

/** Replaces a signature wherever an archived sheet has it. */
export const replaceSignatureInSheet = (main: DocumentElement, from: SignatureBlock, to: SignatureBlock) =>
  replaceElements(main, (node) => {
    const parts = hasClass(node, 'sign-line') ? childElements(node) : []
    const texts = parts.map(getNodeText)
    const at = texts.findIndex((_, start) => isSameLines(texts.slice(start, start + from.lines.length), from.lines))
    const lines = to.lines.map((line) => ({tag: 'p', classes: [], attributes: {}, children: [line]}))
    return [at < 0 ? node : {...node, children: parts.toSpliced(at, from.lines.length, ...lines)}]
  })

/** The value of a form's `signerId` that keeps the recorded signer, who may no longer be listed. */
export const recordedSignerId = 'recorded'

export const toSignerOptions = (signers: readonly (SignatureBlock & {id: string})[]) =>
  signers.map(({id, name, lines}) => ({
    value: id,
    label: [...(name ? [name] : []), ...lines.slice(1)].join(' · ') || '–',
  }))
