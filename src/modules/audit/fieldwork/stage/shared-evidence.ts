// The part of the results form in which files are uploaded once for several procedures.
import type {Deps, Translate} from '#core'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {validateUploads} from '#services/files'
import {readSetting} from '#services/settings'
import {field, type Input, type Option, type Upload} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'

export const sharedEvidenceFields = {
  sharedFiles: field.files({label: 'stage.field.sharedFiles', accept: buildAcceptAttribute()}),
  sharedFor: field.custom(
    {kind: 'checkboxes', label: 'stage.field.sharedFor', optional: true},
    optionalCheckboxValuesSchema(),
  ),
}
type RowWithFiles = {key: string; files: Upload[]}
type SharedEvidence<Row = RowWithFiles> = Partial<Input<typeof sharedEvidenceFields> & {rows: Row[]}>

/** Offers the procedures to tick. A form with one procedure needs neither field. */
export const buildSharedEvidenceWidgets = (options: Option[]) =>
  options.length > 1 ? {sharedFor: {options}} : {sharedFor: null, sharedFiles: null}

export const buildSharedEvidenceSection = (t: Translate) => ({
  title: t('stage.section.sharedEvidence'),
  fields: Object.keys(sharedEvidenceFields),
})

/** Adds the shared files to the files of each ticked row. `addEvidence` stores a repeated file only once. */
export const withSharedFiles = <Row extends RowWithFiles>({
  rows = [],
  sharedFiles = [],
  sharedFor = [],
}: SharedEvidence<Row>): Row[] =>
  rows.map((row) => (sharedFor.includes(row.key) ? {...row, files: [...row.files, ...sharedFiles]} : row))

/** Validates the shared files here, so that a wrong file is reported once and not in every ticked row. */
export async function validateSharedEvidence({db, clock}: Deps, input: SharedEvidence) {
  const {rows = [], sharedFiles = [], sharedFor = []} = input
  const problems = await validateUploads(sharedFiles, await readSetting(db, 'files.megabytes', clock.today()))
  if (sharedFor.some((id) => !rows.some(({key}) => key === id)))
    problems.push(buildFieldError('sharedFor', 'stage.problem.sharedForDone'))
  if (sharedFiles.length > 0 && sharedFor.length === 0)
    problems.push(buildFieldError('sharedFor', 'stage.problem.sharedForNone'))
  if (sharedFiles.length === 0 && sharedFor.length > 0)
    problems.push(buildFieldError('sharedFiles', 'stage.problem.noSharedFile'))
  return problems
}
