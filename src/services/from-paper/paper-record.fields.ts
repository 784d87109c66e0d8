import {z} from 'zod'
import {scanFileExtensions, signedPaperFieldOptions} from '#services/documents'
import {field, type Upload} from '#web'
import {optionalCheckboxValuesSchema} from '#web/fields'

/** The upload field for scans or photographs of a document. */
export {scanFileExtensions}

const scans = field.files({...signedPaperFieldOptions.scan, label: 'paperRecord.field.scans'})

/** The fields shared by all forms that record an action done on paper. */
export const commonPaperRecordFields = {
  doneOn: field.date({
    ...signedPaperFieldOptions.date,
    label: 'paperRecord.field.doneOn',
    help: 'paperRecord.help.doneOn',
  }),
  paperNumber: field.text(120, {
    ...signedPaperFieldOptions.number,
    label: 'paperRecord.field.paperNumber',
    width: 'medium',
  }),
  signer: field.text(200, {label: 'paperRecord.field.signer'}),
  scans: field.custom({...scans.widget, help: 'paperRecord.help.scans'}, scans.schema),
}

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
