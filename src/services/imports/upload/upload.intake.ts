// The interface through which a module imports uploaded tables.
//
// To add an import (see `modules/personnel/position/position-import.*.ts`):
// - Declare the columns in an `ImportTableDefinition`. Its `target` says which year, period or agency the table is for,
//   and `listExportedHeadings` supplies the headings of Mukda's own export. Rows arrive as clean text, so validate them
//   with the schema of the record's form.
// - Declare an `ImportHandler` in the module's `imports`.
// - Ask for the file with `tableUploadField` and `buildImportFormOptions`. A module's own preview shows
//   `buildImportPanel`, and explains with `checkImportConfirmation` why confirming would be refused.
// - Report unmatched and known rows with `readAllRowsOrReject`, or with `addRowNote` and `addAlreadyExistsRowNote`.
// - Grant `read` on `SentTable`, and `read` and `edit` on `TableAnswer`, so that the office can keep its answers.
// - To open the import to programs, declare it with `importOperation` or `previewedImportOperations`.
// - Add the import to `test/support/services/import-facts.ts`, `test/support/formats/table-forms.ts` and
//   `test/services/imports/every-import.slow.db.test.ts`.

import type {Caller, Deps, Tx} from '#core'
import type {Message} from '#lib'
import type {ImportTableDefinition, ParsedTable} from '#lib/tables'
import type {ImportScope} from '../answer/answer.ts'
import type {ImportParameters} from './upload.ts'

/**
 * Identifies the upload being imported. `id` is also the preview's id. `again` is true if the table was processed
 * before and its preview must be replaced.
 */
export type UploadReference = {id: string; name: string; again: boolean}

export type ImportRedirect = {location: string; flash?: Message}

export type ImportHandler<F extends string = string> = {
  office: ImportScope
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
      form: ImportTableDefinition<F>
      /**
       * Set if `take` imports the rows straight away, instead of storing a preview. The preview is then made by running
       * `take` and rolling it back, so `take` must have no effects outside its transaction.
       */
      atOnce?: true
      /**
       * Imports the parsed table or stores its preview.
       * @throws Refusal conflict if it is too late to process the file again
       */
      take(tx: Tx, taken: UploadReference, table: ParsedTable<F>): Promise<ImportRedirect>
    }
  | {
      /** Schedules a background job that parses the file and calls `saveImportParseResult`. */
      later(tx: Tx, taken: UploadReference): Promise<ImportRedirect>
    }
)

declare module '#core' {
  interface Module {
    /**
     * The module's import handlers, by import type.
     * @throws Refusal if the caller may not upload that type of table now
     */
    imports?: Record<string, (deps: Deps, caller: Caller, about: ImportParameters) => Promise<ImportHandler>>
  }
}
