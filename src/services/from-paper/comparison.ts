// A form about the typist's own matter is kept as it was sent, and takes effect when a second person has compared its scan.
import {type Deps, type Role, withEvents} from '#core'
import type {Json} from '#lib'
import {overseers} from '#services/alerts'
import type {Day} from '#thai'
import type {State} from '#web'
import {lateEntriesPath, type PaperFacts} from './paper-record.ts'
import type {Person, Stake} from './signer.ts'

/** `label`: a message key. `digest`: of its claims. `excluded`: an `Excluded`, as JSON. */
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
  excluded: Json<Excluded>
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
     * Whether this secret record concerns the person; null if that cannot be told. A second person who does not read
     * the record is shown one of its papers only if the answer is false.
     */
    concernsPerson?(deps: Pick<Deps, 'db' | 'modules' | 'clock'>, person: Person, id: string): Promise<boolean | null>
  }
}

export const comparisonSubject = 'PaperComparison'
export const comparisonsPath = `${lateEntriesPath}/comparisons`
export const comparisonPath = (id: string): string => `${comparisonsPath}/${id}`

export const comparisons = withEvents('paperComparison', {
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

export const usualComparers = [...overseers, 'deputy-governor'] as const satisfies Role[]

/** In the smallest office nobody else is left when one of its two overseers types a matter that concerns the other. */
export const lastComparer = 'committee-secretary'

/** In the order in which they are asked to compare a paper that is otherwise closed to them. */
export const comparers = [
  'chief-auditor',
  'hr-head',
  'head-of-office',
  'deputy-governor',
  'governor',
  lastComparer,
] as const satisfies Role[]

/** The roles of one unit, whose head is no second person for its staff. */
export const teams: Role[][] = [
  ['hr-head', 'hr-officer'],
  ['chief-auditor', 'auditor'],
]

/** Who cannot be the second person. If `roles` has the last comparer, he is asked only when nobody else is left. */
export type Excluded = {people: Person[]; roles: Role[]}

/** What the typist says stands on the paper, for one signature. */
export type Claim = PaperFacts &
  Required<Pick<Stake, 'facts'>> & {unverified: boolean; document: object | undefined; fileIds: string[]}

/** Stored as an encrypted file with the comparison's id. `uploads` names the files that were sent with it. */
export type StoredForm = {url: string; body: State['body']; uploads: {field: string; id: string}[]; claims: Claim[]}
