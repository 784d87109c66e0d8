// The fields that copy a signature from paper. Every form that records or corrects one takes its fields from here.

import {z} from 'zod'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, type Upload} from '#web'
import {optionalCheckboxValuesSchema} from '#web/fields'
import {signerField} from './signer/signer.field.ts'

export const scanFileExtensions = ['pdf', 'png', 'jpg'] as const

/**
 * The options of the number, date and scan of a signed paper. A date that is about a year old raises a question,
 * because its year is probably mistyped.
 */
export const signedPaperFieldOptions = {
  number: {label: 'paperRecord.field.paperNumber', help: 'paperRecord.help.paperNumber', optional: true},
  date: {label: 'paperRecord.field.doneOn', usualWithin: 330},
  scan: {label: 'paperRecord.field.scan', accept: buildAcceptAttribute(scanFileExtensions)},
} as const

const scans = field.files({...signedPaperFieldOptions.scan, label: 'paperRecord.field.scans'})

/** The fields of a form that enters a record from its signed paper. */
export const commonPaperRecordFields = {
  doneOn: field.date({...signedPaperFieldOptions.date, help: 'paperRecord.help.doneOn'}),
  paperNumber: field.text(120, {...signedPaperFieldOptions.number, width: 'medium'}),
  signer: signerField,
  scans: field.custom({...scans.widget, help: 'paperRecord.help.scans'}, scans.schema),
}

export const signerChangesField = field.textarea(2000, {
  label: 'paperRecord.field.signerChanges',
  help: 'paperRecord.help.signerChanges',
  optional: true,
  rows: 2,
})

/**
 * A required variant of the `scans` field, for acts such as approvals where the scan is the only evidence of someone
 * else's decision.
 */
export const requiredScansField = field.custom(
  {...scans.widget, optional: false},
  z.custom<Upload[]>((uploads) => (uploads as Upload[]).length > 0, 'paperRecord.problem.scan'),
)

/** The field that selects scans attached by mistake. `buildScanOptions` supplies its options. */
export const mistakenlyAttachedScansField = field.custom(
  {kind: 'checkboxes', label: 'paperRecord.field.wrongScans', help: 'paperRecord.help.wrongScans', optional: true},
  optionalCheckboxValuesSchema(),
)

export const buildScanOptions = (files: readonly {id: string; name: string}[]) =>
  files.length === 0 ? null : {options: files.map(({id, name}) => ({value: id, label: name}))}
