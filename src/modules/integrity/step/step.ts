// A kind of step says when it can be taken, what its form asks, which paper it makes and what follows from it.
import type {Ability, Deps, Reader, Tx} from '#core'
import {type AcceptedBy, frozenJsonReader, type Message, type Problem} from '#lib'
import type {DocumentBody} from '#services/approvals'
import type {Wording} from '#services/documents'
import type {Day} from '#thai'
import type {Upload} from '#web'
import type {Action} from '../docket/access.store.ts'
import type {Details, StepName} from '../docket/details.ts'
import type {Dossier, Step, StepSummary} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import type {Answers, Asks} from './ask.ts'
import {stepDocumentSchema} from './step-document.schema.ts'

/** A docket on a day, for one accused or as a whole. */
export type Now = Dossier & {who: AccusedTable | null; today: Day}
/** `today` is the true day of a step that is recorded later. `fromPaper`: it was signed outside the program. */
export type At = Now & {
  deps: Deps
  db: Reader
  ability: Ability
  fromPaper?: boolean
  isCorrection?: boolean
  /** The stored paper of a proposed step that is compared with the records. Its earlier sentences must be kept. */
  proposedText?: string
}

/** A step that is being taken. The day of one that needs a signature is today until it is signed. */
export type Draft<K extends StepName = StepName> = Pick<Step<K>, 'kind' | 'onDay' | 'letter' | 'words' | 'details'>

/** Always in Thai. A `record` is a paper of a committee, which names its own `signers`. */
export type StepDocument = DocumentBody & {
  form: 'order' | 'letter' | 'memo' | 'record'
  title: string
  to?: string
  /** อ้างถึง and สิ่งที่ส่งมาด้วย of a letter. */
  refers?: string
  enclosed?: string
  signers?: string[][]
  /** Who asks in a memorandum, if that is not the officer who submits it. */
  proposer?: {name: string; post: string; unit: string}
  /** What those who sign read above it. It is no part of the paper that goes out. */
  forSigner?: string
  /** The shipped text and the facts of its body. Minutes, receipts and prescribed forms have none. */
  wording?: Wording
}

export const readStepDocument = frozenJsonReader<AcceptedBy<typeof stepDocumentSchema, StepDocument>>(
  'step document',
  stepDocumentSchema,
)

/** What the form has of the fields that many steps share. */
export type Shared = Pick<Draft, 'onDay' | 'letter' | 'words'> & {uploads: readonly Upload[]}
export type Refuse = (field: string, key: string, values?: Message['values']) => void

type Need = 'required' | 'optional'

export type StepKind<K extends StepName = StepName, A extends Asks = Asks> = {
  kind: K
  /**
   * Its file of messages. `<kind>.lead` stands over the form; `<kind>.<field>` is a label, also of `onDay`, `letter`,
   * `words` and `files` where `own` names them. Its name is `docket.step.<kind>`.
   */
  area: string
  about: 'docket' | 'accused'
  /** Null: only the program writes it. */
  by: Exclude<Action, 'read'> | null
  /** `next`: the proceedings wait for it. Asked again when it is recorded, and when it is signed. */
  when(now: Now): 'next' | 'possible' | false
  /** It counts once the governor has signed. `past-governor`: where the docket concerns him, the next office signs. */
  signed?: true | 'past-governor'
  /** The accused is handed its paper, so its `words` may name no witness. */
  handed?: true
  letter?: Need
  /** Its paper is an order of the province, so a typed number must be free in the register. */
  isOrder?: true
  words?: Need
  files?: Need
  own?: readonly ('onDay' | 'letter' | 'words' | 'files')[]
  /** The first day it can bear, where that is not the day on which the complaint came. */
  earliest?(now: Now): Day | undefined
  /** Last days that have passed, by which it may have been done on paper. */
  lapsedAfter?(now: Now): Day[]
  /** Whether the step can no longer be proposed, although a signed paper can still be recorded. */
  isOnlyFromPaper?(now: Now): boolean
  /** Another record that gives it its day and number and stands for its files, so that the form asks none of them. */
  takenFrom?(now: Now): Pick<Draft, 'onDay' | 'letter'> | undefined
  asks?(at: At): A | Promise<A>
  /** From the answers, once each could be read. `refuse` what does not fit together. */
  details(at: At, input: Answers<A> & Shared, refuse: Refuse): Details[K] | Promise<Details[K]>
  /** For a step about the docket whose answers may make it one about an accused: his id. */
  whose?(draft: Draft<K>): string | null
  /** What prevents it. Asked with the form, and again when it is signed. */
  problems?(at: At, draft: Draft<K>): Promise<Problem[]>
  /** Figures in it that the register no longer bears out. Unlike `problems`, they do not stop what was signed in ink. */
  outdated?(at: At, draft: Draft<K>): Promise<Message[]>
  /** What stands under the step, where it is more than the answers, or other. */
  says?(at: At, draft: Draft<K>, answers: StepSummary): StepSummary
  paper?(at: At, draft: Draft<K>, input: Answers<A> & Shared): StepDocument | Promise<StepDocument>
  /** What follows when it counts; `at` holds the step already. @returns details that are known only then */
  // biome-ignore lint/suspicious/noConfusingVoidType: most have nothing to return
  done?(tx: Tx, at: At, step: Step<K>): Promise<Partial<Details[K]> | void>
  /** Takes back what `done` did outside the steps, when it is withdrawn or revoked and before it is corrected. */
  revert?(tx: Tx, at: At, step: Step<K>): Promise<void>
  /** It stands beside the proceedings: it rests on no step, and none on it. */
  aside?: true
  /** Its details hold a day counted from an earlier step, so it is read anew after a correction there. */
  recounted?: true
  /** It puts a signed paper right, and is offered under that paper. */
  amends?: true
}

export const stepKind = <K extends StepName, A extends Asks = Record<never, never>>(kind: StepKind<K, A>): StepKind =>
  kind as unknown as StepKind

/** For `when`. */
export const next = (holds: unknown): 'next' | false => (holds ? 'next' : false)
export const possible = (holds: unknown): 'possible' | false => (holds ? 'possible' : false)
