// The interface through which a module imports uploaded tables.

import type {Caller, Deps, Tx} from '#core'
import type {Message} from '#lib'
import type {Table, TableForm} from '#lib/tables'
import type {Office} from '../answer/answer.ts'
import type {About} from './sent.ts'

/**
 * Identifies the upload being imported. `id` is also the preview's id. `again` is true if the table was processed
 * before and its preview must be replaced.
 */
export type Taken = {id: string; name: string; again: boolean}

export type Destination = {location: string; flash?: Message}

export type Intake<F extends string = string> = {
  office: Office
  /** The link to the upload page. `label` is a message key. */
  from: {label: string; href: string}
  /**
   * Returns the record that owns the uploaded file, so that the record's readers may read the file. By default only the
   * uploader may.
   */
  keptWith?(id: string): {subject: string; subjectId: string; unitId: string | null}
  /** Keeps the uploaded file for as long as the record that owns it, instead of letting the file expire. */
  isEvidence?: true
} & (
  | {
      form: TableForm<F>
      /**
       * Set if `take` applies the import directly. `take` must then have no effects outside its transaction, because it
       * is run and rolled back for the preview.
       */
      atOnce?: true
      /**
       * Imports the parsed table or stores its preview.
       * @throws Refusal conflict if it is too late to process the file again
       */
      take(tx: Tx, taken: Taken, table: Table<F>): Promise<Destination>
    }
  | {
      /** Schedules a background job that parses the file and calls `saveImportReading`. */
      later(tx: Tx, taken: Taken): Promise<Destination>
    }
)

declare module '#core' {
  interface Module {
    /**
     * The module's import handlers, by import type.
     * @throws Refusal if the caller may not upload that type of table now
     */
    imports?: Record<string, (deps: Deps, caller: Caller, about: About) => Promise<Intake>>
  }
}
