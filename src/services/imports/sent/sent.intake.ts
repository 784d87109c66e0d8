// What a module does with the tables that it imports.

import type {Caller, Deps, Tx} from '#core'
import type {Message} from '#lib'
import type {Table, TableForm} from '#lib/tables'
import type {Office} from '../answer/answer.ts'
import type {About} from './sent.ts'

/** `id` is also the preview's id. `again`: the table was imported before, and its preview is to be replaced. */
export type Taken = {id: string; name: string; again: boolean}

export type Destination = {location: string; flash?: Message}

export type Intake<F extends string = string> = {
  office: Office
  /** The page on which such files are sent; `label` is a message key. */
  from: {label: string; href: string}
  /** The record whose readers may read the file; by default only its sender may. */
  keptWith?(id: string): {subject: string; subjectId: string; unitId: string | null}
  /** The file stays for as long as that record does. */
  isEvidence?: true
} & (
  | {
      form: TableForm<F>
      /** `take` makes the change itself, and does nothing outside its transaction: it is tried out for the preview. */
      atOnce?: true
      /** @throws Refusal conflict when it is too late to read it again */
      take(tx: Tx, taken: Taken, table: Table<F>): Promise<Destination>
    }
  | {
      /** Plans a job that reads it, and that calls `saveImportReading`. */
      later(tx: Tx, taken: Taken): Promise<Destination>
    }
)

declare module '#core' {
  interface Module {
    /** Tables that it imports, by kind. @throws Refusal when the caller may not upload such a one now */
    imports?: Record<string, (deps: Deps, caller: Caller, about: About) => Promise<Intake>>
  }
}
