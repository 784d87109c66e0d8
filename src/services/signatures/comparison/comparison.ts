// When a user records a signed document in which they have an interest, the submitted form is stored and takes effect
// only after a second person has compared it with the scan.
import {type Deps, type Role, withEvents} from '#core'
import type {Json} from '#lib'
import {overseerRoles} from '#services/alerts'
import type {Day} from '#thai'
import type {RequestState} from '#web'
import type {DocumentInterestedParties, PersonIdentity} from '../signer/policy.ts'
import type {PaperDocumentDetails} from '../tables.ts'

/**
 * A form that needs a second person to verify its scan. `label` is a message key, `digest` is a hash of the form's
 * signature claims, and `excluded` is an `ExcludedScanVerifiers` as JSON.
 */
export type ComparisonTable = {
  id: string
  act: string
  label: string
  subject: string
  subjectId: string
  unitId: string | null
  href: string
  secret: number
  digest: string
  signer: string | null
  doneOn: Day
  excluded: Json<ExcludedScanVerifiers>
  recordedBy: string
  recordedByName: string
  recordedOn: Day
  recordedAt: string
  state: 'waiting' | 'confirmed' | 'rejected' | 'withdrawn'
  closedOn: Day | null
  closedByName: string | null
  reason: string | null
}

declare module '#core' {
  interface Database {
    paperComparison: ComparisonTable
  }
  interface RecordKind {
    /**
     * Returns whether this secret record is about the given person, or null if that is unknown. Someone without access
     * to the record can be asked to verify the scan of one of its documents, but only if this returns false.
     */
    concernsPerson?(
      deps: Pick<Deps, 'db' | 'modules' | 'clock'>,
      person: PersonIdentity,
      id: string,
    ): Promise<boolean | null>
  }
}

export const comparisonSubject = 'PaperComparison'
export const scanComparisonsPath = '/recorded-later/comparisons'
export const comparisonPath = (id: string): string => `${scanComparisonsPath}/${id}`

export const paperComparisonRows = withEvents('paperComparison', {
  subject: comparisonSubject,
  event: 'paper.comparison',
  own: ['recordedAt', 'recordedByName'],
  unlogged: [
    'act',
    'label',
    'subject',
    'subjectId',
    'href',
    'secret',
    'digest',
    'excluded',
    'recordedBy',
    'recordedOn',
    'state',
    'closedOn',
    'reason',
  ],
  as: {signer: 'paperSigner', doneOn: 'paperDay', closedByName: 'comparedByName'},
})

export const usualScanVerifierRoles = [...overseerRoles, 'deputy-governor'] as const satisfies Role[]

/**
 * The role that checks a paper entry against its scan when no one else may. The smallest office has only two oversight
 * officers. If one of them enters a document about the other, neither may verify it.
 */
export const fallbackScanVerifierRole = 'committee-secretary'

/**
 * The roles that may verify a scan. If the verifier has to be someone without normal access to the document, the roles
 * are asked in this order.
 */
export const scanVerifierRoles = [
  'chief-auditor',
  'hr-head',
  'head-of-office',
  'deputy-governor',
  'governor',
  fallbackScanVerifierRole,
] as const satisfies Role[]

/**
 * Groups of roles that work in the same unit. A unit's head may not verify a paper document that the unit's own staff
 * entered.
 */
export const sameUnitRoleGroups: Role[][] = [
  ['hr-head', 'hr-officer'],
  ['chief-auditor', 'auditor'],
]

/**
 * The people and roles that cannot be the second person. If `roles` includes `fallbackScanVerifierRole`, that role is asked
 * only when no one else is left.
 */
export type ExcludedScanVerifiers = {people: PersonIdentity[]; roles: Role[]}

/** The details of one signature on paper, as entered by the recording user and not yet verified. */
export type UnverifiedPaperSignature = PaperDocumentDetails &
  Required<Pick<DocumentInterestedParties, 'facts'>> & {
    unverified: boolean
    document: object | undefined
    fileIds: string[]
  }

/**
 * A submitted form that awaits verification, stored as an encrypted file with the comparison's id. `uploads` lists the
 * files submitted with the form.
 */
export type FormAwaitingVerification = {
  url: string
  body: RequestState['body']
  uploads: {field: string; id: string}[]
  claims: UnverifiedPaperSignature[]
}
