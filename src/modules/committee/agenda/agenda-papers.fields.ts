// The form fields for uploading an agenda item's attachments and entering their titles.
import type {Problem} from '#lib'
import {field, type Input} from '#web'

const maxTitle = 240

export const filesWithTitlesFields = {
  files: field.files({help: 'agenda.field.filesHelp', optional: false}),
  fileTitles: field.textarea(20_000, {help: 'agenda.field.fileTitlesHelp', optional: true, rows: 3}),
}
type TitledFiles = Input<typeof filesWithTitlesFields>

const splitLines = (text: string | null = null) => text?.split(/\n+/) ?? []

/**
 * Validates the attachments' titles. There must be one line per file or none at all, because a missing line could give
 * a title to the wrong file.
 */
export function validateAttachmentTitles({files = [], fileTitles}: Partial<TitledFiles>): Problem[] {
  const titles = splitLines(fileTitles)
  const line = titles.find(({length}) => length > maxTitle)?.slice(0, 30)
  if (line) return [{field: 'fileTitles', message: {key: 'form.lineTooLong', values: {line, max: maxTitle}}}]
  if (titles.length === 0 || files.length === 0 || titles.length === files.length) return []
  const values = {files: files.length, titles: titles.length}
  return [{field: 'fileTitles', message: {key: 'agenda.titles.oneEach', values}}]
}

export const pairFilesWithTitles = ({files, fileTitles}: TitledFiles) =>
  files.map((file, at) => ({...file, title: splitLines(fileTitles)[at] ?? null}))

/** Builds one title field for each attachment. `names` maps file IDs to file names. */
export function buildAttachmentTitleFields(names: ReadonlyMap<string, string>) {
  const keys = [...names.keys()]
  return field.rows({
    keys,
    fieldsOf(id) {
      const values = {number: keys.indexOf(id) + 1, name: names.get(id) ?? ''}
      return {title: field.text(maxTitle, {label: 'agenda.titles.of', values, optional: true})}
    },
  })
}
