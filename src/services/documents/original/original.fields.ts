import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, type Upload} from '#web'

export const scanFileExtensions = ['pdf', 'png', 'jpg'] as const

/**
 * The fields for the scan and the signer's handwritten changes, shared by all forms that record a signed document's
 * number and date.
 */
export const signedOriginalFields = {
  scan: field.file({label: 'original.field.scan', accept: buildAcceptAttribute(scanFileExtensions), optional: true}),
  signerChanges: field.textarea(2000, {
    label: 'original.field.signerChanges',
    help: 'original.help.signerChanges',
    optional: true,
    rows: 2,
  }),
}

export type SignedOriginalScanInput = {scan?: Upload | null | undefined; signerChanges?: string | null | undefined}
