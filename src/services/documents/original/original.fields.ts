import {acceptedFiles} from '#lib/file-kinds'
import {field, type Upload} from '#web'

export const scanKinds = ['pdf', 'png', 'jpg'] as const

/** The fields that every form which numbers a signed document has after its number and date. */
export const originalFields = {
  scan: field.file({label: 'original.field.scan', accept: acceptedFiles(scanKinds), optional: true}),
  signerChanges: field.textarea(2000, {
    label: 'original.field.signerChanges',
    help: 'original.help.signerChanges',
    optional: true,
    rows: 2,
  }),
}

export type OriginalInput = {scan?: Upload | null | undefined; signerChanges?: string | null | undefined}
