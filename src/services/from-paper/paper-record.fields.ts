import {z} from 'zod'
import {acceptedFiles} from '#lib/file-kinds'
import {scanKinds} from '#services/documents'
import {field, type Upload} from '#web'
import {anyTicked} from '#web/fields'

/** The kinds of file accepted for a scanned or photographed paper. */
export {scanKinds}

const scans = field.files({label: 'paperRecord.field.scans', accept: acceptedFiles(scanKinds)})

/** The fields of every form that records from paper. More than a year ago, the year is likely mistyped. */
export const paperFields = {
  doneOn: field.date({label: 'paperRecord.field.doneOn', help: 'paperRecord.help.doneOn', usualWithin: 330}),
  paperNumber: field.text(100, {label: 'paperRecord.field.paperNumber', optional: true, width: 'medium'}),
  signer: field.text(200, {label: 'paperRecord.field.signer'}),
  scans: field.custom({...scans.widget, help: 'paperRecord.help.scans'}, scans.schema),
}

/** For `scans` where the scan is all that shows that somebody else decided, as with an approval. */
export const requiredScans = field.custom(
  {...scans.widget, optional: false},
  z.custom<Upload[]>((uploads) => (uploads as Upload[]).length > 0, 'paperRecord.problem.scan'),
)

/** The ids of scans that were attached by mistake. `scanChoice` gives its widget. */
export const wrongScans = field.custom(
  {kind: 'checkboxes', label: 'paperRecord.field.wrongScans', help: 'paperRecord.help.wrongScans', optional: true},
  anyTicked(),
)

export const scanChoice = (files: readonly {id: string; name: string}[]) =>
  files.length === 0 ? null : {options: files.map(({id, name}) => ({value: id, label: name}))}
