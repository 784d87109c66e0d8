// How the form for paper signatures issues a document that its module numbers in a step of its own, such as an order.
import type {Ability, Deps, Reader, Translate, Tx} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {Fields, Input, WidgetOverrides} from '#web'

/** The values of a numbering's fields, with the date of the last signature and the signer's handwritten changes. */
type NumberedPaper<F extends Fields> = Input<F> & {signedOn: Day; signerChanges: string | null}

export type RecordNumbering<F extends Fields = Fields> = {
  /** The fields that the form gains. All are optional, and the document is issued only if one of them is filled in. */
  fields: F
  /** Whether the user may issue the document. */
  isAllowed(db: Reader, ability: Ability, subjectId: string): Promise<boolean>
  widgets?(deps: Deps, subjectId: string, t: Translate): Promise<WidgetOverrides<Fields>>
  questions(deps: Deps, subjectId: string, paper: NumberedPaper<F>): Promise<Message[]>
  /** Issues the document after its approval, by the action of the module's own form. The scan stays with the request. */
  issue(tx: Tx, deps: Deps, subjectId: string, paper: NumberedPaper<F>): Promise<void>
}

/** Whether any of a numbering's fields is filled in. */
export const isNumberEntered = ({fields}: RecordNumbering, input: Record<string, unknown>): boolean =>
  Object.keys(fields).some((name) => input[name] !== null)
