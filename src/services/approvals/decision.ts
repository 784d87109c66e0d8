// The basic rules of approval requests: offices give their opinions in order, and the last office decides. A request
// can be returned, with reasons, to any earlier office.
import {createHash} from 'node:crypto'
import {z} from 'zod'
import {type Ability, can, listDeclaredDocuments, type Module} from '#core'
import {createImmutableJsonReader} from '#lib'
import {readDocumentBody} from '#services/documents'
import type {ApprovalKind, ApprovalRequest, DocumentBody, RequestedApproverAction} from './approval-request.ts'
import type {DecisionStepRow, DecisionStepTable, DecisionTable, StepOutcome} from './tables.ts'

export const decisionsPath = '/decisions'
export const decisionPath = (id: string): string => `${decisionsPath}/${id}`
export const batchSigningPath = `${decisionsPath}/folder`

/**
 * The maximum number of approval requests that can be signed on paper as one batch (a signature folder). The limit
 * exists because each request stores its own copy of the scan, all in one transaction.
 */
export const maxRequestsPerSigningBatch = 20

const outcomes = {
  opinion: ['agree', 'disagree', 'return'],
  signature: ['sign', 'decline', 'return'],
  decision: ['approve', 'reject', 'return'],
  information: ['note', 'return'],
  orders: ['order', 'note', 'return'],
} as const satisfies Record<RequestedApproverAction, readonly StepOutcome[]>

/** Lists the possible outcomes of a type of step. The first is the favourable outcome. */
export const listStepOutcomes = (kind: RequestedApproverAction) => outcomes[kind]

export const allStepOutcomes = [
  ...outcomes.opinion,
  ...outcomes.signature,
  ...outcomes.decision,
  ...outcomes.orders,
] as const

/** Loads the types of approval request from all modules, keyed by matter (document type). */
export async function loadApprovalKinds(modules: readonly Module[]): Promise<Map<string, ApprovalKind>> {
  const loading = listDeclaredDocuments(modules).flatMap(({name, approval}) =>
    approval ? approval().then((kind) => [name, kind] as const) : [],
  )
  return new Map(await Promise.all(loading))
}

export const listApprovalMatters = (modules: readonly Module[]): string[] =>
  listDeclaredDocuments(modules).flatMap(({name, approval}) => (approval ? name : []))

/** Lists the types of approval request that belong to a confidential module. */
export const listDiscreetMatters = (modules: readonly Module[]): string[] =>
  listApprovalMatters(modules.filter(({discreet}) => discreet))

export async function loadApprovalKind(modules: readonly Module[], matter: string): Promise<ApprovalKind> {
  const kind = (await loadApprovalKinds(modules)).get(matter)
  if (!kind) throw new Error(`no kind of paper: ${matter}`)
  return kind
}

/**
 * Whether the user may record this step's signature from paper. The signer's front office may do so without a scan, but
 * the submitting office needs a scan.
 */
export const canRecordPaperSignature = (ability: Ability, decision: DecisionTable, step: DecisionStepRow): boolean =>
  can(ability, 'record', 'DecisionStep', step) || can(ability, 'record', 'Decision', decision)

type FrozenContent = Pick<ApprovalRequest, 'title' | 'amount' | 'document'>

/** Returns the SHA-256 hash of an approval request's content: its title, amount and text. */
export const hashRequestContent = ({title, amount, document}: FrozenContent): string =>
  createHash('sha256')
    .update(JSON.stringify([title, amount, document]))
    .digest('hex')

export const parseDecisionContent = ({content}: Pick<DecisionTable, 'content'>): DocumentBody =>
  readDocumentBody(content)

/**
 * Whether an approval request ended successfully, as `approved`, `noted` or `ordered`. False if it was returned,
 * rejected or abandoned.
 */
export const isSuccessfulDecisionState = (state: DecisionTable['state']): boolean =>
  successfulDecisionStates.some((each) => each === state)
export const successfulDecisionStates = ['approved', 'noted', 'ordered'] as const

/** The names that people and units had when the request was proposed. */
export const parseNamesAtSubmission = ({names}: Pick<DecisionTable, 'names'>): ApprovalRequest['names'] =>
  names === null ? undefined : parseRequestNamesSnapshot(names)

/** The step at which a request waits, if it is still open. */
export const currentStep = (steps: readonly DecisionStepTable[]): DecisionStepTable | undefined =>
  steps.find(({state}) => state === 'current')

/**
 * Returns the effective steps of a route, in order. An office that reviewed the request in several rounds appears only
 * with its latest step.
 */
export function listLatestApprovalSteps<S extends Pick<DecisionStepTable, 'place' | 'round'>>(
  steps: readonly S[],
): S[] {
  const latest = new Map<number, S>()
  for (const step of steps) {
    const known = latest.get(step.place)
    if (!known || known.round < step.round) latest.set(step.place, step)
  }
  return [...latest.values()].sort((a, b) => a.place - b.place)
}

/**
 * Parses the JSON snapshot that is stored with an approval request: the names of people and units, and some other
 * texts, as they were at submission.
 */
export const parseRequestNamesSnapshot = createImmutableJsonReader('frozen names', z.record(z.string(), z.string()))

/**
 * Parses the stored list of differences between a document signed on paper and Mukda's data at the time when the
 * signature was entered.
 */
export const parseSignedDocumentDifferences = createImmutableJsonReader(
  'signed differences',
  z.array(z.object({key: z.string(), values: z.record(z.string(), z.union([z.string(), z.number()])).optional()})),
)

/** The types of the signatures on a request's steps, and of the number on its memorandum. */
export const requestSignedAct = 'request-signed'
export const memorandumSignedAct = 'memorandum-signed'
