// The signature that a document prints, and the people who may sign it.
import type {Reader} from '#core'
import {
  buildSignatureBlockLines,
  listSigners,
  loadOfficeNames,
  type Signer,
  type SignerDeps,
  type SignerQuery,
} from '#services/signatures'
import {addYears, type Day, isSameName} from '#thai'
import {childElements, type DocumentElement, getNodeText, hasClass, replaceElements} from '../elements.ts'

/** The lines under a signature. `name` is null if the name is left blank, to be written in by hand. */
export type SignatureBlock = {name: string | null; lines: string[]}

/**
 * A `Signer`, or an office whose name is left blank. `id` names the office and the person, in whichever capacity. A
 * committee's officer has no `office`.
 */
export type DocumentSigner = SignatureBlock &
  Partial<Pick<Signer, 'office' | 'mandate'>> & {id: string; personId?: string; capacity: Signer['capacity']}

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
  /** Lists `signers`, and everybody else who could sign in the last twelve months, for a form that asks for the date. */
  listRecentSigners(): Promise<DocumentSigner[]>
}

export type DocumentSignerQuery = SignerQuery & {
  /** The date on the document. The default is today. */
  day?: Day | null | undefined
  /** The earliest date that the document can bear. Nobody is offered whose authority ended before it. */
  earliestDay?: Day | undefined
}

const toDocumentSigner = ({id, office, capacity, mandate, name, lines}: Signer): DocumentSigner => ({
  id: `${office}.${id}`,
  personId: id,
  office,
  capacity,
  mandate,
  name,
  lines,
})

/**
 * Loads the signers of a document, for a template to return as its `signing`. If only delegates may sign for the first
 * of the `offices`, or nobody, that office is also offered with a blank name.
 */
export async function loadDocumentSigning(
  deps: SignerDeps,
  db: Reader,
  query: DocumentSignerQuery,
): Promise<DocumentSigning> {
  const {unitId, offices: [office = 'governor'] = []} = query
  const today = deps.clock.today()
  async function listSignersOn(day: Day) {
    const signers = (await listSigners(deps, db, query, day)).map(toDocumentSigner)
    const usual = signers.filter((each) => each.office === office)
    if (usual.every(({capacity}) => capacity === 'delegated')) {
      const lines = buildSignatureBlockLines(null, office, null, await loadOfficeNames(deps, db, unitId, day))
      signers.splice(usual.length, 0, {id: office, office, capacity: 'holder', name: null, lines})
    }
    return signers as DocumentSigning['signers']
  }
  const signers = await listSignersOn(query.day ?? today)
  async function listRecentSigners() {
    const recent = await listSigners(deps, db, query, {since: query.earliestDay ?? addYears(today, -1)})
    return [...signers, ...recent.map(toDocumentSigner).filter(({id}) => !signers.some((each) => each.id === id))]
  }
  return {unitId, signers, model: toSignatureModel(signers[0]), listSignersOn, listRecentSigners}
}

/**
 * Lists whom a person may state as the signer, given the `signers` of the document's date. If Mukda does not know who held
 * a position on that date, today's holder may already have held it, and is accepted.
 */
export async function listStatableSigners(signing: DocumentSigning, signers: DocumentSigner[], today: Day) {
  const unknown = signers.flatMap(({name, lines}) => (name ? [] : lines.slice(-1)))
  const present = unknown.length > 0 ? await signing.listSignersOn(today) : []
  return [
    ...signers,
    ...present.filter(
      ({name, capacity, lines}) => name && capacity === 'holder' && unknown.includes(lines.at(-1) ?? ''),
    ),
  ]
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

/** The value of a form's `signer` that keeps the recorded signer, who may no longer be listed. */
export const recordedSignerId = 'recorded'
