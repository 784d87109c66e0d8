import type {Deps} from '#core'
import {type Ctx, type FormResult, type FormSubmissionContext, redirectAfterChange} from '#web'
import {receiveUploadedTable} from './upload/upload.actions.ts'
import type {ImportParameters} from './upload/upload.ts'

/** Form options for an upload form whose own handler calls `receiveUploadedTable`. */
export const importPreviewOptions = {
  respond: ({location, flash, created}: FormResult, _: unknown, ctx: Ctx) =>
    redirectAfterChange(ctx, location, flash, created),
}

/**
 * Builds form options that pass the uploaded table to the import of the given type. The import decides where to
 * redirect.
 */
export const buildImportFormOptions = <R, I>(
  deps: Deps,
  kind: string,
  about?: (record: R, input: I) => ImportParameters,
) => ({
  ...importPreviewOptions,
  handle: (record: R, input: I, submission: FormSubmissionContext) =>
    receiveUploadedTable(submission, deps, kind, about?.(record, input)),
})
