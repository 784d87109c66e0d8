// A step kind defines when a docket step can be taken, the questions on its form, the document that it produces, and
// its effects.
import type {Ability, Deps, Reader, Tx} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader, type Message, type Problem} from '#lib'
import type {DocumentBody, Wording} from '#services/documents'
import type {Day} from '#thai'
import type {Upload} from '#web'
import type {DocketAction} from '../docket/access.store.ts'
import type {DocketStepDetails, DocketStepName} from '../docket/details.ts'
import type {DocketStep, Dossier, StepSummary} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import type {StepAnswers, StepQuestions} from './ask.ts'
import {stepDocumentSchema} from './step-document.schema.ts'

/** A docket on a given date, viewed for one accused (`who`) or, if that is null, as a whole. */
export type DocketSnapshot = Dossier & {who: AccusedTable | null; today: Day}
/**
 * The context in which a step is taken. For a backdated step, `today` is the step's actual date. `fromPaper` is true if
 * the step was signed outside Mukda.
 */
export type DocketStepContext = DocketSnapshot & {
  deps: Deps
  db: Reader
  ability: Ability
  fromPaper?: boolean
  isCorrection?: boolean
}

/** A step that is not yet stored. If it needs a signature, its date is today until it is signed. */
export type StepDraft<K extends DocketStepName = DocketStepName> = Pick<
  DocketStep<K>,
  'kind' | 'onDay' | 'letter' | 'words' | 'details'
>

/**
 * The document that a docket step produces, always in Thai. If `form` is 'record', it is a committee's document, and
 * `signers` lists who signs it.
 */
export type StepDocument = DocumentBody & {
  form: 'order' | 'letter' | 'memo' | 'record'
  title: string
  to?: string
  /** A letter's reference (อ้างถึง) and enclosure (สิ่งที่ส่งมาด้วย) lines. */
  refers?: string
  enclosed?: string
  signers?: string[][]
  /**
   * Set if the document is signed in the governor's name without an approval request. That signature precedes
   * `signers`. Earlier releases stored it as the first of `signers`.
   */
  isSignedForGovernor?: boolean
  /** The person who makes the request in a memorandum, if different from the officer who submits it. */
  proposer?: {name: string; post: string; unit: string}
  /** A note that signers see above the document. It is not part of the issued document. */
  forSigner?: string
  /**
   * The default template and the values of the editable body. Minutes, receipts and prescribed forms are not editable
   * and have none.
   */
  wording?: Wording
}

export const readStepDocument = createImmutableJsonReader<AssertSchemaAccepts<typeof stepDocumentSchema, StepDocument>>(
  'step document',
  stepDocumentSchema,
)

/** The input of the form fields that many step kinds share. */
export type CommonStepFormInput = Pick<StepDraft, 'onDay' | 'letter' | 'words'> & {uploads: readonly Upload[]}
export type FieldErrorCallback = (field: string, key: string, values?: Message['values']) => void

type FieldRequirement = 'required' | 'optional'

export type StepKind<K extends DocketStepName = DocketStepName, A extends StepQuestions = StepQuestions> = {
  kind: K
  /**
   * The message file of this step kind. `<kind>.lead` introduces the form and `<kind>.<field>` labels a field,
   * including `onDay`, `letter`, `words` and `files` if they are listed in `own`. The step's name is the message
   * `docket.step.<kind>`.
   */
  area: string
  about: 'docket' | 'accused'
  /** The permission that a user needs to record this step. Null for a step that is only ever recorded automatically. */
  by: Exclude<DocketAction, 'read'> | null
  /**
   * Returns 'next' if the proceedings require this step now, 'possible' if the step is optional, or false if it is
   * unavailable. This is checked again when the step is recorded and when it is signed.
   */
  when(now: DocketSnapshot): 'next' | 'possible' | false
  /**
   * Set if the step takes effect only once the governor signs it. `past-governor` adds a fallback: if the case involves
   * the governor, the next position in rank signs instead.
   */
  signed?: true | 'past-governor'
  /**
   * Set if the accused receives the step's document, so that every answer must pass the guard of `disclosure.ts`. A list
   * names the only fields that reach the accused, through a later document.
   */
  handed?: true | readonly string[]
  /** Whether the step's document is signed for the governor without a request, so that its form asks who signs. */
  asksSigner?(now: DocketSnapshot): boolean
  letter?: FieldRequirement
  /**
   * Set if the step's document is a provincial order, in which case an entered number must be unused in the register.
   */
  isOrder?: true
  words?: FieldRequirement
  files?: FieldRequirement
  own?: readonly ('onDay' | 'letter' | 'words' | 'files')[]
  /** Returns the earliest date that the step may have. The default is the date on which the complaint was received. */
  earliest?(now: DocketSnapshot): Day | undefined
  /**
   * Returns this step's deadlines that have already passed. The step's availability is also checked on those dates, so
   * that staff can still enter a step that was done on time outside Mukda.
   */
  lapsedAfter?(now: DocketSnapshot): Day[]
  /**
   * Whether it is too late to submit this step for signature in Mukda, so that it can be entered only if it was already
   * signed on paper.
   */
  isOnlyFromPaper?(now: DocketSnapshot): boolean
  /**
   * Returns the step's date and document number if they come from another record in Mukda, such as a committee's
   * resolution. The form then asks for neither of them, nor for attachments.
   */
  takenFrom?(now: DocketSnapshot): Pick<StepDraft, 'onDay' | 'letter'> | undefined
  asks?(at: DocketStepContext): A | Promise<A>
  /**
   * Builds the step's stored details from the parsed answers. Call `refuse` to report answers that are inconsistent.
   */
  details(
    at: DocketStepContext,
    input: StepAnswers<A> & CommonStepFormInput,
    refuse: FieldErrorCallback,
  ): DocketStepDetails[K] | Promise<DocketStepDetails[K]>
  /**
   * Some steps normally apply to the whole docket, but the form's answers can limit them to one accused person. Returns
   * that person's ID, or null.
   */
  whose?(draft: StepDraft<K>): string | null
  /** Returns the errors that block the step. It runs when the form is submitted and again when the step is signed. */
  problems?(at: DocketStepContext, draft: StepDraft<K>): Promise<Problem[]>
  /**
   * Returns messages about figures in the step that no longer match the personnel register. Unlike `problems`, they do
   * not block a document already signed on paper.
   */
  outdated?(at: DocketStepContext, draft: StepDraft<K>): Promise<Message[]>
  /** Builds the summary shown under the step. By default, the summary lists the form's answers. */
  says?(at: DocketStepContext, draft: StepDraft<K>, answers: StepSummary): StepSummary
  paper?(
    at: DocketStepContext,
    draft: StepDraft<K>,
    input: StepAnswers<A> & CommonStepFormInput,
  ): StepDocument | Promise<StepDocument>
  /**
   * Applies the step's effects once it is recorded or signed; `at` already contains the step.
   * @returns Any details that become known only then.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: most have nothing to return
  done?(tx: Tx, at: DocketStepContext, step: DocketStep<K>): Promise<Partial<DocketStepDetails[K]> | void>
  /**
   * Undoes the effects of `done` on other records. It runs when the step is withdrawn or revoked, and before it is
   * corrected.
   */
  revert?(tx: Tx, at: DocketStepContext, step: DocketStep<K>): Promise<void>
  /** Set if the step is independent of the proceedings: it depends on no other step, and no step depends on it. */
  aside?: true
  /**
   * Set if the details contain a date calculated from an earlier step, and must be recalculated when that step is
   * corrected.
   */
  recounted?: true
  /**
   * Set if the step amends or revokes a signed document. The link to the step's form is then shown under that document.
   */
  amends?: true
}

/**
 * Finds a step kind by its name. Code that a step kind calls takes this lookup as a parameter, because importing it
 * from `kinds.ts` would be an import cycle.
 */
export type StepKindFinder = (name: string) => StepKind | undefined

export const defineStepKind = <K extends DocketStepName, A extends StepQuestions = Record<never, never>>(
  kind: StepKind<K, A>,
): StepKind => kind as unknown as StepKind

/**
 * Returns 'next', meaning that the step is required now, if the condition is truthy, and otherwise false. For use in a
 * step kind's `when`.
 */
export const markStepAsRequiredIf = (condition: unknown): 'next' | false => (condition ? 'next' : false)
export const markStepAsOptionalIf = (condition: unknown): 'possible' | false => (condition ? 'possible' : false)
